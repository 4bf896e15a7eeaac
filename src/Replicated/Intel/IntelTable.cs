using System.Collections.Immutable;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Query.Intel;

namespace Massif.Replicated.Intel;

/// <summary>One version of all indicator lists. Immutable, so queries can read it on any thread.</summary>
/// <param name="Version">The number of the last change in the history.</param>
/// <param name="All">The lists, ordered by name.</param>
public sealed record IntelTable(long Version, ImmutableArray<StoredList> All)
{
    /// <summary>Gets the table of a new domain.</summary>
    public static IntelTable Empty { get; } = new(0, []);

    /// <summary>Gets the lists as conditions read them.</summary>
    public ImmutableArray<IndicatorList> Lists => [.. All.Select(one => one.ForConditions)];

    /// <summary>Gets the lists without their entries.</summary>
    public IntelResponse Summary => new(Version, [.. All.Select(one => one.Info)]);

    /// <summary>Returns a list by its name.</summary>
    public StoredList? Find(string name) => All.FirstOrDefault(one => one.Info.Name == name);

    /// <summary>Returns an error for the first name in a condition that selects no list and none of some tables; null if all do.</summary>
    public string? CheckKnown(IEnumerable<string> names, IReadOnlyCollection<string>? tables = null) =>
        IndicatorList.CheckKnown(names, [.. All.Select(one => one.Info.Name)], tables);

    /// <summary>Replaces a list, or removes it if <paramref name="list"/> is null.</summary>
    internal IntelTable With(long version, string name, StoredList? list) => new(
        version,
        [.. All.Where(one => one.Info.Name != name).Append(list).OfType<StoredList>()
            .OrderBy(one => one.Info.Name, StringComparer.Ordinal)]);
}

/// <summary>An indicator list with its entries.</summary>
public sealed record StoredList(IntelList Info, IndicatorSet Entries)
{
    /// <summary>Gets the list as conditions read it.</summary>
    public IndicatorList ForConditions => new(Info.Name, Entries, Indicator.ExpiryOf(Info.Expires));

    /// <summary>Returns the API's form of an entry.</summary>
    public IntelMatch Describe(Indicator entry) =>
        new(Info.Name, YamlMap.Word(entry.Type), entry.ToString(), new[] { Info.Expires, entry.ExpiresAt }.Min());
}

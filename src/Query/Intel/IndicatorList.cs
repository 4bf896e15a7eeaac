using System.Collections.Immutable;

namespace Massif.Query.Intel;

/// <summary>A named set of indicators, or the keys of a table.</summary>
/// <param name="Name">The name in conditions.</param>
/// <param name="Entries">The indicators.</param>
/// <param name="Expires">The time from which no event matches, in seconds since 1970 UTC.</param>
public sealed record IndicatorList(string Name, IndicatorSet Entries, uint Expires = Indicator.Never)
{
    /// <summary>The name that stands for all lists in a condition.</summary>
    public const string Any = "any";

    /// <summary>Gets whether it stands for a table. It then has no entries, and <see cref="Any"/> does not select it.</summary>
    public bool IsTable => Table is not null;

    internal IListedTable? Table { get; init; }

    /// <summary>Returns why a text cannot name a list; null if it can.</summary>
    public static string? CheckName(string name) =>
        name is { Length: > 0 and <= 64 } and not Any && char.IsAsciiLetterOrDigit(name[0])
        && name.All(c => char.IsAsciiLetterOrDigit(c) || c is '-' or '_' or '.')
            ? null
            : $"a list name has 1 to 64 letters, digits, '-', '_' and '.', begins with a letter or digit, and is not '{Any}'";

    /// <summary>Returns an error for the first name that selects no list and none of some tables; null if all do.</summary>
    public static string? CheckKnown(
        IEnumerable<string> names, IReadOnlyCollection<string> known, IReadOnlyCollection<string>? tables = null) =>
        names.Except(tables ?? []).FirstOrDefault(name => !known.Any(one => Selects(name, one))) switch
        {
            null => null,
            Any => "there are no indicator lists; add one with: massif intel add",
            var name => $"there is no indicator list '{name}'" + (known.Count > 0 ? $"; the lists are {string.Join(", ", known)}" : "")
                + (tables?.Count > 0 ? $"; the tables are {string.Join(", ", tables)}" : ""),
        };

    /// <summary>Returns an error for the first of the names that a number is tested against which is no table; null if all are.</summary>
    public static string? CheckTables(IEnumerable<string> names, IEnumerable<string> tables) =>
        names.Except(tables).FirstOrDefault() is { } name ? $"a number can be listed only in a table, and '{name}' is none" : null;

    /// <summary>Returns whether the name in a condition selects a list.</summary>
    public static bool Selects(string name, string list) => name == Any || name == list;

    /// <summary>Returns whether the name in a condition selects it.</summary>
    public bool IsSelectedBy(string name) => name == Name || (name == Any && Table is null);
}

/// <summary>The lists that some conditions read. Their owner replaces the lists without compiling the conditions again.</summary>
internal sealed class IndicatorSource
{
    private IndicatorList[] _tables = [];

    public ImmutableArray<IndicatorList> Lists
    {
        get;
        set => (field, _tables) = (value, [.. value.Where(list => list.IsTable)]);
    } = [];

    public bool HasIndicators => Lists.Length > _tables.Length;

    public IListedTable? FindTable(string name)
    {
        foreach (var list in _tables)
            if (list.Name == name) return list.Table;
        return null;
    }
}

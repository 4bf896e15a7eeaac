using Massif.Events;

namespace Massif.Mis.Edge.Processing.Parsers;

/// <summary>Parsers that replace those of a running edge.</summary>
public sealed record ParserChange
{
    private const int NamesMax = 10; // In the text.

    private ParserChange(ParserSet before, ParserSet after)
    {
        Parsers = after;
        var (old, now) = (ByName(before), ByName(after));
        var added = now.Where(one => !old.ContainsKey(one.Key)).ToList();
        var withdrawn = old.Where(one => !now.ContainsKey(one.Key)).ToList();
        var replaced = now.Where(one => old.TryGetValue(one.Key, out var other) && !IsSame(other, one.Value)).ToList();
        List<ParserOfFile> gone = [.. withdrawn.Select(one => one.Value), .. replaced.Select(one => old[one.Key])];
        Names = [.. gone.Select(one => one.Parser.Name!)];
        Datasets = gone.Concat(added.Select(one => one.Value)).Select(one => one.Dataset.Text).ToHashSet(StringComparer.Ordinal);
        string[] texts =
        [
            Listed("added", added.Select(one => $"{one.Key} {one.Value.Parser.Version}")),
            Listed("replaced", replaced.Select(one => $"{one.Key} {old[one.Key].Parser.Version} with {one.Value.Parser.Version}")),
            Listed("withdrawn", withdrawn.Select(one => $"{one.Key} {one.Value.Parser.Version}")),
        ];
        Text = $"parsers changed: {string.Join("; ", texts.Where(text => text.Length > 0))}";
        IsEmpty = gone.Count + added.Count == 0;
    }

    /// <summary>Gets the parsers from now on.</summary>
    public ParserSet Parsers { get; }

    /// <summary>Gets the names of those that were replaced or withdrawn.</summary>
    public IReadOnlyList<EventWord> Names { get; }

    /// <summary>Gets the datasets whose lines may be read in another way now.</summary>
    public IReadOnlySet<string> Datasets { get; }

    /// <summary>Gets what has changed, with names and versions.</summary>
    public string Text { get; }

    /// <summary>Gets whether the parsers are the same.</summary>
    public bool IsEmpty { get; }

    /// <summary>Compares the parsers of an edge with those that replace them.</summary>
    public static ParserChange Of(ParserSet before, ParserSet after) => new(before, after);

    private static Dictionary<string, ParserOfFile> ByName(ParserSet set) =>
        set.Files.ToDictionary(one => one.Parser.Name!.Text, StringComparer.Ordinal);

    private static bool IsSame(ParserOfFile one, ParserOfFile other) =>
        (one.File, one.Stamp, one.Parser.Version) == (other.File, other.Stamp, other.Parser.Version);

    private static string Listed(string what, IEnumerable<string> parsers)
    {
        var names = parsers.Order(StringComparer.Ordinal).ToList();
        var more = names.Count > NamesMax ? $" and {names.Count - NamesMax} more" : "";
        return names.Count == 0 ? "" : $"{what} {string.Join(", ", names.Take(NamesMax))}{more}";
    }
}

namespace Massif.Query.Highlights;

/// <summary>Marks the places in a text that match one value of a search.</summary>
internal interface ITextFinder
{
    void Mark(string text, TextMarks marks);
}

/// <summary>One comparison of a search: the fields that it reads, and what it finds there.</summary>
internal sealed class HighlightTerm(IReadOnlyList<string> fields, ITextFinder finder)
{
    // A word is searched in what the source has sent, and not in what Massif says about the event.
    private static readonly string[] AddedFields =
    [
        "massif.", "log.source.", "ecs.", "@timestamp", "event.id", "event.created", "event.kind", "event.module", "event.dataset",
        "event.action", "event.category", "event.outcome", "network.transport", "tags", "labels.file", "labels.sender",
    ];

    /// <summary>Gets whether it reads the line, rather than a parsed field.</summary>
    public bool IsFullText => SearchTerms.IsFullText(fields[0]);

    /// <summary>Returns the term for a comparison; null if it asks for no particular text.</summary>
    public static HighlightTerm? Of(SearchComparison comparison) =>
        comparison.Value.Length > 0 && FinderOf(comparison) is { } finder ? new(FieldsOf(comparison.Field), finder) : null;

    public bool Reads(string field) => fields is [ConditionField.AllValuesName]
        ? !Array.Exists(AddedFields, added => added[^1] == '.' ? field.StartsWith(added, StringComparison.Ordinal) : field == added)
        : fields.Contains(field);

    public void Mark(string text, TextMarks marks) => finder.Mark(text, marks);

    /// <summary>Returns whether it marks anything in a text, within the work that is left.</summary>
    public bool Matches(string text, TextMarks work)
    {
        var before = work.Count;
        finder.Mark(text, work);
        return work.Count > before;
    }

    private static List<string> FieldsOf(string name) => FieldSources.Of(name) is { } sources
        ? [name, .. sources.Fields.Select(place => place.Name)]
        : [name];

    private static ITextFinder? FinderOf(SearchComparison comparison)
    {
        var literal = LikePattern.Escape(comparison.Value);
        return comparison.Operator switch
        {
            "==" or "has" when TokenValues.TryNetwork(comparison.Value, out var network) => new AddressFinder(network.First, network.Last),
            "==" or "has" => new PatternFinder(literal, ignoresCase: true), // Windows events ignore it.
            "like" => new PatternFinder(comparison.Value, ignoresCase: true),
            "contains" => new PatternFinder($"*{literal}*", ignoresCase: false),
            "starts_with" => new PatternFinder($"{literal}*", ignoresCase: false),
            "ends_with" => new PatternFinder($"*{literal}", ignoresCase: false),
            _ => null,
        };
    }
}

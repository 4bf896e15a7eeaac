namespace Massif.Query.Highlights;

/// <summary>Finds the parts of events that a search asked for, so that they can be highlighted.</summary>
/// <remarks>
/// It only guides the eye: negated terms, ranges and regular expressions mark nothing, and neither does work beyond a limit.
/// </remarks>
public sealed class Highlighter
{
    /// <summary>The most terms that are marked. People type a few, while a generated list can have hundreds.</summary>
    public const int TermsMax = 64;

    private readonly IReadOnlyList<HighlightTerm> _terms;

    private Highlighter(IReadOnlyList<HighlightTerm> terms) => _terms = terms;

    /// <summary>Gets the highlighter that marks nothing.</summary>
    public static Highlighter None { get; } = new([]);

    /// <summary>Returns the highlighter for a condition in the rule language, or for null, which selects all events.</summary>
    public static Highlighter Of(string? condition)
    {
        var wanted = SearchOutline.ComparisonsOf(condition).Where(comparison => !comparison.Excludes).Distinct();
        return new([.. wanted.Select(HighlightTerm.Of).OfType<HighlightTerm>().Take(TermsMax)]);
    }

    /// <summary>Returns the highlights of an event. A field with several values is given once for each.</summary>
    public EventHighlights In(IEnumerable<(string Field, string Value)> values)
    {
        var work = new TextMarks();
        var ofFields = _terms.Where(term => !term.IsFullText).ToList();
        var matched = values.Where(one => ofFields.Exists(term => term.Reads(one.Field) && term.Matches(one.Value, work)));
        return new(_terms, [.. matched.Select(one => one.Value).Distinct().Take(TermsMax)]);
    }
}

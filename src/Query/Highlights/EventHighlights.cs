namespace Massif.Query.Highlights;

/// <summary>A part of a value. The parts of a value, in order, are exactly the value.</summary>
/// <param name="Text">The text, not escaped.</param>
/// <param name="IsMatch">Whether the search asked for it.</param>
public readonly record struct TextPiece(string Text, bool IsMatch);

/// <summary>What a search asked for in one event.</summary>
public sealed class EventHighlights
{
    private readonly IReadOnlyList<HighlightTerm> _terms;

    // The line is often all that is shown, so the values of the fields that matched are marked there too.
    private readonly IReadOnlyList<string> _matchedValues;

    internal EventHighlights(IReadOnlyList<HighlightTerm> terms, IReadOnlyList<string> matchedValues) =>
        (_terms, _matchedValues) = (terms, matchedValues);

    /// <summary>Gets the highlights without a match.</summary>
    public static EventHighlights None { get; } = new([], []);

    /// <summary>Splits the value of a field into matches and the text between them.</summary>
    public IReadOnlyList<TextPiece> Split(string field, string value)
    {
        var marks = new TextMarks();
        foreach (var term in _terms.Where(term => term.Reads(field))) term.Mark(value, marks);
        foreach (var matched in SearchTerms.IsFullText(field) ? _matchedValues : []) MarkWord(matched, value, marks);
        return marks.Split(value);
    }

    private static void MarkWord(string word, string line, TextMarks marks)
    {
        for (var start = 0; word.Length > 0 && start + word.Length <= line.Length && marks.TrySpend(1); start++)
        {
            if (line[start] != word[0] || !marks.TrySpend(word.Length)) continue;
            var isWhole = !Continues(line, start - 1, step: -1) && !Continues(line, start + word.Length, step: 1);
            if (isWhole && line.AsSpan(start).StartsWith(word, StringComparison.Ordinal)) marks.Add(start, word.Length);
        }
    }

    // A dot between two such characters joins them, so that the port 22 is not found in 10.0.0.22.
    private static bool Continues(string line, int at, int step) =>
        IsLetterOrDigit(line, at) || (IsLetterOrDigit(line, at + step) && line[at] == '.');

    private static bool IsLetterOrDigit(string line, int at) => at >= 0 && at < line.Length && char.IsLetterOrDigit(line[at]);
}

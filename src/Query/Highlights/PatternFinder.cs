namespace Massif.Query.Highlights;

/// <summary>Marks the text between the asterisks of a pattern for <c>like</c>, if all of the pattern matches.</summary>
internal sealed class PatternFinder(string pattern, bool ignoresCase) : ITextFinder
{
    // What stands between the asterisks, with null for a question mark. The first and the last part are empty if that end is open.
    private readonly List<List<char?>> _parts = PartsOf(pattern);

    public void Mark(string text, TextMarks marks)
    {
        var repeats = _parts is [[], .., []];
        var end = MarkOnce(text, 0, marks);
        while (repeats && end > 0) end = MarkOnce(text, end, marks);
    }

    private static List<List<char?>> PartsOf(string pattern)
    {
        List<List<char?>> parts = [[]];
        for (var at = 0; at < pattern.Length; at++)
        {
            if (pattern.AsSpan(at) is ['\\', '*' or '?' or '\\', ..]) parts[^1].Add(pattern[++at]);
            else if (pattern[at] == '*') parts.Add([]);
            else parts[^1].Add(pattern[at] == '?' ? null : pattern[at]);
        }

        return parts;
    }

    /// <summary>Marks the first match from an offset on, and returns where it ends; 0 if nothing was marked.</summary>
    private int MarkOnce(string text, int from, TextMarks marks)
    {
        var found = new List<(int Start, int Length)>();
        foreach (var (index, part) in _parts.Index())
        {
            // The first part begins the text, and the last one ends it.
            var earliest = index == _parts.Count - 1 ? Math.Max(from, text.Length - part.Count) : from;
            var latest = index == 0 ? Math.Min(from, text.Length - part.Count) : text.Length - part.Count;
            if (Find(part, text, earliest, latest, marks) is not { } start) return 0;
            if (part.Count > 0) found.Add((start, part.Count));
            from = start + part.Count;
        }

        foreach (var (start, length) in found) marks.Add(start, length);
        return found is [.., var last] ? last.Start + last.Length : 0;
    }

    private int? Find(List<char?> part, string text, int earliest, int latest, TextMarks marks)
    {
        for (var start = earliest; start <= latest; start++)
        {
            var equal = 0;
            while (equal < part.Count && Fits(part[equal], text[start + equal])) equal++;
            if (!marks.TrySpend(equal + 1)) return null;
            if (equal == part.Count) return start;
        }

        return null;
    }

    private bool Fits(char? wanted, char actual) =>
        wanted is not { } known || known == actual || (ignoresCase && char.ToUpperInvariant(known) == char.ToUpperInvariant(actual));
}

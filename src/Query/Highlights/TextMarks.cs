namespace Massif.Query.Highlights;

/// <summary>Collects the matches in one text, and limits the work of finding them.</summary>
internal sealed class TextMarks
{
    /// <summary>The most matches in a text. Each becomes an element of a page that has up to 1,000 events.</summary>
    public const int MarksMax = 50;

    // Characters compared: about a millisecond, and enough for three words in the longest line.
    private const int StepsMax = 200_000;

    private readonly List<(int Start, int End)> _marks = [];
    private int _stepsLeft = StepsMax;

    /// <summary>Gets how many matches there are.</summary>
    public int Count => _marks.Count;

    /// <summary>Returns whether some more steps are allowed, and counts them.</summary>
    public bool TrySpend(int steps)
    {
        if (steps > _stepsLeft || _marks.Count == MarksMax) return false;
        _stepsLeft -= steps;
        return true;
    }

    public void Add(int start, int length)
    {
        if (_marks.Count < MarksMax) _marks.Add((start, start + length));
    }

    /// <summary>Returns the pieces of the text. Matches that overlap or touch become one.</summary>
    public List<TextPiece> Split(string text)
    {
        var pieces = new List<TextPiece>();
        var done = 0;
        foreach (var (start, end) in Merged(text))
        {
            if (start > done) pieces.Add(new(text[done..start], IsMatch: false));
            pieces.Add(new(text[start..end], IsMatch: true));
            done = end;
        }

        if (done < text.Length) pieces.Add(new(text[done..], IsMatch: false));
        return pieces;
    }

    private static bool IsWithinCharacter(string text, int at) => at > 0 && at < text.Length && char.IsSurrogatePair(text, at - 1);

    private List<(int Start, int End)> Merged(string text)
    {
        var merged = new List<(int Start, int End)>();
        foreach (var mark in _marks.Order())
        {
            var start = IsWithinCharacter(text, mark.Start) ? mark.Start - 1 : mark.Start;
            var end = IsWithinCharacter(text, mark.End) ? mark.End + 1 : mark.End;
            if (merged is [.., var last] && start <= last.End) merged[^1] = (last.Start, Math.Max(last.End, end));
            else merged.Add((start, end));
        }

        return merged;
    }
}

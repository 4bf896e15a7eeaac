namespace Massif.Get.Definitions;

/// <summary>Parts of a pattern that a message may lack: <c>&lt;optional&gt;TTY=&lt;labels.tty word&gt; ; &lt;/optional&gt;</c>.</summary>
/// <remarks>They only save writing. Each combination becomes a pattern of its own, so the search and its limit stay the same.</remarks>
public static class OptionalParts
{
    /// <summary>Most such parts of one pattern, which then stands for 16.</summary>
    public const int Max = 4;

    private const string Begin = "<optional>";
    private const string End = "</optional>";

    /// <summary>Returns the patterns that a text stands for, those with a part first. Empty if there is a mistake.</summary>
    public static IReadOnlyList<string> Expand(string text, out string? error)
    {
        var pieces = text.Split(Begin).Select(piece => piece.Split(End)).ToList();
        error = pieces[0].Length > 1 || pieces.Skip(1).Any(piece => piece.Length != 2) ? $"each {Begin} needs a {End} before the next one"
            : pieces.Count - 1 > Max ? $"a pattern can have at most {Max} optional parts"
            : null;
        if (error is not null) return [];
        List<string> all = [pieces[0][0]];
        foreach (var piece in pieces.Skip(1)) all = [.. all.SelectMany(start => (string[])[start + piece[0] + piece[1], start + piece[1]])];
        return all;
    }
}

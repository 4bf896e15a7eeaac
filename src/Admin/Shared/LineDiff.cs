namespace Massif.Admin;

/// <summary>Compares two texts line by line.</summary>
internal static class LineDiff
{
    /// <summary>The sign of a line that stands for omitted, unchanged lines.</summary>
    public const char Gap = '…';

    private const int Context = 3, CellsMax = 1_000_000;

    /// <summary>Returns the removed (-) and added (+) lines with some unchanged lines around them.</summary>
    public static IEnumerable<(char Sign, string Line)> Between(string before, string after)
    {
        var lines = Align(Split(before), Split(after));
        for (var (i, wasShown) = (0, true); i < lines.Count; i++)
        {
            var isShown = lines.Take(i + Context + 1).Skip(i - Context).Any(line => line.Sign != ' ');
            if (isShown || wasShown) yield return isShown ? lines[i] : (Gap, "");
            wasShown = isShown;
        }
    }

    /// <summary>Returns a text with line feeds, and one at its end, so that it does not matter which editor saved it.</summary>
    public static string Normalize(string text) =>
        string.IsNullOrWhiteSpace(text) ? "" : text.Replace("\r\n", "\n", StringComparison.Ordinal).TrimEnd() + "\n";

    private static string[] Split(string text) => text.Length == 0 ? [] : text.TrimEnd('\n').Split('\n');

    private static List<(char Sign, string Line)> Align(string[] before, string[] after)
    {
        var head = before.AsSpan().CommonPrefixLength(after);
        var tail = 0;
        while (head + tail < Math.Min(before.Length, after.Length) && before[^(tail + 1)] == after[^(tail + 1)]) tail++;
        return [.. Signed(' ', before[..head]), .. Edits(before[head..^tail], after[head..^tail]), .. Signed(' ', before[^tail..])];
    }

    // Follows a longest common subsequence. If that would take too long, all lines count as replaced.
    private static List<(char Sign, string Line)> Edits(string[] before, string[] after)
    {
        if ((long)before.Length * after.Length is 0 or > CellsMax) return [.. Signed('-', before), .. Signed('+', after)];
        var common = Enumerable.Range(0, before.Length + 1).Select(_ => new int[after.Length + 1]).ToArray();
        for (var i = before.Length - 1; i >= 0; i--)
        {
            for (var j = after.Length - 1; j >= 0; j--)
                common[i][j] = before[i] == after[j] ? common[i + 1][j + 1] + 1 : Math.Max(common[i + 1][j], common[i][j + 1]);
        }

        var (edits, x, y) = (new List<(char, string)>(), 0, 0);
        while (x < before.Length && y < after.Length)
        {
            var sign = before[x] == after[y] ? ' ' : common[x + 1][y] >= common[x][y + 1] ? '-' : '+';
            edits.Add((sign, sign == '+' ? after[y] : before[x]));
            if (sign != '+') x++;
            if (sign != '-') y++;
        }

        return [.. edits, .. Signed('-', before[x..]), .. Signed('+', after[y..])];
    }

    private static IEnumerable<(char, string)> Signed(char sign, string[] lines) => lines.Select(line => (sign, line));
}

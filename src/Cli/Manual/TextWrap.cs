using System.Text.RegularExpressions;

namespace Massif.Cli;

/// <summary>Breaks text into lines. A word that is longer than a line stays whole.</summary>
internal static partial class TextWrap
{
    private const string Continuation = " \\";
    private const string Indent = "    ";

    /// <summary>Wraps prose at spaces.</summary>
    public static IEnumerable<string> Prose(string text, int width) => Fill(text.Split(' '), width, "");

    /// <summary>Wraps a shell command with backslashes, so that it can still be pasted.</summary>
    public static IEnumerable<string> Command(string line, int width)
    {
        if (line.Length <= width) return [line];
        var lines = Fill(ShellWord().Matches(line).Select(word => word.Value), width - Continuation.Length, Indent);
        return string.Join(Continuation + "\n", lines).Split('\n');
    }

    private static IEnumerable<string> Fill(IEnumerable<string> words, int width, string indent)
    {
        string? line = null;
        foreach (var word in words)
        {
            if (line is not null && line.Length + 1 + word.Length > width)
            {
                yield return line;
                line = indent + word;
            }
            else
            {
                line = line is null ? word : $"{line} {word}";
            }
        }

        yield return line ?? "";
    }

    // A word, or an option together with its value.
    [GeneratedRegex("""(?:--[a-z-]+ (?!-))?(?:"[^"]*"|'[^']*'|\S)+""")]
    private static partial Regex ShellWord();
}

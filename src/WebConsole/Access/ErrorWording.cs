using System.Text.RegularExpressions;

namespace Massif.WebConsole.Access;

/// <summary>Fits the errors of operations, which name files and commands, to a page.</summary>
internal static partial class ErrorWording
{
    /// <summary>Returns one paragraph for a form. Its user has never seen the text that was made of it, so that is not cited.</summary>
    public static string ForForm(IEnumerable<string> lines) => Join(' ', lines, place =>
        place.Groups["key"].Success ? $"Invalid {place.Groups["key"].Value.Split('.')[^1]}: " : "");

    /// <summary>Returns one line for each error in a text that the user has edited.</summary>
    public static string ForText(IEnumerable<string> lines) => Join('\n', lines, place =>
        $"Line {place.Groups["line"].Value}{(place.Groups["key"].Success ? $", {place.Groups["key"].Value}" : "")}: ");

    private static string Join(char separator, IEnumerable<string> lines, MatchEvaluator cite)
    {
        string[] all = [.. lines.Select(line => Place().Replace(line, cite, 1).Replace(
            "See: massif history, massif status", "Check the Audit log before you repeat it.", StringComparison.Ordinal))];
        return string.Join(separator, all.Select((line, i) => i == all.Length - 1 || line is [.., '.' or '?' or ':'] ? line : $"{line}."));
    }

    // What ConfigError puts before its message, with the names of the cores that reject a decision.
    [GeneratedRegex(@"^(?:[\w, .-]+: )?[a-z]+:(?<line>\d+): (?:(?<key>[a-z_][\w.\[\]-]*): )?")]
    private static partial Regex Place();
}

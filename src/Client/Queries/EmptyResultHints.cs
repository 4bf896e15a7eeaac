using System.Text.RegularExpressions;
using Massif.Cep;
using Massif.Cep.Lint;
using Massif.Events;

namespace Massif.Client.Queries;

/// <summary>Explains ambiguous terms. They are often meant as they are read, so this matters only if nothing is found.</summary>
internal static class EmptyResultHints
{
    private static readonly Regex Pair = new(@"^(?<name>[@_]?[A-Za-z][\w.-]*)[:=](?![:\\]|//)");
    private static readonly Regex Conjunction = new(@"^\s+((?i:and|&&)\s+)?([\w.]+\s*[:=]\s*)?$");

    /// <summary>Returns the hints for the parts of a valid query.</summary>
    public static IEnumerable<string> For(string query, IEnumerable<SearchWord> words)
    {
        if (PosixClasses.WarningFor(query) is { } posix) yield return posix;
        SearchWord? value = null;
        foreach (var word in words)
        {
            var end = value is null ? int.MaxValue : value.Index + value.Text.Length;
            if ((end <= word.Index ? AfterValue(value!, query[end..word.Index], word) : null) is { } pair) yield return pair;
            if (ForWord(word) is { } hint) yield return hint;
            if (word.Role == WordRole.Value && IsKeyword(word)) value = word;
        }
    }

    private static bool IsKeyword(SearchWord word) => word.Field is not (null or "message" or "event.original" or "tags");

    private static string? AfterValue(SearchWord value, string between, SearchWord next)
    {
        var either = $"{value.Field}:({value.Text} OR {next.Text})";
        if (next.Role == WordRole.Text && between.Trim() is "" or ",")
        {
            return value.Text is "not" or "NOT"
                ? $"To exclude a value, write NOT {value.Field}:{next.Text}."
                : $"'{next.Text}' was searched in the whole line. For several values write {either}, and quote a value that has spaces.";
        }

        return next.Field == value.Field && FieldNames.TryParse(value.Field!, out _)
            && !string.IsNullOrWhiteSpace(between) && Conjunction.IsMatch(between)
            ? $"An event has only one {value.Field}. To match either value, write {either}."
            : null;
    }

    private static string? ForWord(SearchWord word) => (word.Role, word.Text) switch
    {
        (WordRole.Expression, var text) =>
            $"{text} was read as a .NET regular expression{(IsKeyword(word) ? " that must match the whole value" : "")}. " +
            "Lucene's operators <1-9>, @, & and ~ are not supported.",
        (not (WordRole.Text or WordRole.Value), _) => null,
        (_, ['/', _, .., '/'] and var text) =>
            $"{text} was searched as a path. For a regular expression, write {word.Field ?? "message"} matches \"{text[1..^1]}\".",
        (_, ['"' or '\'', ..] and var text) =>
            IsKeyword(word) && text.Contains('*', StringComparison.Ordinal) ? $"In {text}, * is not a wildcard. Omit the quotes." : null,
        (_, var text) when text.Contains(@"\*", StringComparison.Ordinal) =>
            @"\* can mean a literal asterisk. For a backslash and a wildcard, double every backslash.",
        (_, var text) when text is ['^' or '~', ..] || text.Contains(".*", StringComparison.Ordinal) =>
            $"'{text}' was not read as a regular expression. For that, write FIELD:/EXPRESSION/.",
        (WordRole.Value, ['-' or '!', _, ..] and var text) => $"To exclude a value, write NOT {word.Field}:{text[1..]}.",
        (WordRole.Value, ['[' or '{', ..]) => $"Write a list as {word.Field}:(A OR B), and a range as {word.Field}:[LOW TO HIGH].",
        (WordRole.Text, var text) when Pair.Match(text) is { Success: true } pair =>
            $"There is no field '{pair.Groups["name"].Value}', so '{text}' was searched as text.",
        _ => null,
    };
}

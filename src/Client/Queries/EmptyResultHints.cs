using System.Text.RegularExpressions;
using Massif.Query;

namespace Massif.Client.Queries;

/// <summary>Explains ambiguous terms. They are often meant as they are read, so this matters only if nothing is found.</summary>
/// <param name="query">The filter as typed.</param>
internal sealed class EmptyResultHints(string query)
{
    private static readonly Regex Conjunction = new(@"^\s+((?i:and|&&)\s+)?([\w.]+\s*[:=]\s*)?$");
    private static readonly Regex Name = new(@"[\w.@]+\s*[:=]\s*$");

    /// <summary>Returns the hints for the parts of a valid query.</summary>
    public IEnumerable<QueryHint> For(IEnumerable<SearchWord> words)
    {
        SearchWord? value = null;
        foreach (var word in words)
        {
            if (value is not null && EndOf(value) <= word.Index && AfterValue(value, word) is { } pair) yield return pair;
            if (ForWord(word) is { } hint) yield return hint;
            if (word.Role == WordRole.Value && IsKeyword(word)) value = word;
        }
    }

    private static bool IsKeyword(SearchWord word) => word.Field is not (null or "message" or "msg" or "event.original" or "tags");

    private static int EndOf(SearchWord word) => word.Index + word.Text.Length;

    private QueryHint? AfterValue(SearchWord value, SearchWord next)
    {
        var between = query[EndOf(value)..next.Index];
        var either = $"{query[..value.Index]}({value.Text} OR {next.Text}){query[EndOf(next)..]}";
        if (next.Role == WordRole.Text && between.Trim() is "" or ",")
        {
            return value.Text is "not" or "NOT"
                ? Exclusion(value, next.Text, EndOf(next))
                : new($"'{next.Text}' was searched as a word, not as another value of {value.Field}.", either);
        }

        return next.Field == value.Field && !string.IsNullOrWhiteSpace(between) && Conjunction.IsMatch(between)
            ? new($"No event has both of these values of {value.Field}.", either)
            : null;
    }

    private QueryHint? Exclusion(SearchWord value, string excluded, int end) => Name.Match(query[..value.Index]) is { Success: true } name
        ? new($"'{value.Text}' was searched as a value.", $"{query[..name.Index]}NOT {value.Field}:{excluded}{query[end..]}")
        : null;

    private QueryHint? ForWord(SearchWord word) => (word.Role, word.Text) switch
    {
        (WordRole.Expression, var text) => new(
            $"{text} was read as a .NET regular expression{(IsKeyword(word) ? " that must match the whole value" : "")}. " +
            "Lucene's operators <1-9>, @, & and ~ are not supported."),
        (not (WordRole.Text or WordRole.Value), _) or (_, ['"' or '\'', ..]) => null,
        (_, ['/', _, .., '/'] and var text) => new(
            $"{text} was searched as a path, because it has no operator of a regular expression.",
            $"{query[..word.Index]}/({text[1..^1]})/{query[EndOf(word)..]}"),
        (_, var text) when text.Contains(@"\*", StringComparison.Ordinal) =>
            new(@"\* can mean a literal asterisk. For a backslash and a wildcard, double every backslash."),
        (_, var text) when text is ['^' or '~', ..] || text.Contains(".*", StringComparison.Ordinal) =>
            new($"'{text}' was not read as a regular expression. Those have the form FIELD:/EXPRESSION/."),
        (WordRole.Value, ['-' or '!', _, ..] and var text) => Exclusion(word, text[1..], EndOf(word)),
        (WordRole.Value, ['[' or '{', ..]) => new("A list has the form FIELD:(A OR B), and a range FIELD:[LOW TO HIGH]."),
        _ => null,
    };
}

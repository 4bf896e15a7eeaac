using System.Text.RegularExpressions;

namespace Massif.Query;

/// <summary>Rejects likely typing errors, which a search would look for as text. Nobody notices when a rule finds nothing.</summary>
internal static class StrictSyntax
{
    private const string UseQuotes = "To search for the text, quote it";

    // Not a URL, a Windows path, or an IPv6 or MAC address.
    private static readonly Regex Comparison = UserSearchScanner.Form(
        @"(?![0-9A-Fa-f]{1,4}:[0-9A-Fa-f]{0,4}:)(?<name>[@_`A-Za-z][^\s:=()]*)\s*(=|:(?![:\\]|//))"
        + @"|(?i:exists)\s+(?<name>[^\s().]+\.[^\s()]+)|(?<name>[a-z_]+\.[a-z_.]+)\s+(?i:(not\s+)?(in|is|like|contains))[\s(]");

    /// <summary>Checks a term without a field.</summary>
    /// <exception cref="PredicateException">It was probably not meant as text.</exception>
    public static void CheckText(string typed, Token term, Predicate<string> isField, bool isAfterComparison)
    {
        if (term.Kind == TokenKind.Word) CheckValue(term);
        var error = term switch
        {
            { Kind: TokenKind.Word } when Comparison.Match(typed, term.Column - 1).Groups["name"] is { Success: true } name =>
                isField(name.Value) && FieldSyntax.Quote(name.Value) != name.Value ? $"write this name as {FieldSyntax.Quote(name.Value)}"
                : isField(name.Value) ? $"'{name.Value}' is not followed by a comparison"
                : $"there is no field '{name.Value}'. {UseQuotes}",
            _ when isAfterComparison && term.Kind != TokenKind.Quoted => $"'and', 'or' or the end was expected instead of {term}",
            _ when !isField(SearchTerms.Line) => $"there is no field {term}, and only events have text to search",
            { Kind: TokenKind.Quoted } => null,
            _ when isField(term.Text) => $"{term} is not followed by a comparison. {UseQuotes}",
            { Kind: TokenKind.Symbol } or { Text: "&" or "~" or "exists" or ":" or [':', not ':', ..] } =>
                $"{term} is not allowed here. {UseQuotes}",
            _ => null,
        };
        if (error is not null) throw new PredicateException(term, error);
    }

    /// <summary>Checks a value.</summary>
    /// <exception cref="PredicateException">It was probably not meant literally.</exception>
    public static void CheckValue(Token value, bool hasLiteralWildcard = false)
    {
        var error = value.Kind != TokenKind.Word ? null : value.Text switch
        {
            ['=' or '~' or '“' or '„' or '`', ..] => $"'{value.Text[0]}' is not allowed here; put a value with such characters in quotes",
            _ when value.Text.Contains('|', StringComparison.Ordinal) =>
                $"a condition cannot have stages such as '| stats'; they work only in searches. {UseQuotes}",
            _ when hasLiteralWildcard => $"wildcards work only with ':' and 'like'. Write like \"{value.Text}\", or quote a literal value",
            _ => null,
        };
        if (error is not null) throw new PredicateException(value, error);
    }
}

using Massif.Events;

namespace Massif.Cep;

/// <summary>Helps people who find nothing because upper and lower case differ.</summary>
public static class CaselessCondition
{
    /// <summary>Returns a condition for which upper and lower case of texts are equal; null if the condition compares no letters.</summary>
    public static string? Of(string condition)
    {
        if (!PredicateScanner.TryScan(condition, out var tokens, out _, Dialect.Decoded)) return null;
        if (tokens.Exists(token => token.Kind == TokenKind.Subsearch)) return null;
        var (parts, isOther) = (new List<string>(), false);
        for (var at = 0; tokens[at].Kind != TokenKind.End; at++)
        {
            parts.Add(tokens[at].ForLabel is { Kind: TokenKind.Quoted } quoted ? Token.InQuotes(quoted.Text) : tokens[at].InCondition);
            if (tokens[at].Kind is not (TokenKind.Word or TokenKind.Name) || !ConditionField.TryResolve(tokens[at].Text, out var field)
                || field.Kind != FieldKind.Text || AffixesOf(tokens[at + 1]) is not var (before, after)) continue;
            var (first, last) = (at + 2, at + 2);
            if (tokens[first] is { Kind: TokenKind.Symbol, Text: "(" })
                while (tokens[last] is not ({ Kind: TokenKind.End } or { Kind: TokenKind.Symbol, Text: ")" })) last++;
            if (tokens[last].Kind == TokenKind.End) return null;
            var values = tokens[first..(last + 1)];
            if (!values.Any(value => value.Text.Any(char.IsLetter))) continue;
            parts.Add("like");
            parts.AddRange(values.Select(value =>
                value.Kind == TokenKind.Symbol ? value.Text : Token.Quote($"{before}{LikePattern.Escape(value.Text)}{after}")));
            (at, isOther) = (last, true);
        }

        return isOther ? string.Join(' ', parts) : null;
    }

    private static (string Before, string After)? AffixesOf(Token op) => op.Kind == TokenKind.Quoted ? null : op.Text switch
    {
        "==" or "in" => ("", ""),
        "starts_with" => ("", "*"),
        "ends_with" => ("*", ""),
        "contains" => ("*", "*"),
        _ => null,
    };
}

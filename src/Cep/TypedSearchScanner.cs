using System.Diagnostics.CodeAnalysis;

namespace Massif.Cep;

/// <summary>Splits what people type into tokens. A word may have any characters, because it may be a part of a line.</summary>
internal static class TypedSearchScanner
{
    private static readonly string[] Symbols = ["==", "!=", "<=", ">=", "<", ">", "(", ")", ","];

    /// <summary>
    /// Returns the tokens, the last of which is <see cref="TokenKind.End"/>. The symbol <c>:</c> stands between a field and its value,
    /// also for <c>=</c>.
    /// </summary>
    public static bool TryScan(string text, out List<Token> tokens, [NotNullWhen(false)] out PredicateError? error)
    {
        (tokens, error) = ([], null);
        for (var at = 0; at < text.Length;)
        {
            var start = at;
            if (char.IsWhiteSpace(text[at]))
            {
                at++;
            }
            else if (text[at] is '"' or '\'')
            {
                if (!PredicateScanner.TryQuoted(text, ref at, out var value))
                {
                    error = new(start + 1, "the quote is not closed");
                    return false;
                }

                tokens.Add(new(TokenKind.Quoted, value, start + 1));
            }
            else if (SymbolAt(text, at) is { } symbol)
            {
                at += symbol.Length;
                tokens.Add(new(TokenKind.Symbol, symbol, start + 1));
            }
            else if (text[at] is '=' or ':' && tokens is [.., { Kind: TokenKind.Word } name]
                && ConditionField.TryParseInSearch(name.Text, out _))
            {
                at++;
                tokens.Add(new(TokenKind.Symbol, ":", start + 1));
            }
            else
            {
                while (at < text.Length && !EndsWord(text, start, at)) at++;
                tokens.Add(new(TokenKind.Word, text[start..at], start + 1));
            }
        }

        tokens.Add(new(TokenKind.End, "", text.Length + 1));
        return true;
    }

    private static bool EndsWord(string text, int start, int at) => at > start
        && (char.IsWhiteSpace(text[at]) || SymbolAt(text, at) is not null
            || (text[at] is ':' or '=' && ConditionField.TryParseInSearch(text[start..at], out _)));

    private static string? SymbolAt(string text, int at) =>
        Array.Find(Symbols, symbol => string.CompareOrdinal(text, at, symbol, 0, symbol.Length) == 0);
}

using System.Diagnostics.CodeAnalysis;
using System.Text;

namespace Massif.Query;

/// <summary>Splits a predicate into tokens.</summary>
internal static class PredicateScanner
{
    private static readonly string[] Symbols = ["==", "!=", "<=", ">=", "<", ">", "(", ")", ","];

    /// <summary>Returns the tokens, the last of which is <see cref="TokenKind.End"/>. It stops after the most that are wanted.</summary>
    public static bool TryScan(
        string text, out List<Token> tokens, [NotNullWhen(false)] out PredicateError? error, Dialect dialect = Dialect.Untyped,
        long maxTokens = long.MaxValue)
    {
        tokens = [];
        error = null;
        var at = 0;
        while (at < text.Length && tokens.Count < maxTokens)
        {
            var column = at + 1;
            var c = text[at];
            if (char.IsWhiteSpace(c))
            {
                at++;
            }
            else if (c is '"' or '\'')
            {
                if (!TryQuoted(text, ref at, out var value))
                {
                    error = new(column, "the quote is not closed");
                    return false;
                }

                tokens.Add(new(TokenKind.Quoted, value, column));
            }
            else if (dialect >= Dialect.Decoded && ReadSubsearch(text, ref at) is { } query)
            {
                tokens.Add(new(TokenKind.Subsearch, query, column));
            }
            else if (dialect >= Dialect.Typed && ReadName(text, ref at) is { } name)
            {
                tokens.Add(new(TokenKind.Name, name, column));
            }
            else if (IsWordPart(c))
            {
                var start = at;
                while (at < text.Length && IsWordPart(text[at])) at++;
                tokens.Add(new(TokenKind.Word, text[start..at], column));
            }
            else if (SymbolAt(text, at) is { } symbol)
            {
                at += symbol.Length;
                tokens.Add(new(TokenKind.Symbol, symbol, column));
            }
            else
            {
                error = new(column, c == '=' ? "equality is written =="
                    : $"'{c}' is not allowed here; put a value with such characters in quotes");
                return false;
            }
        }

        tokens.Add(new(TokenKind.End, "", text.Length + 1));
        return true;
    }

    /// <summary>Reads a text in quotes, and moves behind it; false if there is no second quote.</summary>
    internal static bool TryQuoted(string text, ref int at, out string value)
    {
        var quote = text[at++];
        if (text.AsSpan(at).IndexOfAny(quote, '\\') is >= 0 and var length && text[at + length] == quote)
        {
            value = text.Substring(at, length);
            at += length + 1;
            return true;
        }

        var result = new StringBuilder();
        for (; at < text.Length && text[at] != quote; at++)
        {
            // A backslash makes the next character literal.
            if (text[at] == '\\' && at + 1 < text.Length) at++;
            result.Append(text[at]);
        }

        value = result.ToString();
        return at++ < text.Length;
    }

    /// <summary>Reads what is between a pair of brackets, and moves behind it; null if there is no such pair.</summary>
    internal static string? ReadSubsearch(string text, ref int at)
    {
        if (!text.AsSpan(at).StartsWith('[')) return null;
        var (end, depth) = (at, 0);
        while (end < text.Length)
        {
            var isQuote = text[end] is '"' or '\'' && !char.IsLetterOrDigit(text[end - 1]); // Not in "can't".
            if (isQuote)
            {
                _ = TryQuoted(text, ref end, out _);
                continue;
            }

            depth += text[end] switch { '[' => 1, ']' => -1, _ => 0 };
            end++;
            if (depth > 0) continue;
            var query = text[(at + 1)..(end - 1)];
            at = end;
            return query;
        }

        return null;
    }

    private static string? ReadName(string text, ref int at)
    {
        if (FieldSyntax.ReadQuoted(text, ref at) is { } quoted) return quoted;
        var end = at;
        while (end < text.Length && text[end] != ':' && IsWordPart(text[end])) end++;
        if (end == text.Length || char.IsAscii(text[end]) || char.IsWhiteSpace(text[end])) return null;
        return FieldSyntax.Read(text, ref at);
    }

    private static string? SymbolAt(string text, int at)
    {
        foreach (var symbol in Symbols)
            if (text[at] == symbol[0] && text.AsSpan(at).StartsWith(symbol)) return symbol;
        return null;
    }

    internal static bool IsWordPart(char c) => char.IsAsciiLetterOrDigit(c) || c is '_' or '.' or ':' or '@' or '/' or '-';
}

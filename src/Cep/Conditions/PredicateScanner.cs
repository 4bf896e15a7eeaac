using System.Diagnostics.CodeAnalysis;
using System.Text;

namespace Massif.Cep;

/// <summary>A mistake in a predicate.</summary>
/// <param name="Column">Its column, from 1.</param>
/// <param name="Message">The mistake, and how to correct it.</param>
internal sealed record PredicateError(int Column, string Message)
{
    public override string ToString() => FormattableString.Invariant($"column {Column}: {Message}");
}

internal enum TokenKind : byte
{
    /// <summary>A name, a number or an unquoted value: letters, digits and <c>_ . : @ / -</c>.</summary>
    Word,

    /// <summary>A value in quotes; <see cref="Token.Text"/> does not contain them.</summary>
    Quoted,

    /// <summary>A field name in a spelling that no value has, such as <c>labels."a b"</c>.</summary>
    Name,

    /// <summary>One of <c>( ) , == != &lt; &lt;= &gt; &gt;=</c>.</summary>
    Symbol,

    /// <summary>The end of the text.</summary>
    End,
}

internal readonly record struct Token(TokenKind Kind, string Text, int Column)
{
    /// <summary>Gets the token as a condition has it.</summary>
    public string InCondition => Kind == TokenKind.Symbol ? Text : Quote(Text);

    /// <summary>Gets the same for the value of a label, where quotes make text of a number, a boolean or an address.</summary>
    public string ForLabel => Kind == TokenKind.Quoted && IsValue.HasType(Text) ? InQuotes(Text) : InCondition;

    /// <summary>Returns a value with quotes if it needs them.</summary>
    public static string Quote(string value) => value.Length > 0 && value.All(PredicateScanner.IsWordPart) ? value : InQuotes(value);

    /// <summary>Returns a value with quotes.</summary>
    public static string InQuotes(string value) =>
        $"\"{value.Replace("\\", "\\\\", StringComparison.Ordinal).Replace("\"", "\\\"", StringComparison.Ordinal)}\"";

    public override string ToString() => Kind == TokenKind.End ? "the end" : $"'{Text}'";
}

/// <summary>Splits a predicate into tokens.</summary>
internal static class PredicateScanner
{
    private static readonly string[] Symbols = ["==", "!=", "<=", ">=", "<", ">", "(", ")", ","];

    /// <summary>Returns the tokens, the last of which is <see cref="TokenKind.End"/>. It stops after the most that are wanted.</summary>
    public static bool TryScan(
        string text, out List<Token> tokens, [NotNullWhen(false)] out PredicateError? error, bool isTyped = false,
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
            else if (isTyped && ReadName(text, ref at) is { } name)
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

    private static string? ReadName(string text, ref int at)
    {
        if (FieldSyntax.ReadQuoted(text, ref at) is { } quoted) return quoted;
        var end = at;
        var name = FieldSyntax.Read(text, ref end);
        if (Ascii.IsValid(name)) return null;
        at = end;
        return name;
    }

    private static string? SymbolAt(string text, int at) =>
        Array.Find(Symbols, symbol => string.CompareOrdinal(text, at, symbol, 0, symbol.Length) == 0);

    internal static bool IsWordPart(char c) => char.IsAsciiLetterOrDigit(c) || c is '_' or '.' or ':' or '@' or '/' or '-';
}

using System.Diagnostics.CodeAnalysis;
using System.Text;
using System.Text.RegularExpressions;

namespace Massif.Cep;

/// <summary>A word or quoted text of a search.</summary>
/// <param name="Token">Its text without quotes and escapes.</param>
/// <param name="Pattern">The same as a pattern for <c>like</c>.</param>
/// <param name="HasWildcard">Whether it is a word with an unescaped <c>*</c> or <c>?</c>.</param>
internal readonly record struct SearchValue(Token Token, string Pattern, bool HasWildcard = false);

/// <summary>Reads the parts of a search on demand, because what a character means depends on what precedes it.</summary>
internal sealed class UserSearchScanner(string text)
{
    private const string Escapable = "+-=&|><!(){}[]^\"~*?:\\/ ,";

    private static readonly Regex Symbol = Form("[=!<>]=|[<>(),]");
    private static readonly Regex WindowsPath = Form(@"[A-Za-z]:\\[^\\]");

    /// <summary>Gets the form of Lucene's boost, which ends a word.</summary>
    public static Regex Boost { get; } = Form(@"(?<=\S)\^[0-9]+(\.[0-9]+)?(?![^\s)])");

    /// <summary>Gets or sets the offset of the next part. Setting it skips white space.</summary>
    public int At
    {
        get;
        set
        {
            field = value;
            while (field < text.Length && char.IsWhiteSpace(text[field])) field++;
        }
    }

    /// <summary>Gets whether everything has been read.</summary>
    public bool IsAtEnd => At >= text.Length;

    /// <summary>Creates an expression that matches only at the current offset.</summary>
    public static Regex Form([ConstantExpected] string pattern) =>
        new($@"\G({pattern})", RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture);

    /// <summary>Returns the next part if it has this form, without consuming it.</summary>
    public Match? Peek(Regex form) => form.Match(text, At) is { Success: true } match ? match : null;

    /// <summary>Consumes the next part if it has this form.</summary>
    public Match? Take(Regex form)
    {
        var match = Peek(form);
        At += match?.Length ?? 0;
        return match;
    }

    /// <summary>Consumes a character if it is next.</summary>
    public bool Take(char symbol)
    {
        if (IsAtEnd || text[At] != symbol) return false;
        At++;
        return true;
    }

    /// <summary>Consumes what could be the name of a field, and returns it without quotes.</summary>
    public string TakeName()
    {
        var end = At;
        var name = FieldSyntax.Read(text, ref end);
        At = end;
        return name;
    }

    /// <summary>Consumes a word, a quoted text or a symbol.</summary>
    /// <exception cref="PredicateException">A quote is not closed.</exception>
    public SearchValue Next()
    {
        var (column, end) = (At + 1, At);
        if (IsAtEnd) return new(new(TokenKind.End, "", column), "");
        if (Take(Symbol) is { } symbol) return new(new(TokenKind.Symbol, symbol.Value, column), symbol.Value);
        if (text[At] is not ('"' or '\'')) return Word(hasEscapes: Peek(WindowsPath) is null);
        var isClosed = PredicateScanner.TryQuoted(text, ref end, out var value);
        var token = new Token(TokenKind.Quoted, value, column);
        At = isClosed ? end : throw new PredicateException(token, "the quote is not closed");
        return new(token, value.Replace("\\", "\\\\", StringComparison.Ordinal));
    }

    // Backslashes are escapes only if all of them can be, so that CORP\alice and \\server\share need no doubling.
    private SearchValue Word(bool hasEscapes)
    {
        var (value, pattern, hasWildcard, start, at) = (new StringBuilder(), new StringBuilder(), false, At, At);
        for (; at < text.Length && (at == start || !EndsWord(at)); at++)
        {
            var isEscape = hasEscapes && text[at] == '\\';
            if (isEscape && (++at == text.Length || !Escapable.Contains(text[at], StringComparison.Ordinal))) return Word(false);
            if (text[at] == '\\' || (isEscape && text[at] is '*' or '?')) pattern.Append('\\');
            hasWildcard |= !isEscape && text[at] is '*' or '?';
            value.Append(text[at]);
            pattern.Append(text[at]);
        }

        At = at;
        return new(new(TokenKind.Word, value.ToString(), start + 1), pattern.ToString(), hasWildcard);
    }

    private bool EndsWord(int at) => char.IsWhiteSpace(text[at]) || Symbol.IsMatch(text, at) || Boost.IsMatch(text, at);
}

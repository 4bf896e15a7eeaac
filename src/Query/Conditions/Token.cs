namespace Massif.Query;

/// <summary>A mistake in a predicate.</summary>
/// <param name="Column">Its column, from 1.</param>
/// <param name="Message">The mistake, and how to correct it.</param>
internal sealed record PredicateError(int Column, string Message)
{
    public override string ToString() => FormattableString.Invariant($"column {Column}: {Message}");
}

/// <summary>A field that a condition names, with its comparison. <c>exists</c> has no operator.</summary>
internal sealed record FieldUse(string Name, string Operator, List<Token> Values);

/// <summary>Thrown at the first mistake in a condition or a stage.</summary>
internal sealed class PredicateException(Token token, string message) : Exception(message)
{
    public PredicateError Error { get; } = new(token.Column, message);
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

    /// <summary>A number in a stage, which can have the unit of a duration.</summary>
    Number,

    /// <summary>A query in brackets; <see cref="Token.Text"/> does not contain them.</summary>
    Subsearch,

    /// <summary>A whole term of the search syntax, which is a syntax tree already.</summary>
    Term,

    /// <summary>The end of the text.</summary>
    End,
}

internal readonly record struct Token(TokenKind Kind, string Text, int Column)
{
    /// <summary>Gets the token as a condition has it.</summary>
    public string InCondition => Kind == TokenKind.Symbol ? Text : Quote(Text);

    /// <summary>Gets the token with quotes only if it needs them.</summary>
    public Token AsWritten => Kind == TokenKind.Symbol ? this : OfValue(Text) with { Column = Column };

    /// <summary>Gets the same for the value of a label, where quotes make text of a number, a boolean or an address.</summary>
    public Token ForLabel => Kind == TokenKind.Quoted && IsValue.HasType(Text) ? this : AsWritten;

    /// <summary>Returns the token for a value, which has quotes if it needs them.</summary>
    public static Token OfValue(string value) => new(IsWord(value) ? TokenKind.Word : TokenKind.Quoted, value, 0);

    /// <summary>Returns the token for the name of a field.</summary>
    public static Token OfName(string name, int column) =>
        new(IsWord(name) && !name.Contains(':', StringComparison.Ordinal) ? TokenKind.Word : TokenKind.Name, name, column);

    /// <summary>Returns a value with quotes if it needs them.</summary>
    public static string Quote(string value) => IsWord(value) ? value : InQuotes(value);

    /// <summary>Returns a value with quotes.</summary>
    public static string InQuotes(string value) =>
        $"\"{value.Replace("\\", "\\\\", StringComparison.Ordinal).Replace("\"", "\\\"", StringComparison.Ordinal)}\"";

    public override string ToString() => Kind == TokenKind.End ? "the end" : $"'{Text}'";

    private static bool IsWord(string text) => text.Length > 0 && text.All(PredicateScanner.IsWordPart);
}

using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Text;

namespace Massif.Cep;

/// <summary>An unquoted word of a typed search that is either a search term or the left side of a comparison.</summary>
/// <param name="Index">Its offset in the typed text.</param>
/// <param name="Text">The word.</param>
/// <param name="IsField">True for the left side of a comparison, even if no such field exists.</param>
public sealed record TypedWord(int Index, string Text, bool IsField);

/// <summary>Searches as people type them: words and addresses to look for, and conditions.</summary>
/// <remarks>
/// A search becomes a condition in the language of rules, which is all that replicas know. What is a condition already stays as it is.
/// <code>
/// WORD, "SOME WORDS"          lines that have it, in upper or lower case; * and ? are as in "like"
/// ADDRESS, NETWORK            the source, the destination or the line has it
/// FIELD:VALUE, FIELD=VALUE    FIELD == VALUE, or "like" if a word has * or ?
/// AND, &amp;&amp;, OR, ||, NOT        and, or, not; between two searches without such a word is an "and"
/// </code>
/// </remarks>
public sealed class TypedSearch
{
    private static readonly HashSet<string> Operators =
        ["==", "!=", "<", "<=", ">", ">=", "starts_with", "ends_with", "contains", "like", "matches", "same_as", "has"];

    private readonly List<Token> _typed;
    private readonly StringBuilder _condition = new();
    private readonly List<(int Written, int Typed)> _columns = [];
    private readonly List<TypedWord> _words = [];
    private bool _isAfterPart;
    private int _at;

    private TypedSearch(List<Token> typed) => _typed = typed;

    private Token Current => _typed[_at];

    private Token Next => _typed[Math.Min(_at + 1, _typed.Count - 1)];

    /// <summary>Reads a search. The error names the column of the first mistake in what was typed.</summary>
    /// <param name="typed">What somebody typed.</param>
    /// <param name="condition">The same in the language of rules.</param>
    /// <param name="error">The mistake.</param>
    public static bool TryRead(string typed, [NotNullWhen(true)] out string? condition, [NotNullWhen(false)] out string? error)
    {
        (condition, error) = (typed, null);
        if (IsCondition(typed, out var mistake)) return true;
        if (TypedSearchScanner.TryScan(typed, out var tokens, out mistake))
        {
            var search = new TypedSearch(tokens);
            search.Translate();
            condition = search._condition.ToString();
            if (IsCondition(condition, out mistake)) return true;
            mistake = mistake with { Column = search.TypedColumn(mistake.Column) };
        }

        condition = null;
        error = string.Create(CultureInfo.InvariantCulture, $"column {mistake.Column}: {mistake.Message}");
        return false;
    }

    /// <summary>Returns how the unquoted words of a search are interpreted, whether or not the search is valid.</summary>
    public static IReadOnlyList<TypedWord> WordsOf(string typed)
    {
        if (IsCondition(typed, out _) || !TypedSearchScanner.TryScan(typed, out var tokens, out _)) return [];
        var search = new TypedSearch(tokens);
        search.Translate();
        return search._words;
    }

    private void Translate()
    {
        while (Current.Kind != TokenKind.End)
        {
            if (JoiningWord(Current) is { } word)
            {
                if (word is "not" or "(" && _isAfterPart) Add("and");
                Add(word);
                _isAfterPart = word == ")";
                _at++;
                continue;
            }

            if (_isAfterPart) Add("and");
            _isAfterPart = true;
            if (Current is { Kind: TokenKind.Word, Text: "exists" } && IsField(Next))
            {
                Copy(2);
                continue;
            }

            var hasColon = Next is { Kind: TokenKind.Symbol, Text: ":" };
            if (Current.Kind == TokenKind.Word) _words.Add(new(Current.Column - 1, Current.Text, hasColon || IsComparison()));
            if (hasColon) CompareWithValue();
            else if (IsComparison()) Compare();
            else Add(InLine(Current.Text), 1);
        }
    }

    /// <summary>
    /// Returns whether a comparison begins here, also one of an unknown field: who mistypes a name must be told, and not find nothing.
    /// </summary>
    private bool IsComparison() => Current.Kind == TokenKind.Word && Next.Kind != TokenKind.Quoted
        && (Operators.Contains(Next.Text) || (Next.Text == "in" && _typed[_at + 2] is { Kind: TokenKind.Symbol, Text: "(" }));

    private void Compare()
    {
        Copy(2);
        if (Current is { Kind: TokenKind.Symbol, Text: "(" })
            while (Current is not ({ Kind: TokenKind.End } or { Kind: TokenKind.Symbol, Text: ")" })) Copy(1);
        Copy(1);
    }

    private void CompareWithValue()
    {
        var field = Current.Text;
        Copy(1);
        _at++;
        if (Current.Kind is TokenKind.Symbol or TokenKind.End) Add("=="); // The parser says what is missing.
        else if (field is "message" or "event.original") Add($"like {PatternWithin(Current.Text)}", 1); // Nobody types the whole of it.
        else if (Current.Kind == TokenKind.Word && Current.Text.AsSpan().ContainsAny('*', '?')) Add($"like {Pattern(Current.Text)}", 1);
        else Add($"== {Token.Quote(Current.Text)}", 1);
    }

    private static string InLine(string text)
    {
        if (!IsAddress(text)) return $"event.original like {PatternWithin(text)}";
        var places = $"source.ip == {text} or destination.ip == {text}";
        if (text.Contains('/', StringComparison.Ordinal)) return $"({places})";
        if (text.Contains(':', StringComparison.Ordinal)) return $"({places} or event.original like {PatternWithin(text)})";
        // 10.0.0.1 is no part of 10.0.0.10. The index of an archive helps with "contains", and not with "matches".
        var whole = Token.Quote($@"\b{text.Replace(".", @"\.", StringComparison.Ordinal)}\b");
        return $"({places} or event.original contains {text} and event.original matches {whole})";
    }

    private static bool IsAddress(string text) =>
        text.All(c => char.IsAsciiHexDigit(c) || c is '.' or ':' or '/') && IsCondition($"source.ip == {text}", out _);

    private static string PatternWithin(string text) => Pattern($"*{text.Trim('*')}*");

    private static string Pattern(string text) => Token.Quote(text.Replace("\\", "\\\\", StringComparison.Ordinal));

    private static string? JoiningWord(Token token) => token.Kind == TokenKind.Quoted ? null : token.Text switch
    {
        "(" or ")" => token.Text,
        "and" or "AND" or "&&" => "and",
        "or" or "OR" or "||" => "or",
        "not" or "NOT" => "not",
        _ => null,
    };

    private static bool IsCondition(string text, [NotNullWhen(false)] out PredicateError? error) =>
        PredicateParser.TryParse(text, out _, out error, maker: FieldTests.SearchMaker);

    private static bool IsField(Token token) => token.Kind == TokenKind.Word && ConditionField.TryParseInSearch(token.Text, out _);

    private void Copy(int count)
    {
        for (; count > 0 && Current.Kind != TokenKind.End; count--) Add(Current.InCondition, 1);
    }

    /// <summary>Adds a part of the condition, which stands for so many typed tokens.</summary>
    private void Add(string text, int tokens = 0)
    {
        if (_condition.Length > 0) _condition.Append(' ');
        _columns.Add((_condition.Length + 1, Current.Column));
        _condition.Append(text);
        _at += tokens;
    }

    private int TypedColumn(int written) =>
        written > _condition.Length ? _typed[^1].Column : _columns.Last(one => one.Written <= written).Typed;
}

using System.Text;
using Massif.Events;

namespace Massif.Query;

/// <summary>Makes the test for one term of a search.</summary>
internal static class SearchTerms
{
    /// <summary>The field with the bytes as received.</summary>
    public const string Line = "event.original";

    private const string AllValues = ConditionField.AllValuesName;

    /// <summary>Returns whether a value matches any part of the field, rather than the whole.</summary>
    public static bool IsFullText(string field) => field is "message" or Line or AllValues;

    /// <summary>Returns the test for a term without a field.</summary>
    public static TestNode Anywhere(SearchValue value, Dialect dialect)
    {
        var token = value.Token;
        if (value is { HasWildcard: true, Pattern: "*" }) return TestNode.Of(token.Column, "massif.channel", TestNode.Existence);
        var isQuotedNetwork = token.Kind == TokenKind.Quoted && token.Text.Contains('/', StringComparison.Ordinal);
        var isText = !IsAddress(token.Text) || (isQuotedNetwork && dialect >= Dialect.Decoded);
        return isText ? Equal(AllValues, value) : TestNode.Of(token.Column, AllValues, "has", token.AsWritten);
    }

    /// <summary>Returns the test for <c>FIELD:VALUE</c>.</summary>
    public static TestNode Equal(string field, SearchValue value, FieldShape? shape = null)
    {
        var column = value.Token.Column;
        if (value is { HasWildcard: true, Pattern: "*" }) return TestNode.Of(column, field, TestNode.Existence);
        if (IsFullText(field)) return TestNode.Of(column, field, "like", Token.OfValue(Contained(value.Pattern)));
        if (value.HasWildcard) return TestNode.Of(column, field, "like", Token.OfValue(value.Pattern));
        return TestNode.Of(column, field, shape?.Kind == FieldKind.Set ? "has" : "==", Literal(shape, value.Token));
    }

    /// <summary>Returns a value as a field is compared with it. Enums ignore case, and levels have their usual other names.</summary>
    public static Token Literal(FieldShape? field, Token value)
    {
        if (field is not { Kind: FieldKind.Word } || value.Text.Length == 0 || !Ascii.IsValid(value.Text))
            return field is { IsLabel: true } ? value.ForLabel : value.AsWritten;
        var lower = value.Text.ToLowerInvariant();
        var word = field.Words.Contains(lower) ? lower : LevelNames.MainNameOf(lower);
        return field.Words.Contains(word) ? new(TokenKind.Word, word, value.Column) : value.AsWritten;
    }

    /// <summary>Returns the test for <c>FIELD:/EXPRESSION/</c>. As in Lucene, it must match the whole of a keyword.</summary>
    public static TestNode Matches(int column, string field, string expression, bool ignoresCase)
    {
        var whole = IsFullText(field) ? $"(?i){expression}" : $"{(ignoresCase ? "(?i)" : "")}^(?:{expression})$";
        return TestNode.Of(column, field, "matches", Token.OfValue(whole));
    }

    private static string Contained(string pattern) =>
        (pattern.StartsWith('*') ? "" : "*") + pattern + (pattern is [.., not '\\', '*'] ? "" : "*");

    private static bool IsAddress(string text) =>
        text.All(c => char.IsAsciiHexDigit(c) || c is '.' or ':' or '/') && TokenValues.TryNetwork(text, out _);
}

using System.Globalization;
using Massif.Events;

namespace Massif.Cep;

/// <summary>Writes the condition for one term of a search.</summary>
internal static class TypedTerms
{
    /// <summary>The field in which terms without a field are searched.</summary>
    public const string Line = "event.original";

    /// <summary>A condition that every event meets.</summary>
    public const string Everything = "exists massif.channel";

    private const int MaxCodes = 200;

    /// <summary>Returns whether a value matches any part of the field, rather than the whole.</summary>
    public static bool IsFullText(string field) => field is "message" or Line;

    /// <summary>Returns the condition for a term without a field.</summary>
    public static string InLine(TypedValue value)
    {
        var text = value.Token.Text;
        if (value is { HasWildcard: true, Pattern: "*" }) return Everything;
        if (!IsAddress(text)) return Equal(Line, value);
        var places = $"source.ip == {text} or destination.ip == {text}";
        if (text.Contains('/', StringComparison.Ordinal)) return $"({places})";
        if (text.Contains(':', StringComparison.Ordinal)) return $"({places} or {Equal(Line, value)})";
        // 10.0.0.1 must not match 10.0.0.10. The archive's index speeds up "contains", but not "matches".
        var whole = Token.Quote($@"\b{text.Replace(".", @"\.", StringComparison.Ordinal)}\b");
        return $"({places} or {Line} contains {text} and {Line} matches {whole})";
    }

    /// <summary>Returns the condition for <c>FIELD:VALUE</c>.</summary>
    public static string Equal(string field, TypedValue value)
    {
        if (value is { HasWildcard: true, Pattern: "*" }) return $"exists {field}";
        if (IsFullText(field)) return $"{field} like {Token.Quote(Anywhere(value.Pattern))}";
        if (value.HasWildcard) return $"{field} like {Token.Quote(value.Pattern)}";
        return $"{field} {(field == "tags" ? "has" : "==")} {Token.Quote(value.Token.Text)}";
    }

    /// <summary>Returns the condition for <c>FIELD:/EXPRESSION/</c>. As in Lucene, it must match the whole of a keyword.</summary>
    public static string Matches(string field, string expression, bool ignoresCase) =>
        $"{field} matches {Token.Quote(IsFullText(field) ? $"(?i){expression}" : $"{(ignoresCase ? "(?i)" : "")}^(?:{expression})$")}";

    /// <summary>Returns the condition for <c>FIELD:[LOW TO HIGH]</c>, where <c>*</c> is an open end.</summary>
    /// <exception cref="PredicateException">The range is empty or does not suit the field.</exception>
    public static string Range(ConditionField field, Token low, Token high, bool includesLow, bool includesHigh)
    {
        var (name, hasLow, hasHigh) = (field.Name, low.Text != "*", high.Text != "*");
        if (!hasLow && !hasHigh) return $"exists {name}";
        if (field.Kind == FieldKind.Address) return $"{name} in ({string.Join(", ", Networks(low, high, includesLow, includesHigh))})";
        var isNumber = field.Kind == FieldKind.Number || field.IsLabel;
        if (!isNumber && !(low.Text + high.Text).All(char.IsAsciiDigit)) throw NotOrdered();
        var first = hasLow ? TokenValues.Number(low) + (includesLow ? 0 : 1) : long.MinValue;
        var last = hasHigh ? TokenValues.Number(high) - (includesHigh ? 0 : 1) : long.MaxValue;
        if (first > last) throw Empty(low);
        var (above, below) = ($"{name} >= {Format(first)}", $"{name} <= {Format(last)}");
        if (isNumber) return hasLow && hasHigh ? $"({above} and {below})" : hasLow ? above : below;

        // Windows event IDs and user IDs are text.
        if (last - first >= MaxCodes) throw NotOrdered();
        return $"{name} in ({string.Join(", ", Enumerable.Range(0, (int)(last - first) + 1).Select(i => Format(first + i)))})";

        static string Format(long number) => number.ToString(CultureInfo.InvariantCulture);

        PredicateException NotOrdered() =>
            new(low, $"'{name}' is text, so a range can only list up to {MaxCodes} numbers. Write {name}:(A OR B), or use a wildcard");
    }

    private static string Anywhere(string pattern) =>
        (pattern.StartsWith('*') ? "" : "*") + pattern + (pattern is [.., not '\\', '*'] ? "" : "*");

    private static IEnumerable<string> Networks(Token low, Token high, bool includesLow, bool includesHigh)
    {
        if (!IpAddress.TryParse(low.Text, out var from) || !IpAddress.TryParse(high.Text, out var to) || !from.IsIPv4 || !to.IsIPv4)
            throw new PredicateException(
                low, "an address range needs two IPv4 addresses. Otherwise write a network, such as 2001:db8::/32");
        var (first, last) = ((long)(from.Value & uint.MaxValue), (long)(to.Value & uint.MaxValue));
        (first, last) = (includesLow ? first : first + 1, includesHigh ? last : last - 1);
        if (first > last) throw Empty(low);
        while (first <= last)
        {
            var hostBits = (int)Math.Min(long.TrailingZeroCount(first), long.Log2(last - first + 1));
            yield return string.Create(CultureInfo.InvariantCulture, $"{IpAddress.FromIPv4((uint)first)}/{32 - hostBits}");
            first += 1L << hostBits;
        }
    }

    private static PredicateException Empty(Token low) =>
        new(low, "the range is empty. The lower bound comes first, and braces exclude their bound");

    private static bool IsAddress(string text) =>
        text.All(c => char.IsAsciiHexDigit(c) || c is '.' or ':' or '/') && PredicateParser.TryParse($"source.ip == {text}", out _, out _);
}

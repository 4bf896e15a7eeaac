using System.Globalization;
using System.Numerics;
using System.Text;
using Massif.Events;

namespace Massif.Cep;

/// <summary>Writes the condition for one term of a search.</summary>
internal static class SearchTerms
{
    /// <summary>The field in which terms without a field are searched.</summary>
    public const string Line = "event.original";

    /// <summary>A condition that every event meets.</summary>
    public const string Everything = "exists massif.channel";

    private const int MaxCodes = 200;

    /// <summary>Returns whether a value matches any part of the field, rather than the whole.</summary>
    public static bool IsFullText(string field) => field is "message" or Line;

    /// <summary>Returns the condition for a term without a field.</summary>
    public static string InLine(SearchValue value)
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
    public static string Equal(string field, SearchValue value, FieldShape? shape = null)
    {
        if (value is { HasWildcard: true, Pattern: "*" }) return $"exists {field}";
        if (IsFullText(field)) return $"{field} like {Token.Quote(Anywhere(value.Pattern))}";
        if (value.HasWildcard) return $"{field} like {Token.Quote(value.Pattern)}";
        return $"{field} {(shape?.Kind == FieldKind.Set ? "has" : "==")} {Literal(shape, value.Token)}";
    }

    /// <summary>Writes a value that a field is compared with. Enums ignore case, and levels have their usual other names.</summary>
    public static string Literal(FieldShape? field, Token value)
    {
        if (field is not { Kind: FieldKind.Word } || value.Text.Length == 0 || !Ascii.IsValid(value.Text))
            return field is { IsLabel: true } ? value.ForLabel : value.InCondition;
        var word = value.Text.ToLowerInvariant() switch
        {
            var same when field.Words.Contains(same) => same,
            "emerg" or "panic" => "emergency",
            "crit" or "fatal" => "critical",
            "err" or "severe" => "error",
            "warn" => "warning",
            "info" or "information" => "informational",
            "trace" or "verbose" => "debug",
            var other => other,
        };
        return field.Words.Contains(word) ? word : value.InCondition;
    }

    /// <summary>Returns the condition for <c>FIELD:/EXPRESSION/</c>. As in Lucene, it must match the whole of a keyword.</summary>
    public static string Matches(string field, string expression, bool ignoresCase) =>
        $"{field} matches {Token.Quote(IsFullText(field) ? $"(?i){expression}" : $"{(ignoresCase ? "(?i)" : "")}^(?:{expression})$")}";

    /// <summary>Returns the condition for <c>FIELD:[LOW TO HIGH]</c>, where <c>*</c> is an open end.</summary>
    /// <exception cref="PredicateException">The range is empty or does not suit the field.</exception>
    public static string Range(string name, FieldShape field, Token low, Token high, bool includesLow, bool includesHigh)
    {
        var (hasLow, hasHigh) = (low.Text != "*", high.Text != "*");
        if (!hasLow && !hasHigh) return $"exists {name}";
        if (field.Kind == FieldKind.Address || (field.IsLabel && IpAddress.TryParse((hasLow ? low : high).Text, out _)))
            return $"{name} in ({string.Join(", ", Networks(low, high, includesLow, includesHigh))})";
        var isNumber = field.Kind == FieldKind.Number || field.IsLabel;
        if (field.IsLabel || (isNumber && (low.Text + high.Text).AsSpan().ContainsAny(".eE")))
        {
            var (from, to) = (hasLow ? TokenValues.Exact(low) : default, hasHigh ? TokenValues.Exact(high) : default);
            if (hasLow && hasHigh && from.CompareTo(to) >= (includesLow && includesHigh ? 1 : 0)) throw Empty(low);
            return Between($"{(includesLow ? ">=" : ">")} {Bound(low)}", $"{(includesHigh ? "<=" : "<")} {Bound(high)}");
        }

        if (!isNumber && !(low.Text + high.Text).All(char.IsAsciiDigit)) throw NotOrdered();
        var first = hasLow ? TokenValues.Number(low) + (includesLow ? 0 : 1) : long.MinValue;
        var last = hasHigh ? TokenValues.Number(high) - (includesHigh ? 0 : 1) : long.MaxValue;
        if (first > last) throw Empty(low);
        if (isNumber) return Between($">= {Format(first)}", $"<= {Format(last)}");

        // Windows event IDs and user IDs are text.
        if (last - first >= MaxCodes) throw NotOrdered();
        return $"{name} in ({string.Join(", ", Enumerable.Range(0, (int)(last - first) + 1).Select(i => Format(first + i)))})";

        string Bound(Token bound) => hasLow && hasHigh ? Token.InQuotes(bound.Text) : bound.InCondition; // See ComparesTo.IsBound.

        string Between(string above, string below) =>
            hasLow && hasHigh ? $"({name} {above} and {name} {below})" : $"{name} {(hasLow ? above : below)}";

        static string Format(long number) => number.ToString(CultureInfo.InvariantCulture);

        PredicateException NotOrdered() =>
            new(low, $"'{name}' is text, so a range can only list up to {MaxCodes} numbers. Write {name}:(A OR B), or use a wildcard");
    }

    private static string Anywhere(string pattern) =>
        (pattern.StartsWith('*') ? "" : "*") + pattern + (pattern is [.., not '\\', '*'] ? "" : "*");

    private static IEnumerable<string> Networks(Token low, Token high, bool includesLow, bool includesHigh)
    {
        if (!IpAddress.TryParse(low.Text, out var from) || !IpAddress.TryParse(high.Text, out var to) || from.IsIPv4 != to.IsIPv4)
            throw new PredicateException(low, "an address range needs two IPv4 addresses or two IPv6 addresses");
        var (first, last) = ((BigInteger)from.Value + (includesLow ? 0 : 1), (BigInteger)to.Value - (includesHigh ? 0 : 1));
        if (first > last) throw Empty(low);
        while (first <= last)
        {
            var start = new IpAddress((UInt128)first);
            var hostBits = Math.Min((int)UInt128.TrailingZeroCount(start.Value), (int)BigInteger.Log2(last - first + 1));
            yield return string.Create(CultureInfo.InvariantCulture, $"{start}/{(start.IsIPv4 ? 32 : 128) - hostBits}");
            first += BigInteger.One << hostBits;
        }
    }

    private static PredicateException Empty(Token low) =>
        new(low, "the range is empty. The lower bound comes first, and braces exclude their bound");

    private static bool IsAddress(string text) =>
        text.All(c => char.IsAsciiHexDigit(c) || c is '.' or ':' or '/') && PredicateParser.TryParse($"source.ip == {text}", out _, out _);
}

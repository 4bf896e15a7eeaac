using System.Globalization;
using System.Numerics;
using Massif.Events;

namespace Massif.Query;

/// <summary>The bounds of <c>FIELD:[LOW TO HIGH]</c>, where <c>*</c> is an open end.</summary>
internal sealed record SearchRange(Token Low, Token High, bool IncludesLow, bool IncludesHigh)
{
    private const int MaxCodes = 200; // Each becomes a value of a list.

    private bool HasLow => Low.Text != "*";

    private bool HasHigh => High.Text != "*";

    private IEnumerable<Token> Bounds => new[] { Low, High }.Where(bound => bound.Text != "*");

    /// <summary>Returns the test of a field.</summary>
    /// <exception cref="PredicateException">The range is empty or does not suit the field.</exception>
    public Node TestOf(int column, string name, FieldShape field, Dialect dialect)
    {
        if (!HasLow && !HasHigh) return TestNode.Of(column, name, TestNode.Existence);
        if (field.Kind == FieldKind.Address || (field.IsLabel && IpAddress.TryParse(Bounds.First().Text, out _)))
            return TestNode.Of(column, name, "in", Networks().Select(Token.OfValue));

        var isNumber = field.Kind == FieldKind.Number || field.IsLabel;
        var hasOnlyNumbers = Bounds.All(bound => ExactNumber.Parse(bound.Text, out _) != NumberForm.None);
        if (dialect >= Dialect.Decoded && field.Kind != FieldKind.Number && (!hasOnlyNumbers || field.Kind == FieldKind.Time))
            return IsReversed(name) ? throw Empty() : BetweenBounds(column, name, field);
        if (field.IsLabel || (isNumber && (Low.Text + High.Text).AsSpan().ContainsAny(".eE")))
        {
            var (from, to) = (HasLow ? TokenValues.Exact(Low) : default, HasHigh ? TokenValues.Exact(High) : default);
            if (HasLow && HasHigh && from.CompareTo(to) >= (IncludesLow && IncludesHigh ? 1 : 0)) throw Empty();
            return BetweenBounds(column, name, null);
        }

        if (!isNumber && !(Low.Text + High.Text).All(char.IsAsciiDigit)) return OfText(column, name, dialect);
        var first = HasLow ? TokenValues.Number(Low) + (IncludesLow ? 0 : 1) : long.MinValue;
        var last = HasHigh ? TokenValues.Number(High) - (IncludesHigh ? 0 : 1) : long.MaxValue;
        if (first > last) throw Empty();
        if (isNumber) return Between(TestNode.Of(column, name, ">=", ValueOf(first)), TestNode.Of(column, name, "<=", ValueOf(last)));

        // Windows event IDs and user IDs are text.
        if (last - first >= MaxCodes) return OfText(column, name, dialect);
        return TestNode.Of(column, name, "in", Enumerable.Range(0, (int)(last - first) + 1).Select(i => ValueOf(first + i)));
    }

    private static Token ValueOf(long number) => Token.OfValue(number.ToString(CultureInfo.InvariantCulture));

    private bool IsReversed(string name)
    {
        var holdsLevels = FieldAliases.HoldsLevels(name);
        var order = OrderedValue.Of(Low.Text, holdsLevels).CompareWith(OrderedValue.Of(High.Text, holdsLevels));
        return order >= (IncludesLow && IncludesHigh ? 1 : 0);
    }

    private Node OfText(int column, string name, Dialect dialect) => dialect >= Dialect.Decoded
        ? BetweenBounds(column, name, null)
        : throw new PredicateException(
            Low, $"'{name}' is text, so a range can only list up to {MaxCodes} numbers. Write {name}:(A OR B), or use a wildcard");

    private Node BetweenBounds(int column, string name, FieldShape? field)
    {
        return Between(
            TestNode.Of(column, name, IncludesLow ? ">=" : ">", Bound(Low)),
            TestNode.Of(column, name, IncludesHigh ? "<=" : "<", Bound(High)));

        // Two quoted bounds apply to the same item of an array.
        Token Bound(Token bound) =>
            SearchTerms.Literal(field, bound) is var literal && HasLow && HasHigh ? literal with { Kind = TokenKind.Quoted } : literal;
    }

    private Node Between(TestNode above, TestNode below) => HasLow && HasHigh ? Node.AllOf(above, below) : HasLow ? above : below;

    private IEnumerable<string> Networks()
    {
        if (!IpAddress.TryParse(Low.Text, out var from) || !IpAddress.TryParse(High.Text, out var to) || from.IsIPv4 != to.IsIPv4)
            throw new PredicateException(Low, "an address range needs two IPv4 addresses or two IPv6 addresses");
        var (first, last) = ((BigInteger)from.Value + (IncludesLow ? 0 : 1), (BigInteger)to.Value - (IncludesHigh ? 0 : 1));
        if (first > last) throw Empty();
        while (first <= last)
        {
            var start = new IpAddress((UInt128)first);
            var hostBits = Math.Min((int)UInt128.TrailingZeroCount(start.Value), (int)BigInteger.Log2(last - first + 1));
            yield return string.Create(CultureInfo.InvariantCulture, $"{start}/{(start.IsIPv4 ? 32 : 128) - hostBits}");
            first += BigInteger.One << hostBits;
        }
    }

    private PredicateException Empty() => new(Low, "the range is empty. The lower bound comes first, and braces exclude their bound");
}

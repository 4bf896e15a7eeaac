using System.Buffers.Text;
using System.Collections.Immutable;
using System.Text;
using Massif.Events;
using Massif.Events.Shaped;
using Massif.Events.Terms;

namespace Massif.Query;

/// <summary>The text passes a test, or it is an array with an item that does.</summary>
internal sealed class AnyItem(TextTest test) : TextTest
{
    /// <summary>The steps for checking an array and taking it apart.</summary>
    public const int ParseStepsPerByte = 4;

    public override ImmutableArray<byte[]> Needles => test.Needles;

    public override TermQuery Terms => TermQuery.Any([TermQuery.EscapedArray, test.Terms]);

    public override IReadOnlyList<byte[]>? Texts => test.Texts;

    public override ColumnFilter AddLabelShortcutsTo(ColumnFilter filter) => test.AddLabelShortcutsTo(filter);

    /// <summary>Returns whether a label can pass a test without containing its needles, because of escapes or an exponent.</summary>
    public static bool HidesNeedles(ReadOnlySpan<byte> text)
    {
        if (text is not [(byte)'[', ..]) return HasExponent(text);
        if (!LabelItems.TryOpen(text, out var items)) return false;
        if (text.Contains((byte)'\\')) return true;
        while (items.MoveNext())
            if (HasExponent(items.Current)) return true;
        return false;
    }

    public override bool Holds(ReadOnlySpan<byte> text)
    {
        if (test.Holds(text)) return true;
        if (text is not [(byte)'[', ..] || !LabelItems.TryOpen(text, out var items)) return false;
        while (items.MoveNext())
            if (test.Holds(items.Current)) return true;
        return false;
    }

    public override bool Holds(ReadOnlySpan<byte> text, Fuel fuel)
    {
        if (test.Holds(text, fuel)) return true;
        if (text is not [(byte)'[', ..] || !fuel.TrySpend((long)ParseStepsPerByte * text.Length)) return false;
        if (!LabelItems.TryOpen(text, out var items)) return false;
        while (!fuel.IsExhausted && items.MoveNext())
            if (test.Holds(items.Current, fuel)) return true;
        return false;
    }

    // The whole text, then all of it again as items, of which each takes at least two bytes.
    public override long Steps(int length) => (2 * test.Steps(length)) + ((long)ParseStepsPerByte * length) + (length / 2 * test.Steps(0));

    private static bool HasExponent(ReadOnlySpan<byte> text) =>
        text is [<= (byte)'9', ..] && text.ContainsAny("eE"u8) && ExactNumber.Parse(text, out _) != NumberForm.None;
}

/// <summary>The text is a value that is less or greater than a limit. Below <see cref="Dialect.Decoded"/>, both are numbers.</summary>
internal sealed class ComparesTo : TextTest
{
    // Reading a short text as each kind of value in turn, with a few operations on large integers for each of its parts.
    private const int OtherKindsSteps = 256;

    private readonly OrderedValue _limit;
    private readonly int _side;
    private readonly bool _includesLimit;

    /// <summary>Creates the test with a number.</summary>
    /// <exception cref="PredicateException">The limit is no number.</exception>
    public ComparesTo(Token op, Token limit)
        : this(op, limit, new(OrderKind.Number, TokenValues.Exact(limit)))
    {
    }

    private ComparesTo(Token op, Token written, OrderedValue limit)
    {
        _limit = limit;
        _side = op.Text[0] == '<' ? -1 : 1;
        _includesLimit = op.Text.Length > 1;
        IsBound = written.Kind == TokenKind.Quoted;
        (Least, Most) = RangeAt(0);
    }

    /// <summary>Gets whether the limit is quoted, which is how the search syntax writes the two bounds of a range.</summary>
    public bool IsBound { get; }

    /// <summary>Gets whether only numbers pass, so that the numbers of a column decide.</summary>
    public bool PassesOnlyNumbers => _limit.Kind == OrderKind.Number;

    /// <summary>Gets the smallest integer that passes; above <see cref="Most"/> if none does.</summary>
    public long Least { get; }

    /// <summary>Gets the largest integer that passes.</summary>
    public long Most { get; }

    /// <summary>Creates the test of a field with a limit of any kind that has an order.</summary>
    /// <exception cref="PredicateException">The field's values have no order in common with the limit.</exception>
    public static ComparesTo Natural(FieldShape field, string name, Token op, Token limit)
    {
        var holdsLevels = FieldAliases.HoldsLevels(name);
        var value = OrderedValue.Of(limit.Text, holdsLevels);
        var expected = field.Kind switch
        {
            FieldKind.Number => value.LimitsNumbers ? null : "a number",
            FieldKind.Address => value.Kind == OrderKind.Address ? null : "an IP address",
            FieldKind.Word when holdsLevels => value.Kind == OrderKind.Level ? null : $"a level; they are {OrderedValue.Levels}",
            FieldKind.Text when value.Kind != OrderKind.Text => null,
            FieldKind.Text => $"a number, {(holdsLevels ? "level, " : "")}duration, size, time or address, and other text has no order",
            _ => throw new PredicateException(op, $"'{op.Text}' works only with values that have an order; those of '{name}' have none"),
        };
        if (expected is not null) throw new PredicateException(limit, $"'{limit.Text}' is not {expected}");
        return value.Kind == OrderKind.Number ? new(op, limit) : new(op, limit, value);
    }

    /// <summary>Returns the least and the greatest number with some decimal places that pass, each without its point.</summary>
    public (long Least, long Most) RangeAt(int places)
    {
        if (!_limit.LimitsNumbers) return (1, 0);
        var limit = new ExactNumber(_limit.Number.Mantissa, _limit.Number.Exponent + places);
        var (floor, ceiling) = (limit.Floor(), -(-limit).Floor());
        var least = _side < 0 ? long.MinValue : _includesLimit ? ceiling : floor + 1;
        var most = _side > 0 ? long.MaxValue : _includesLimit ? floor : ceiling - 1;
        return least > most ? (1, 0) : (long.CreateSaturating(least), long.CreateSaturating(most));
    }

    public override long Steps(int length) => base.Steps(length) + (PassesOnlyNumbers ? 0 : OtherKindsSteps);

    public override bool Holds(ReadOnlySpan<byte> text)
    {
        if (Utf8Parser.TryParse(text, out long whole, out var read) && read == text.Length) return whole >= Least && whole <= Most;
        if (Read(text).CompareWithLimit(_limit) is not { } order) return false;
        return order == 0 ? _includesLimit : Math.Sign(order) == _side;
    }

    private OrderedValue Read(ReadOnlySpan<byte> text)
    {
        if (!PassesOnlyNumbers) return OrderedValue.Of(text, mayBeLevel: _limit.Kind == OrderKind.Level);
        return ExactNumber.Parse(text, out var number) == NumberForm.None ? new(OrderKind.Text) : new(OrderKind.Number, number);
    }
}

/// <summary>The text is within two limits.</summary>
internal sealed class PassesBoth(ComparesTo first, ComparesTo second) : TextTest
{
    public override long Steps(int length) => first.Steps(length) + second.Steps(length) - base.Steps(length);

    public override bool Holds(ReadOnlySpan<byte> text) => first.Holds(text) && second.Holds(text);
}

/// <summary>The text is one of some values. An address, a network, or an unquoted number or boolean also matches by value.</summary>
internal sealed class IsValue : TextTest
{
    private readonly IsOneOf _texts;
    private readonly List<ExactNumber> _numbers = [];
    private readonly List<byte[]> _booleans = [];
    private readonly List<(IpAddress First, IpAddress Last)> _networks = [];
    private readonly IsOneOf? _ipv4;
    private readonly bool _readsPaddedNumbers;

    /// <summary>Creates the test for the field with a name.</summary>
    public IsValue(string name, List<Token> values, Dialect dialect)
    {
        _readsPaddedNumbers = dialect >= Dialect.Decoded;
        var (needles, integers, ipv4) = (new List<byte[]>(), new List<byte[]>(), new List<byte[]>());
        var isVersion = IsVersion(name);
        foreach (var value in values)
        {
            var text = Encoding.UTF8.GetBytes(value.Text);
            needles.Add(text);
            if (value.Kind == TokenKind.Quoted && !TokenValues.TryNetwork(value.Text, out _)) continue; // KQL quotes networks.
            if (!isVersion && TryReadNumber(text, out var number) && !IsIdentifier(text))
            {
                _numbers.Add(number);
                var shortest = Encoding.UTF8.GetBytes(number.ToString());
                needles[^1] = shortest.AsSpan().Contains((byte)'e') ? [] : shortest;
                if (number.Exponent >= 0 && text.AsSpan().ContainsAny(".eE"u8)) integers.Add(shortest);
            }
            else if (IsBoolean(text)) _booleans.Add(text);
            else if (!TokenValues.TryNetwork(value.Text, out var network)) continue;
            else if (!text.AsSpan().ContainsAny("/:"u8)) ipv4.Add(text);
            else _networks.Add(network);
        }

        _texts = new([.. values.Select(value => Encoding.UTF8.GetBytes(value.Text)), .. integers]);
        _ipv4 = ipv4.Count > 0 ? new([.. ipv4]) : null;
        Needles = _networks.Count > 0 ? [] : [.. needles];
    }

    public override ImmutableArray<byte[]> Needles { get; }

    // A number has other spellings, such as one with an exponent.
    public override TermQuery Terms => _numbers.Count > 0 ? TermQuery.Everything : TermQuery.Any(_texts.Texts.Select(text =>
        TokenValues.TryNetwork(Encoding.UTF8.GetString(text), out var network)
            ? TermQuery.OfAddress(network.First, network.Last)
            : TermQuery.Containing(text)));

    public override IReadOnlyList<byte[]>? Texts =>
        _numbers.Count + _booleans.Count + _networks.Count == 0 && _ipv4 is null ? _texts.Texts : null;

    public override long Steps(int length) => base.Steps(length) + (2 * _texts.Steps(length));

    // Needles do not help, because a number has other spellings.
    public override ColumnFilter AddLabelShortcutsTo(ColumnFilter filter)
    {
        if (Texts is { } texts) return filter.EqualTo(texts);
        var (numbers, networks) = (new List<Func<int, long?>>(), new List<(IpAddress, IpAddress)>());
        foreach (var text in _texts.Texts)
        {
            if (ExactNumber.Parse(text, out var number) == NumberForm.Exact) numbers.Add(places => DigitsOf(number, places));
            else if (TokenValues.TryNetwork(Encoding.UTF8.GetString(text), out var network)) networks.Add(network);
        }

        return filter.Among(numbers, networks);

        static long? DigitsOf(ExactNumber number, int places) => number.Exponent + places < 0
            ? null
            : long.CreateSaturating(new ExactNumber(number.Mantissa, number.Exponent + places).Floor());
    }

    /// <summary>Returns whether a field holds versions, where 1.1 is not 1.10.</summary>
    public static bool IsVersion(string name) =>
        name.Replace("conversion", "", StringComparison.OrdinalIgnoreCase).Contains("version", StringComparison.OrdinalIgnoreCase);

    /// <summary>Returns whether quotes around a value can change what it matches.</summary>
    public static bool HasType(string value) =>
        ExactNumber.Parse(value, out _) != NumberForm.None || IsBoolean(Encoding.UTF8.GetBytes(value))
        || TokenValues.TryNetwork(value, out _);

    /// <summary>Returns the shortest form of the number that an unquoted value stands for; null if it is only text.</summary>
    public static string? NumberOfLiteral(string value) =>
        Encoding.UTF8.GetBytes(value) is var text && TryReadNumber(text, out var number) && !IsIdentifier(text) ? number.ToString() : null;

    /// <summary>Returns the same for the text of a label.</summary>
    public static string? NumberOfValue(string text) =>
        text is [<= '9', ..] && TryReadNumber(WithoutPadding(Encoding.UTF8.GetBytes(text)), out var number) ? number.ToString() : null;

    public override bool Holds(ReadOnlySpan<byte> text)
    {
        if (_texts.Holds(text) || (_ipv4 is not null && text.StartsWith("::ffff:"u8) && _ipv4.Holds(text[7..]))) return true;
        // Integers of a usual length were compared as text.
        var digits = _readsPaddedNumbers && _numbers.Count > 0 ? WithoutPadding(text) : text;
        var needsParsing = digits.Length < text.Length || text.Length > 30 || text.ContainsAny(".eE"u8);
        if (_numbers.Count > 0 && needsParsing && TryReadNumber(digits, out var number))
        {
            foreach (var one in _numbers)
                if (one.Exponent == number.Exponent && one.Mantissa == number.Mantissa) return true;
        }

        foreach (var one in _booleans)
            if (Ascii.EqualsIgnoreCase(text, one)) return true;
        if (_networks.Count == 0 || !IpAddress.TryParse(text, out var address)) return false;
        foreach (var (first, last) in _networks)
            if (address.Value >= first.Value && address.Value <= last.Value) return true;
        return false;
    }

    // 08 is 8, but 08e1 may be hexadecimal.
    private static ReadOnlySpan<byte> WithoutPadding(ReadOnlySpan<byte> text)
    {
        if (text is not [(byte)'0', ..] || text.ContainsAny("eE"u8)) return text;
        while (text is [(byte)'0', >= (byte)'0' and <= (byte)'9', ..]) text = text[1..];
        return text;
    }

    private static bool IsBoolean(ReadOnlySpan<byte> text) =>
        Ascii.EqualsIgnoreCase(text, "true"u8) || Ascii.EqualsIgnoreCase(text, "false"u8);

    // As programs write numbers, which excludes 007, +49 and 0e12.
    private static bool TryReadNumber(ReadOnlySpan<byte> text, out ExactNumber number)
    {
        number = default;
        return text.TrimStart((byte)'-') is [(byte)'0'] or [(byte)'0', (byte)'.', _, ..] or [>= (byte)'1' and <= (byte)'9', ..]
            && ExactNumber.Parse(text, out number) == NumberForm.Exact;
    }

    // 1e5 can be hexadecimal.
    private static bool IsIdentifier(ReadOnlySpan<byte> text) => text.ContainsAny("eE"u8) && !text.ContainsAny(".-"u8);
}

/// <summary>Compares a label with a limit, without formatting the integers that are stored in binary.</summary>
internal sealed class LabelCompares(ConditionField field, ComparesTo limit) : Condition
{
    private readonly byte[] _label = Encoding.UTF8.GetBytes(field.Label);
    private readonly AnyItem _test = new(limit);

    public ConditionField Field => @field;

    public ComparesTo Limit { get; } = limit;

    public override bool ReadsTexts => true;

    public override T Translate<T>(IFilterTranslator<T> translator) => translator.Other();

    public override Condition OfHeader() => HeaderTests.Exists(EventField.Attributes);

    public override ColumnFilter OnColumns()
    {
        var filter = ColumnFilter.Of(new([], [_label]), Holds);
        return Limit.PassesOnlyNumbers ? filter.InRange(Limit.RangeAt).InRanges((Limit.Least, Limit.Most)) : filter;
    }

    public override bool Holds(in EventView view)
    {
        var labels = view.Attributes;
        return labels.Find(_label)
            && (labels.IsNumber ? labels.Number >= Limit.Least && labels.Number <= Limit.Most : _test.Holds(labels.Value));
    }

    public override bool Holds(in EventView view, Fuel fuel)
    {
        var labels = view.Attributes;
        return fuel.TrySpend(LookupSteps(fuel.EventBytes)) && labels.Find(_label)
            && (labels.IsNumber ? labels.Number >= Limit.Least && labels.Number <= Limit.Most : _test.Holds(labels.Value, fuel));
    }

    public override long Steps(int eventBytes) => LookupSteps(eventBytes) + _test.Steps(eventBytes);
}

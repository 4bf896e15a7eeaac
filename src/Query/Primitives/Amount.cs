using System.Buffers.Text;
using System.Runtime.CompilerServices;

namespace Massif.Query;

/// <summary>What a rule measures: a decimal number whose sums are exact and allocate nothing.</summary>
/// <remarks>
/// The amount of one event is packed into a long: 58 bits of digits, and above them the number of decimal places. An integer is packed as
/// itself, so the windows of feature levels 1 and 2 need no conversion. A negative amount is packed as its negated size.
/// </remarks>
/// <param name="Whole">The largest integer that is not greater.</param>
/// <param name="Fraction">The first 18 decimal places of the rest, which is never negative.</param>
internal readonly record struct Amount(long Whole, long Fraction = 0)
{
    /// <summary>The largest amount of one event, positive or negative.</summary>
    public const long Max = 1L << 48;

    /// <summary>The number of decimal places.</summary>
    public const int Places = 18;

    private const long One = 1_000_000_000_000_000_000, DigitsMax = (1L << DigitBits) - 1;
    private const int DigitBits = 58;

    private static readonly long[] Powers =
        [.. Enumerable.Range(0, Places + 1).Select(power => (long)System.Numerics.BigInteger.Pow(10, power))];

    /// <summary>Gets the count of an alarm with this amount: the integer part, or 1 for a mere fraction.</summary>
    public long Count => Whole == 0 && Fraction > 0 ? 1 : Whole;

    /// <summary>Gets the amount in units of the last decimal place.</summary>
    public Int128 Units => ((Int128)Whole * One) + Fraction;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Amount operator +(Amount left, Amount right) => left.Fraction + right.Fraction < One
        ? new(left.Whole + right.Whole, left.Fraction + right.Fraction)
        : new(left.Whole + right.Whole + 1, left.Fraction + right.Fraction - One);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Amount operator -(Amount left, Amount right) => left.Fraction >= right.Fraction
        ? new(left.Whole - right.Whole, left.Fraction - right.Fraction)
        : new(left.Whole - right.Whole - 1, left.Fraction - right.Fraction + One);

    public static Amount Of(decimal number) =>
        new(long.CreateSaturating(decimal.Floor(number)), (long)((number - decimal.Floor(number)) * One));

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Amount Unpack(long packed) => packed is >= -DigitsMax and <= DigitsMax ? new(packed) : UnpackDecimal(packed);

    /// <summary>Returns the smallest amount of one event.</summary>
    public static long MinAt(Dialect dialect) => dialect >= Dialect.Decoded ? -Max : 0;

    /// <summary>Packs the number in a text, limited to the range of a dialect; false if it is no number.</summary>
    public static bool TryPack(ReadOnlySpan<byte> text, Dialect dialect, out long packed, out bool isInRange)
    {
        if (Utf8Parser.TryParse(text, out long integer, out var read) && read == text.Length)
        {
            packed = Math.Clamp(integer, MinAt(dialect), Max);
            isInRange = packed == integer;
            return true;
        }

        (packed, isInRange) = (0, false);
        if (ExactNumber.Parse(text, out var number) == NumberForm.None) return false;
        if (number.Sign < 0 && MinAt(dialect) == 0) return true;
        var rounded = (number.Sign < 0 ? -number : number).Round(Places);
        var units = Int128.CreateSaturating(new ExactNumber(rounded.Mantissa, rounded.Exponent + Places).Floor());
        var size = new Amount(long.CreateSaturating(units / One), (long)(units % One));
        packed = (number.Sign < 0 ? size.Negated() : size).Pack();
        isInRange = units <= new Amount(Max).Units && rounded.Sign == Math.Abs(number.Sign);
        return true;
    }

    public bool Reaches(Amount threshold) => Whole > threshold.Whole || (Whole == threshold.Whole && Fraction >= threshold.Fraction);

    /// <summary>Keeps at least 17 significant digits. Further ones round up, so that no sum is too small.</summary>
    public long Pack() => Whole < 0 ? -Negated().PackSize(roundsUp: false) : PackSize(roundsUp: true);

    private Amount Negated() => default(Amount) - this;

    private long PackSize(bool roundsUp)
    {
        if (Fraction == 0 || Whole >= Max) return Math.Min(Whole, Max);
        var (fraction, places) = (Fraction, Places);
        while (places > 0 && (fraction % 10 == 0 || ((Int128)Whole * Powers[places]) + fraction > DigitsMax))
            (fraction, places) = ((fraction + (roundsUp ? 9 : 0)) / 10, places - 1);
        return ((long)places << DigitBits) | ((Whole * Powers[places]) + fraction);
    }

    private static Amount UnpackDecimal(long packed)
    {
        if (packed < 0) return UnpackDecimal(-Math.Max(packed, -long.MaxValue)).Negated();
        var places = (int)Math.Min(packed >> DigitBits, Places);
        var (whole, rest) = Math.DivRem(packed & DigitsMax, Powers[places]);
        return new(whole, rest * Powers[Places - places]);
    }
}

using System.Buffers.Text;
using System.Runtime.CompilerServices;

namespace Massif.Cep;

/// <summary>What a rule measures: a decimal number that is not negative, whose sums are exact and allocate nothing.</summary>
/// <remarks>
/// The amount of one event is packed into a long: 58 bits of digits, and above them the number of decimal places. An integer is packed as
/// itself, so the windows of feature levels 1 and 2 need no conversion.
/// </remarks>
/// <param name="Whole">The integer part.</param>
/// <param name="Fraction">The first 18 decimal places.</param>
internal readonly record struct Amount(long Whole, long Fraction = 0)
{
    /// <summary>The largest amount of one event.</summary>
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

    public static Amount Of(decimal number) => new(long.CreateSaturating(number), (long)(number % 1 * One));

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Amount Unpack(long packed) => packed <= DigitsMax ? new(packed) : UnpackDecimal(packed);

    /// <summary>Packs the number in a text, limited to the range; false if it is no number.</summary>
    public static bool TryPack(ReadOnlySpan<byte> text, out long packed, out bool isInRange)
    {
        if (Utf8Parser.TryParse(text, out long integer, out var read) && read == text.Length)
        {
            (packed, isInRange) = (Math.Clamp(integer, 0, Max), integer is >= 0 and <= Max);
            return true;
        }

        (packed, isInRange) = (0, false);
        if (ExactNumber.Parse(text, out var number) == NumberForm.None) return false;
        if (number.Sign < 0) return true;
        var rounded = number.Round(Places);
        var units = Int128.CreateSaturating(new ExactNumber(rounded.Mantissa, rounded.Exponent + Places).Floor());
        packed = new Amount(long.CreateSaturating(units / One), (long)(units % One)).Pack();
        isInRange = units <= new Amount(Max).Units && rounded.Sign == number.Sign;
        return true;
    }

    public bool Reaches(Amount threshold) => Whole > threshold.Whole || (Whole == threshold.Whole && Fraction >= threshold.Fraction);

    /// <summary>Keeps at least 17 significant digits. Further ones round up, so that no sum is too small.</summary>
    public long Pack()
    {
        if (Fraction == 0 || Whole >= Max) return Math.Min(Whole, Max);
        var (fraction, places) = (Fraction, Places);
        while (places > 0 && (fraction % 10 == 0 || ((Int128)Whole * Powers[places]) + fraction > DigitsMax))
            (fraction, places) = ((fraction + 9) / 10, places - 1);
        return ((long)places << DigitBits) | ((Whole * Powers[places]) + fraction);
    }

    private static Amount UnpackDecimal(long packed)
    {
        var places = (int)Math.Min(packed >> DigitBits, Places);
        var (whole, rest) = Math.DivRem(packed & DigitsMax, Powers[places]);
        return new(whole, rest * Powers[Places - places]);
    }
}

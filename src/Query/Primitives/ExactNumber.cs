using System.Buffers;
using System.Globalization;
using System.Numerics;
using System.Text;

namespace Massif.Query;

/// <summary>What a text is as a number.</summary>
internal enum NumberForm
{
    /// <summary>No number.</summary>
    None,

    /// <summary>A number within the limits of <see cref="ExactNumber"/>.</summary>
    Exact,

    /// <summary>A number beyond them. Its stand-in compares correctly with every number within them, but must not be added.</summary>
    BeyondLimits,
}

/// <summary>A decimal number whose sums are exact, and so do not depend on the order of the terms.</summary>
/// <remarks>Mantissas that fit in 32 bits allocate nothing.</remarks>
internal readonly struct ExactNumber(BigInteger mantissa, int exponent = 0)
{
    /// <summary>The most significant digits of an input.</summary>
    public const int DigitsMax = 100;

    /// <summary>The largest power of ten of an input, positive or negative. It covers every double.</summary>
    public const int MagnitudeMax = 350;

    /// <summary>The limits, for error messages.</summary>
    public const string Limits = "a number can have up to 100 significant digits, and must be 0 or between 1e-350 and 1e350 in size";

    private const int QuotientDigits = 17, LongDigits = 18, PaddingMax = 30;

    private static readonly BigInteger[] Powers = [.. Enumerable.Range(0, 128).Select(power => BigInteger.Pow(10, power))];

    public BigInteger Mantissa { get; } = mantissa;

    public int Exponent { get; } = mantissa.IsZero ? 0 : exponent;

    public int Sign => Mantissa.Sign;

    /// <summary>Gets the power of ten of the first digit: 2 for 345.6.</summary>
    public int Magnitude => DigitsOf(Mantissa) - 1 + Exponent;

    public static ExactNumber operator +(ExactNumber left, ExactNumber right)
    {
        var exponent = Math.Min(left.Exponent, right.Exponent);
        return new(left.ScaledTo(exponent) + right.ScaledTo(exponent), exponent);
    }

    public static ExactNumber operator -(ExactNumber number) => new(-number.Mantissa, number.Exponent);

    public static ExactNumber operator -(ExactNumber left, ExactNumber right) => left + -right;

    public static ExactNumber operator *(ExactNumber left, ExactNumber right) =>
        new(left.Mantissa * right.Mantissa, left.Exponent + right.Exponent);

    public static ExactNumber operator %(ExactNumber left, ExactNumber right)
    {
        var exponent = Math.Min(left.Exponent, right.Exponent);
        return new(left.ScaledTo(exponent) % right.ScaledTo(exponent), exponent);
    }

    /// <summary>Rounds to 17 significant digits or to nine decimal places, whichever keeps more.</summary>
    public static ExactNumber operator /(ExactNumber left, ExactNumber right)
    {
        var exponent = Math.Min(left.Magnitude - right.Magnitude - QuotientDigits, -9) - 1;
        var shift = left.Exponent - right.Exponent - exponent;
        var cut = new ExactNumber(left.Mantissa * Power(Math.Max(shift, 0)) / (right.Mantissa * Power(Math.Max(-shift, 0))), exponent);
        return cut.Round(Math.Max(QuotientDigits - 1 - cut.Magnitude, 9));
    }

    /// <inheritdoc cref="Parse(ReadOnlySpan{byte}, out ExactNumber)"/>
    public static NumberForm Parse(string text, out ExactNumber number)
    {
        number = default;
        return text is [(>= '0' and <= '9') or '-' or '+' or '.', ..] ? Parse(Encoding.UTF8.GetBytes(text), out number) : NumberForm.None;
    }

    /// <summary>Reads a number with an optional sign, fraction and exponent, in time proportional to its length.</summary>
    public static NumberForm Parse(ReadOnlySpan<byte> text, out ExactNumber number) => Parse(text, DigitsMax, MagnitudeMax, out number);

    /// <summary>Reads the text of a result, such as a sum, which may be beyond the limits of an input.</summary>
    /// <exception cref="FormatException">It is no such text.</exception>
    public static ExactNumber ParseResult(ReadOnlySpan<byte> text) =>
        Parse(text, 20 * DigitsMax, 3 * MagnitudeMax, out var number) == NumberForm.Exact ? number : throw new FormatException();

    private static NumberForm Parse(ReadOnlySpan<byte> text, int digitsMax, int magnitudeMax, out ExactNumber number)
    {
        number = default;
        var (at, point, first, last) = (text is [(byte)'-' or (byte)'+', ..] ? 1 : 0, -1, -1, -1);
        var start = at;
        for (; at < text.Length; at++)
        {
            if (text[at] is >= (byte)'1' and <= (byte)'9') (first, last) = (first < 0 ? at : first, at);
            else if (text[at] == '.' && point < 0) point = at;
            else if (text[at] != '0') break;
        }

        if (at - start == (point < 0 ? 0 : 1) || !TryReadExponent(text[at..], out var shift)) return NumberForm.None;
        if (first < 0) return NumberForm.Exact;
        if (point < 0) point = at;
        var magnitude = point - first - (first < point ? 1 : 0) + shift;
        var digits = ReadDigits(text[first..(last + 1)], digitsMax, out var count);
        var kept = (int)Math.Clamp(magnitude, -magnitudeMax - 1, magnitudeMax + 1);
        number = new(text[0] == '-' ? -digits : digits, kept - count + 1);
        return count > digitsMax || Math.Abs(magnitude) > magnitudeMax ? NumberForm.BeyondLimits : NumberForm.Exact;
    }

    public static ExactNumber Read(ref BinaryFormReader reader) => new(new BigInteger(reader.ReadBytes()), reader.ReadInt32());

    /// <summary>Writes the same bytes for equal numbers.</summary>
    public void Write(IBufferWriter<byte> destination)
    {
        var shortest = Shortest();
        destination.WriteBytes(shortest.Mantissa.ToByteArray());
        destination.WriteInt32(shortest.Exponent);
    }

    public int CompareTo(ExactNumber other)
    {
        if (Sign != other.Sign) return Sign.CompareTo(other.Sign);
        var exponent = Math.Min(Exponent, other.Exponent);
        return ScaledTo(exponent).CompareTo(other.ScaledTo(exponent));
    }

    /// <summary>Rounds to a number of decimal places, which may be negative. A half goes away from zero.</summary>
    public ExactNumber Round(int places)
    {
        if (Exponent >= -places) return this;
        var unit = Power(-places - Exponent);
        return new((Mantissa + (Sign * (unit >> 1))) / unit, -places);
    }

    /// <summary>Returns the largest integer that is not greater.</summary>
    public BigInteger Floor()
    {
        if (Exponent >= 0) return ScaledTo(0);
        var (whole, rest) = BigInteger.DivRem(Mantissa, Power(-Exponent));
        return rest.Sign < 0 ? whole - 1 : whole;
    }

    /// <summary>Returns the shortest JSON number, with an exponent only in place of more than 30 zeros.</summary>
    public override string ToString()
    {
        if (Exponent == 0 && Mantissa.GetBitLength() < 64) return ((long)Mantissa).ToString(CultureInfo.InvariantCulture);
        var all = BigInteger.Abs(Mantissa).ToString(CultureInfo.InvariantCulture);
        var (sign, digits) = (Sign < 0 ? "-" : "", Sign == 0 ? all : all.TrimEnd('0'));
        var whole = all.Length + Exponent;
        if (whole - digits.Length > PaddingMax || whole < -PaddingMax)
            return string.Create(CultureInfo.InvariantCulture, $"{sign}{digits.Insert(1, ".").TrimEnd('.')}e{whole - 1:+0;-0}");
        return sign + (whole >= digits.Length ? digits.PadRight(whole, '0')
            : whole > 0 ? digits.Insert(whole, ".")
            : "0." + new string('0', -whole) + digits);
    }

    private static BigInteger Power(int power) => power < Powers.Length ? Powers[power] : BigInteger.Pow(10, power);

    private static int DigitsOf(BigInteger number)
    {
        number = BigInteger.Abs(number);
        var digits = Math.Max(1, (int)(number.GetBitLength() * 1233 / 4096)); // Just below log10(2).
        while (number >= Power(digits)) digits++;
        return digits;
    }

    // One further digit stands for all those beyond the limit, of which the last is not zero.
    private static BigInteger ReadDigits(ReadOnlySpan<byte> text, int digitsMax, out int count)
    {
        var (small, large) = (0L, BigInteger.Zero);
        count = 0;
        foreach (var digit in text)
        {
            if (digit == '.') continue;
            if (++count > digitsMax) return (large * 10) + 1;
            if (count <= LongDigits) small = (small * 10) + (digit - '0');
            else large = ((count == LongDigits + 1 ? small : large) * 10) + (digit - '0');
        }

        return count <= LongDigits ? small : large;
    }

    private static bool TryReadExponent(ReadOnlySpan<byte> text, out long exponent)
    {
        exponent = 0;
        if (text is not [(byte)'e' or (byte)'E', var sign, ..]) return text.IsEmpty;
        var digits = text[(sign is (byte)'-' or (byte)'+' ? 2 : 1)..];
        if (digits.IsEmpty || digits.ContainsAnyExceptInRange((byte)'0', (byte)'9')) return false;
        foreach (var digit in digits) exponent = Math.Min((exponent * 10) + (digit - '0'), uint.MaxValue);
        if (sign == '-') exponent = -exponent;
        return true;
    }

    private BigInteger ScaledTo(int target) => target == Exponent ? Mantissa : Mantissa * Power(Exponent - target);

    private ExactNumber Shortest()
    {
        var (digits, power) = (Mantissa, Exponent);
        while (!digits.IsZero && BigInteger.DivRem(digits, 10) is (var tenth, { IsZero: true })) (digits, power) = (tenth, power + 1);
        return new(digits, power);
    }
}

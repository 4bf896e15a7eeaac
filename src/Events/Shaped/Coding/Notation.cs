using System.Buffers.Binary;
using System.Numerics;
using System.Runtime.CompilerServices;

namespace Massif.Events.Shaped;

/// <summary>How the number in a text is written.</summary>
internal enum NotationKind
{
    /// <summary>The text has no number.</summary>
    None,

    /// <summary>Unsigned decimal digits, with leading zeros up to the width.</summary>
    Integer,

    /// <summary>As many lowercase hexadecimal digits as the width.</summary>
    Hexadecimal,

    /// <summary>Unsigned decimal digits, of which as many as the width follow a point.</summary>
    Decimal,

    /// <summary>An IPv4 address, from the low 32 bits.</summary>
    Address,
}

/// <summary>A <see cref="NotationKind"/> in the high bits of a byte, and a width from 1 to 16. It can write every number.</summary>
internal readonly record struct Notation(byte Code)
{
    public const int WidthMax = 16, DigitsMax = 18, LengthMax = 21;

    private const ulong Ones = 0x0101_0101_0101_0101;

    // The digits of each byte and a dot, with their count in the high half.
    private static readonly ulong[] Octets =
    [
        .. Enumerable.Range(0, 256).Select(octet => FormattableString.Invariant($"{octet}."))
            .Select(text => text.Reverse().Aggregate(0UL, (all, one) => (all << 8) | one) | ((ulong)text.Length << 32)),
    ];

    public Notation(NotationKind kind, int width = 1)
        : this((byte)(((int)kind << 4) | (width - 1)))
    {
    }

    public NotationKind Kind => (NotationKind)(Code >> 4);

    public int Width => (Code & 15) + 1;

    /// <summary>Gets the bits of a number that affect its text.</summary>
    public long ShownBits => Kind switch
    {
        NotationKind.None => 0,
        NotationKind.Hexadecimal => -1L >>> (64 - (4 * Width)),
        NotationKind.Address => uint.MaxValue,
        _ => -1,
    };

    private static ReadOnlySpan<ulong> Powers =>
    [
        1, 10, 100, 1_000, 10_000, 100_000, 1_000_000, 10_000_000, 100_000_000, 1_000_000_000, 10_000_000_000, 100_000_000_000,
        1_000_000_000_000, 10_000_000_000_000, 100_000_000_000_000, 1_000_000_000_000_000, 10_000_000_000_000_000,
        100_000_000_000_000_000, 1_000_000_000_000_000_000, 10_000_000_000_000_000_000,
    ];

    /// <summary>Returns whether a byte can occur in a number.</summary>
    public bool Has(byte one) => char.IsAsciiDigit((char)one)
        || (Kind == NotationKind.Hexadecimal ? char.IsAsciiHexDigitLower((char)one) : one == '.' && Kind != NotationKind.Integer);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public int LengthOf(long number) => Kind switch
    {
        NotationKind.None => 0,
        NotationKind.Integer => Math.Max(Width, DigitsOf((ulong)number)),
        NotationKind.Hexadecimal => Width,
        NotationKind.Decimal => Math.Max(Width + 1, DigitsOf((ulong)number)) + 1,
        _ => 7 + OctetsFrom(number, 10) + OctetsFrom(number, 100),
    };

    /// <summary>Writes a number and returns its length. It may overwrite 32 bytes.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public int Write(long number, ref byte text)
    {
        if (Kind == NotationKind.None) return 0;
        if (Code >> 3 != (int)NotationKind.Integer << 1 || (ulong)number >= 100_000_000) return WriteOther((ulong)number, ref text);
        return WriteShort((uint)number, Width, ref text);
    }

    /// <summary>Finds the number that is written exactly like this, with at most <see cref="DigitsMax"/> digits.</summary>
    public bool TryParse(ReadOnlySpan<byte> text, out long number)
    {
        number = 0;
        if (Kind == NotationKind.Hexadecimal) return text.Length == Width && TryParseHexadecimal(text, out number);
        if (Kind == NotationKind.Address) return TryParseAddress(text, out number) && LengthOf(number) == text.Length;
        var (point, value) = (Kind == NotationKind.Decimal ? text.Length - Width - 1 : -1, 0L);
        if (text.Length > DigitsMax || (point >= 0 && text[point] != '.')) return false;
        for (var i = 0; i < text.Length; i++)
        {
            if ((uint)(text[i] - '0') <= 9) value = (value * 10) + (text[i] - '0');
            else if (i != point) return false;
        }

        return LengthOf(number = value) == text.Length;
    }

    /// <summary>Does the same for an integer in the first 1 to 8 bytes of a word, without a loop.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public bool TryParseShort(ulong text, int length, out long number)
    {
        var digits = (text ^ ('0' * Ones)) << (64 - (8 * length));
        var pairs = ((digits * 10) + (digits >> 8)) & 0x00FF_00FF_00FF_00FF;
        var fours = ((pairs * 100) + (pairs >> 16)) & 0x0000_FFFF_0000_FFFF;
        number = (uint)((fours * 10_000) + (fours >> 32));
        return ((digits | (digits + (6 * Ones))) & (0xF0 * Ones)) == 0 && length >= Width && (((byte)text != '0') | (length == Width));
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static int DigitsOf(ulong number)
    {
        var guess = ((BitOperations.Log2(number) + 1) * 1_233) >> 12; // 1233 / 4096 is the logarithm of 2.
        return guess + Unsafe.BitCast<bool, byte>(number >= Powers[guess]);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static int OctetsFrom(long address, uint least) =>
        BitOperations.PopCount(((((uint)address & 0x7F7F_7F7F) + ((128 - least) * 0x0101_0101)) | (uint)address) & 0x8080_8080);

    /// <summary>Writes up to eight digits. They are divided side by side in one word, as the end of a loop is unpredictable.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static int WriteShort(uint number, int width, ref byte text)
    {
        var digits = (number / 10_000) | ((ulong)(number % 10_000) << 32);
        var high = ((digits * 10_486) >> 20) & 0x7F_0000_007F;
        digits = high | ((digits - (100 * high)) << 16);
        high = ((digits * 103) >> 10) & 0x000F_000F_000F_000F;
        digits = high | ((digits - (10 * high)) << 8);
        var zeros = BitOperations.TrailingZeroCount(digits | (1UL << (64 - (8 * width)))) >> 3;
        Unsafe.WriteUnaligned(ref text, (digits | ('0' * Ones)) >> (8 * zeros));
        return 8 - zeros;
    }

    private static int WriteLong(ulong number, int width, ref byte text)
    {
        if (number < 100_000_000 && width <= 8) return WriteShort((uint)number, width, ref text);
        var length = WriteLong(number / 100_000_000, Math.Max(1, width - 8), ref text);
        return length + WriteShort((uint)(number % 100_000_000), 8, ref Unsafe.Add(ref text, length));
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static ulong HexadecimalOf(uint number)
    {
        var digits = (number | ((ulong)number << 16)) & 0x0000_FFFF_0000_FFFF;
        digits = (digits | (digits << 8)) & 0x00FF_00FF_00FF_00FF;
        digits = BinaryPrimitives.ReverseEndianness((digits | (digits << 4)) & (15 * Ones));
        return digits + ('0' * Ones) + ((((digits + (6 * Ones)) >> 4) & Ones) * ('a' - '9' - 1));
    }

    private static bool TryParseHexadecimal(ReadOnlySpan<byte> text, out long number)
    {
        var (value, wrong) = (0L, 0UL);
        for (; text.Length >= sizeof(ulong); text = text[sizeof(ulong)..])
        {
            // Eight digits at once. They are right if writing their number gives them again.
            var eight = BinaryPrimitives.ReadUInt64LittleEndian(text);
            var digits = BinaryPrimitives.ReverseEndianness((eight + (9 * ((eight >> 6) & Ones))) & (15 * Ones));
            digits = (digits | (digits >> 4)) & 0x00FF_00FF_00FF_00FF;
            digits = (digits | (digits >> 8)) & 0x0000_FFFF_0000_FFFF;
            var part = (uint)(digits | (digits >> 16));
            (value, wrong) = ((value << 32) + part, wrong | (eight ^ HexadecimalOf(part)));
        }

        foreach (var one in text)
        {
            var digit = (one + (9 * (one >> 6))) & 15;
            (value, wrong) = ((value << 4) + digit, wrong | (uint)(one ^ "0123456789abcdef"u8[digit]));
        }

        number = value;
        return wrong == 0;
    }

    private static bool TryParseAddress(ReadOnlySpan<byte> text, out long number)
    {
        var (value, octet, dots, previous) = (0L, 0, 0, (byte)'.');
        number = 0;
        foreach (var one in text)
        {
            if (one == '.' && previous != '.') (value, octet, dots) = ((value + octet) << 8, 0, dots + 1);
            else if ((uint)(one - '0') > 9 || (octet = (octet * 10) + (one - '0')) > 255) return false;
            previous = one;
        }

        number = value + octet;
        return dots == 3 && previous != '.';
    }

    private int WriteOther(ulong number, ref byte text)
    {
        var length = 0;
        switch (Kind)
        {
            case NotationKind.Address:
                for (var (shift, octets) = (24, Octets); shift >= 0; shift -= 8)
                {
                    var octet = octets[(byte)(number >> shift)];
                    Unsafe.WriteUnaligned(ref Unsafe.Add(ref text, length), (uint)octet);
                    length += (int)(octet >> 32);
                }

                return length - 1;
            case NotationKind.Hexadecimal:
                number <<= 64 - (4 * Width);
                Unsafe.WriteUnaligned(ref text, HexadecimalOf((uint)(number >> 32)));
                Unsafe.WriteUnaligned(ref Unsafe.Add(ref text, 8), HexadecimalOf((uint)number));
                return Width;
            case NotationKind.Decimal:
                var whole = number / Powers[Width];
                length = WriteLong(whole, 1, ref text);
                Unsafe.Add(ref text, length++) = (byte)'.';
                return length + WriteLong(number - (whole * Powers[Width]), Width, ref Unsafe.Add(ref text, length));
            default: return WriteLong(number, Width, ref text);
        }
    }
}

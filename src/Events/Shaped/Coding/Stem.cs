using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using Massif.Events.Columns;

namespace Massif.Events.Shaped;

/// <summary>A text without its last number: <c>user17</c> and <c>user4711</c> share a stem, and so do all IPv4 addresses.</summary>
/// <remarks>It is stored as the notation, the u16 length of the prefix, the u8 length of the suffix, and both texts.</remarks>
/// <param name="At">The offset of the prefix in the bytes of its column. The suffix follows it.</param>
/// <param name="PrefixLength">The length of the text before the number.</param>
/// <param name="SuffixLength">The length of the text after it; 0 without a number.</param>
/// <param name="Notation">How the number is written.</param>
internal readonly record struct Stem(int At, ushort PrefixLength, byte SuffixLength, Notation Notation)
{
    public const int HeadBytes = 4;

    private const int SplitBytesMax = 128, HexadecimalMin = 8;

    public int Length => PrefixLength + SuffixLength;

    public static Stem Read(ref ByteReader reader)
    {
        var (notation, prefix, suffix) = (new Notation(reader.Byte()), reader.U16(), reader.Byte());
        ByteReader.Require(notation.Kind <= NotationKind.Address && (suffix == 0 || notation.Kind != NotationKind.None));
        return new(reader.Skip(prefix + suffix), (ushort)prefix, suffix, notation);
    }

    /// <summary>Appends the stem of a text, and returns its number; 0 if it has none.</summary>
    public static long Split(ReadOnlySpan<byte> text, PaddedBuffer stems)
    {
        var (notation, start, end) = FindNumber(text);
        if (!notation.TryParse(text[start..end], out var number)) (notation, start, end, number) = (default, text.Length, text.Length, 0);
        Write(stems, text[..start], notation, text[end..]);
        return number;
    }

    public static void Write(
        PaddedBuffer stems, ReadOnlySpan<byte> prefix, Notation notation = default, ReadOnlySpan<byte> suffix = default)
    {
        var stem = stems.Append(HeadBytes + prefix.Length + suffix.Length);
        (stem[3], stem[2], stem[1], stem[0]) = ((byte)suffix.Length, (byte)(prefix.Length >> 8), (byte)prefix.Length, notation.Code);
        prefix.CopyTo(stem[HeadBytes..]);
        if (!suffix.IsEmpty) suffix.CopyTo(stem[(HeadBytes + prefix.Length)..]);
    }

    /// <summary>Finds the number with which a stored stem gives a text.</summary>
    public static bool TryMatch(ReadOnlySpan<byte> stem, ReadOnlySpan<byte> text, out long number)
    {
        var (prefix, suffix) = (stem.Length - HeadBytes - stem[3], stem[3]);
        number = 0;
        return text.Length >= prefix + suffix && (prefix == 0 || text.StartsWith(stem.Slice(HeadBytes, prefix)))
            && (suffix == 0 || text.EndsWith(stem[^suffix..])) && new Notation(stem[0]).TryParse(text[prefix..^suffix], out number);
    }

    /// <summary>Does the same if both are followed by padding, and is faster for a short word or integer.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static bool TryMatchPadded(ReadOnlySpan<byte> stem, ReadOnlySpan<byte> text, out long number)
    {
        var (prefix, notation) = (stem.Length - HeadBytes, new Notation(stem[0]));
        if (stem[3] > 0) return TryMatch(stem, text, out number);
        ref var start = ref MemoryMarshal.GetReference(text);
        var digits = text.Length - prefix;
        number = 0;
        if (digits < 0 || !PaddedBuffer.EqualsPadded(ref Unsafe.Add(ref MemoryMarshal.GetReference(stem), HeadBytes), ref start, prefix))
            return false;
        if (notation.Kind == NotationKind.None) return digits == 0;
        return notation.Kind == NotationKind.Integer && (uint)(digits - 1) < sizeof(ulong)
            ? notation.TryParseShort(Unsafe.ReadUnaligned<ulong>(ref Unsafe.Add(ref start, prefix)), digits, out number)
            : notation.TryParse(text[prefix..], out number);
    }

    /// <summary>Returns the number of dots in the texts of a stored stem.</summary>
    public static int DotsIn(ReadOnlySpan<byte> stem) => stem[HeadBytes..].Count((byte)'.')
        + (new Notation(stem[0]).Kind switch { NotationKind.Address => 3, NotationKind.Decimal => 1, _ => 0 });

    // The zone of a time hardly varies, unlike its seconds.
    private static ReadOnlySpan<byte> WithoutZone(ReadOnlySpan<byte> text) =>
        text is [.., (byte)' ', (byte)'+' or (byte)'-', _, _, _, _] or [.., (byte)'+' or (byte)'-', _, _, (byte)':', _, _]
            ? text[..^6]
            : text;

    private static (Notation Notation, int Start, int End) FindNumber(ReadOnlySpan<byte> text)
    {
        var end = text.Length > SplitBytesMax ? 0 : WithoutZone(text).LastIndexOfAnyInRange((byte)'0', (byte)'9') + 1;
        if (end == 0) return (default, text.Length, text.Length);
        var start = StartOfDigits(text, end);
        var (from, to) = (start, end);
        while (from > 0 && char.IsAsciiHexDigitLower((char)text[from - 1])) from--;
        while (to < text.Length && char.IsAsciiHexDigitLower((char)text[to])) to++;
        if (to - from >= HexadecimalMin && to - from > end - start && (from == 0 || text[from - 1] is not (> (byte)'f' and < (byte)'x')))
            return (new(NotationKind.Hexadecimal, Math.Min(to - from, Notation.WidthMax)), Math.Max(from, to - Notation.WidthMax), to);

        var dots = 0;
        for (from = start; dots < 3 && text[..from] is [.., >= (byte)'0' and <= (byte)'9', (byte)'.']; dots++)
            from = StartOfDigits(text, from - 1);
        if (dots == 3) return (new(NotationKind.Address), from, end);
        if (end - start > Notation.WidthMax) return (new(NotationKind.Integer, Notation.WidthMax), end - Notation.WidthMax, end);
        if (dots == 1 && from <= 1 && end - from <= Notation.DigitsMax) return (new(NotationKind.Decimal, end - start), from, end);
        return (new(NotationKind.Integer, text[start] == '0' || dots == 1 ? end - start : 1), start, end);
    }

    private static int StartOfDigits(ReadOnlySpan<byte> text, int end)
    {
        while (end > 0 && char.IsAsciiDigit((char)text[end - 1])) end--;
        return end;
    }
}

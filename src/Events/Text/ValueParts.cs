using System.Buffers;

namespace Massif.Events;

/// <summary>Recognises the parts from which a parser has put a value together, such as the arguments of a command.</summary>
internal static class ValueParts
{
    // Only the start of a part is compared, because the value may be cut.
    private const int ComparedBytes = 16;

    private static readonly SearchValues<byte> HexDigits = SearchValues.Create("0123456789ABCDEFabcdef"u8);

    /// <summary>Returns whether a text is a part of a value, as it is or in hexadecimal digits as the audit system writes them.</summary>
    public static bool IsPart(ReadOnlySpan<byte> text, ReadOnlySpan<byte> value)
    {
        if (StandsIn(text, value)) return true;
        if (text.Length % 2 != 0 || text.ContainsAnyExcept(HexDigits)) return false;
        var plain = Convert.FromHexString(text[..Math.Min(text.Length, 2 * ComparedBytes)]);
        plain.AsSpan().Replace((byte)0, (byte)' ');
        return StandsIn(plain, value);
    }

    private static bool StandsIn(ReadOnlySpan<byte> text, ReadOnlySpan<byte> value)
    {
        if (text.IsEmpty) return false;
        if (text.Length >= ComparedBytes) return value.IndexOf(text[..ComparedBytes]) >= 0;
        // A short text such as "0" counts only as a whole word.
        for (var from = 0; value[from..].IndexOf(text) is >= 0 and var next; from += next + 1)
            if (!IsInWord(value, from + next - 1) && !IsInWord(value, from + next + text.Length)) return true;
        return false;
    }

    private static bool IsInWord(ReadOnlySpan<byte> value, int at) =>
        at >= 0 && at < value.Length && char.IsAsciiLetterOrDigit((char)value[at]);
}

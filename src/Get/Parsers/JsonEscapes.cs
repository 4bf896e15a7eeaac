using System.Globalization;
using System.Text;

namespace Massif.Get.Parsers;

/// <summary>Removes the escapes of a string in JSON (RFC 8259 section 7).</summary>
/// <remarks>
/// The reader of .NET refuses a whole string for half a character, or for a byte that is not UTF-8. Windows allows the first in a command
/// line, and agents write the second. The rest of such a string must still be the text that rules look for.
/// </remarks>
internal static class JsonEscapes
{
    private const int UnitBytes = 6; // The length of an escape with four digits.

    /// <summary>Returns the text of a string. The escape of half a character stays as it is, like a byte that is not UTF-8.</summary>
    /// <param name="text">What stands between the quotation marks. Invalid escapes stay too.</param>
    public static ReadOnlySpan<byte> Remove(ReadOnlySpan<byte> text)
    {
        if (!text.Contains((byte)'\\')) return text;
        var plain = new byte[text.Length];
        return plain.AsSpan(0, Remove(text, plain));
    }

    /// <summary>Writes the text of a string to a buffer of at least the same length, and returns its length.</summary>
    public static int Remove(ReadOnlySpan<byte> text, Span<byte> plain)
    {
        var rest = plain;
        while (text.IndexOf((byte)'\\') is >= 0 and var at)
        {
            text[..at].CopyTo(rest);
            var character = CharacterOf(text[at..], out var length);
            rest = rest[(at + character.EncodeToUtf8(rest[at..]))..];
            text = text[(at + length)..];
        }

        text.CopyTo(rest);
        return plain.Length - rest.Length + text.Length;
    }

    private static Rune CharacterOf(ReadOnlySpan<byte> escape, out int length)
    {
        length = 1;
        if (escape.Length < 2 || !"\"\\/bfnrtu"u8.Contains(escape[1])) return new('\\');
        length = 2;
        var letter = (char)escape[1];
        if (letter != 'u') return new(letter switch { 'b' => '\b', 'f' => '\f', 'n' => '\n', 'r' => '\r', 't' => '\t', _ => letter });
        length = UnitBytes;
        var unit = UnitOf(escape);
        if (Rune.TryCreate(unit, out var character)) return character;
        length = 2 * UnitBytes;
        var next = escape[Math.Min(UnitBytes, escape.Length)..];
        if (next.StartsWith("\\u"u8) && Rune.TryCreate(unit, UnitOf(next), out character)) return character;
        length = 1; // The letter and the digits follow as ordinary text.
        return new('\\');
    }

    // Invalid digits count as half a character.
    private static char UnitOf(ReadOnlySpan<byte> escape) => escape.Length >= UnitBytes
        && ushort.TryParse(escape[2..UnitBytes], NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var unit)
            ? (char)unit
            : '\ud800';
}

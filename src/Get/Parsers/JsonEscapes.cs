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
    /// <param name="text">What stands between the quotation marks. A reader of JSON has checked the form of its escapes.</param>
    public static ReadOnlySpan<byte> Remove(ReadOnlySpan<byte> text)
    {
        if (!text.Contains((byte)'\\')) return text;
        var plain = new byte[text.Length];
        var rest = plain.AsSpan();
        while (text.IndexOf((byte)'\\') is >= 0 and var at)
        {
            text[..at].CopyTo(rest);
            var character = CharacterOf(text[at..], out var length);
            rest = rest[(at + character.EncodeToUtf8(rest[at..]))..];
            text = text[(at + length)..];
        }

        text.CopyTo(rest);
        return plain.AsSpan(0, plain.Length - rest.Length + text.Length);
    }

    private static Rune CharacterOf(ReadOnlySpan<byte> escape, out int length)
    {
        length = 2;
        var letter = (char)escape[1];
        if (letter != 'u') return new(letter switch { 'b' => '\b', 'f' => '\f', 'n' => '\n', 'r' => '\r', 't' => '\t', _ => letter });
        length = UnitBytes;
        var unit = UnitOf(escape);
        if (Rune.TryCreate(unit, out var character)) return character;
        length = 2 * UnitBytes;
        if (escape[UnitBytes..].StartsWith("\\u"u8) && Rune.TryCreate(unit, UnitOf(escape[UnitBytes..]), out character)) return character;
        length = 1; // The letter and the digits follow as ordinary text.
        return new('\\');
    }

    private static char UnitOf(ReadOnlySpan<byte> escape) =>
        (char)ushort.Parse(escape[2..UnitBytes], NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture);
}

using System.Buffers;
using System.Buffers.Text;
using System.Text;

namespace Massif.Query;

/// <summary>Decodes the escapes of JSON, logfmt, CEF, XML, nginx and rsyslog in a text whose format is unknown.</summary>
/// <remarks>
/// It never produces a <see cref="Plain"/> character. So a run of those in the result is also in the text, where indexes can find it.
/// Writers do not escape them, and if one does, the parser of the format still decodes the value. Rules depend on all of this.
/// </remarks>
internal static class Escapes
{
    private const int EntityLengthMax = 10; // "&#x10FFFF;"

    private static readonly SearchValues<byte> Starts = SearchValues.Create("\\&#"u8);

    /// <summary>Gets the characters that are never decoded.</summary>
    public static SearchValues<byte> Plain { get; } =
        SearchValues.Create("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-:@ "u8);

    /// <summary>Gets texts of which one begins each escape of a character outside ASCII, however often it is escaped again.</summary>
    public static IReadOnlyList<byte[]> OfOtherScripts { get; } = ["\\"u8.ToArray(), "&"u8.ToArray(), "#"u8.ToArray()];

    /// <summary>Returns whether a text may have an escape.</summary>
    public static bool MayOccurIn(ReadOnlySpan<byte> text) => text.ContainsAny(Starts);

    /// <summary>Returns whether a text may be XML with backslashes, which are no escapes there.</summary>
    public static bool MayBeMixedIn(ReadOnlySpan<byte> text) =>
        text.Contains((byte)'&') && text.Contains((byte)'\\') && text.IndexOf("</"u8) >= 0;

    /// <summary>Decodes a text once and returns the new length, which is less if it had an escape. It can decode in place.</summary>
    public static int Decode(ReadOnlySpan<byte> text, Span<byte> decoded, bool onlyEntities = false)
    {
        var written = 0;
        Span<byte> character = stackalloc byte[4];
        while ((onlyEntities ? text.IndexOf((byte)'&') : text.IndexOfAny(Starts)) is >= 0 and var start)
        {
            text[..start].CopyTo(decoded[written..]);
            written += start;
            text = text[start..];
            var (length, bytes) = Read(text, character);
            if (length == 0 || Plain.Contains(character[0]))
            {
                (length, bytes) = (1, 1);
                character[0] = text[0];
            }

            character[..bytes].CopyTo(decoded[written..]);
            written += bytes;
            text = text[length..];
        }

        text.CopyTo(decoded[written..]);
        return written + text.Length;
    }

    /// <summary>Returns the length of the escape at the start of a text, or 0, and the number of bytes that it stands for.</summary>
    private static (int Length, int Bytes) Read(ReadOnlySpan<byte> text, Span<byte> character) => text switch
    {
        [(byte)'\\', (byte)'u', ..] => ReadUtf16(text, character),
        [(byte)'\\', (byte)'x', _, _, ..] when Hex(text[2..4]) is { } code => OfByte(4, code, character),
        [(byte)'\\' or (byte)'#', _, _, _, ..] when Octal(text[1..4]) is { } code && (text[0] == '\\' || code < ' ') =>
            OfByte(4, code, character),
        [(byte)'\\', (byte)'n', ..] => OfByte(2, '\n', character),
        [(byte)'\\', (byte)'r', ..] => OfByte(2, '\r', character),
        [(byte)'\\', (byte)'t', ..] => OfByte(2, '\t', character),
        [(byte)'\\', (byte)'b', ..] => OfByte(2, '\b', character),
        [(byte)'\\', (byte)'f', ..] => OfByte(2, '\f', character),
        [(byte)'\\', > (byte)' ' and < 0x7F and var symbol, ..] => OfByte(2, symbol, character),
        [(byte)'&', ..] => ReadEntity(text[..Math.Min(text.Length, EntityLengthMax)], character),
        _ => default,
    };

    private static (int Length, int Bytes) ReadUtf16(ReadOnlySpan<byte> text, Span<byte> character)
    {
        const int Length = 6; // "\u00fc"
        if (text.Length < Length || Hex(text[2..Length]) is not { } first) return default;
        if (Rune.TryCreate(first, out var single)) return (Length, single.EncodeToUtf8(character));
        var next = text[Length..];
        return next is [(byte)'\\', (byte)'u', _, _, _, _, ..] && Hex(next[2..Length]) is { } second
            && Rune.TryCreate((char)first, (char)second, out var pair)
                ? (2 * Length, pair.EncodeToUtf8(character))
                : default;
    }

    private static (int Length, int Bytes) ReadEntity(ReadOnlySpan<byte> text, Span<byte> character)
    {
        if (text.IndexOf((byte)';') is not (> 1 and var end)) return default;
        var name = text[1..end];
        var code = name switch
        {
            [(byte)'#', (byte)'x' or (byte)'X', .. var digits] => Hex(digits),
            [(byte)'#', .. var digits] =>
                Utf8Parser.TryParse(digits, out int number, out var read) && read == digits.Length ? number : null,
            _ when name.SequenceEqual("amp"u8) => '&',
            _ when name.SequenceEqual("lt"u8) => '<',
            _ when name.SequenceEqual("gt"u8) => '>',
            _ when name.SequenceEqual("quot"u8) => '"',
            _ when name.SequenceEqual("apos"u8) => '\'',
            _ => default(int?),
        };
        return code is { } known && Rune.TryCreate(known, out var letter) ? (end + 1, letter.EncodeToUtf8(character)) : default;
    }

    private static (int Length, int Bytes) OfByte(int length, int code, Span<byte> character)
    {
        character[0] = (byte)code;
        return (length, 1);
    }

    private static int? Hex(ReadOnlySpan<byte> digits) =>
        Utf8Parser.TryParse(digits, out int code, out var read, 'x') && read == digits.Length ? code : null;

    private static int? Octal(ReadOnlySpan<byte> digits) => digits[0] > '3' || digits.ContainsAnyExceptInRange((byte)'0', (byte)'7')
        ? null
        : ((digits[0] - '0') * 64) + ((digits[1] - '0') * 8) + (digits[2] - '0');
}

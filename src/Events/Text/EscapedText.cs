using System.Buffers.Text;
using System.Net;
using System.Text;

namespace Massif.Events;

/// <summary>Recognises a value that a line has with escapes, for example in JSON or XML.</summary>
internal static class EscapedText
{
    private const int EntityMax = 10; // "&#x10FFFF;"

    /// <summary>Returns the length of the text with which a value begins here, as it is or with escapes; 0 if it does not.</summary>
    /// <param name="text">The text.</param>
    /// <param name="value">The value.</param>
    /// <param name="compared">Grows by the number of bytes of the text that were compared.</param>
    public static int LengthAt(ReadOnlySpan<byte> text, ReadOnlySpan<byte> value, ref int compared)
    {
        var same = text.CommonPrefixLength(value);
        compared += same;
        if (same == value.Length) return same;
        var at = 0;
        Span<byte> one = stackalloc byte[8];
        while (!value.IsEmpty)
        {
            if (at == text.Length) return 0;
            var length = Read(text[at..], one, out var written);
            compared += length;
            if (text[at] == '+' && value[0] == ' ') one[0] = (byte)' '; // In the query of a URL.
            if (!value.StartsWith(one[..written])) return 0;
            at += length;
            value = value[written..];
        }

        return at;
    }

    /// <summary>Reads one character or escape, writes its bytes, and returns its length in the text.</summary>
    public static int Read(ReadOnlySpan<byte> text, Span<byte> bytes, out int written)
    {
        (bytes[0], written) = (text[0], 1);
        switch (text[0])
        {
            case (byte)'\\' when text.Length > 1:
                return ReadBackslash(text, bytes, ref written);
            case (byte)'%' when text.Length > 2 && TryReadHex(text.Slice(1, 2), out var code):
                bytes[0] = (byte)code;
                return 3;
            case (byte)'&' when text[..Math.Min(text.Length, EntityMax)].IndexOf((byte)';') is > 1 and var end:
                var plain = WebUtility.HtmlDecode(Encoding.Latin1.GetString(text[..(end + 1)]));
                if (plain.Length > 2) return 1; // Not an escape.
                written = Encoding.UTF8.GetBytes(plain, bytes);
                return end + 1;
            default:
                return 1;
        }
    }

    private static int ReadBackslash(ReadOnlySpan<byte> text, Span<byte> bytes, ref int written)
    {
        const int Unicode = 6; // "\u00fc"
        if (text[1] == 'u' && text.Length >= Unicode && TryReadHex(text[2..Unicode], out var code))
        {
            var isPair = char.IsHighSurrogate((char)code) && text.Length >= 2 * Unicode && text[Unicode] == '\\';
            if (isPair && TryReadHex(text[(Unicode + 2)..(2 * Unicode)], out var low))
            {
                written = Encoding.UTF8.GetBytes([(char)code, (char)low], bytes);
                return 2 * Unicode;
            }

            written = Encoding.UTF8.GetBytes([(char)code], bytes);
            return Unicode;
        }

        bytes[0] = text[1] switch
        {
            (byte)'b' => (byte)'\b',
            (byte)'f' => (byte)'\f',
            (byte)'n' => (byte)'\n',
            (byte)'r' => (byte)'\r',
            (byte)'t' => (byte)'\t',
            var other => other,
        };
        return 2;
    }

    private static bool TryReadHex(ReadOnlySpan<byte> digits, out int code) =>
        Utf8Parser.TryParse(digits, out code, out var length, 'x') && length == digits.Length;
}

using System.Buffers;
using System.Globalization;
using System.Text;

namespace Massif.Mis.Edge.Inputs.Integrity;

/// <summary>Converts the names of Linux, which are any bytes. A byte that is not UTF-8 is kept as half of a surrogate pair.</summary>
internal static class RawText
{
    private const int FirstByte = 0xdc00;

    public static string Decode(ReadOnlySpan<byte> bytes)
    {
        var text = new StringBuilder(bytes.Length);
        while (!bytes.IsEmpty)
        {
            var isValid = Rune.DecodeFromUtf8(bytes, out var character, out var length) == OperationStatus.Done;
            text.Append(isValid ? character.ToString() : ((char)(FirstByte + bytes[0])).ToString());
            bytes = bytes[(isValid ? length : 1)..];
        }

        return text.ToString();
    }

    public static byte[] Encode(ReadOnlySpan<char> text)
    {
        var bytes = new List<byte>(text.Length);
        Span<byte> encoded = stackalloc byte[4];
        while (!text.IsEmpty)
        {
            if (Rune.DecodeFromUtf16(text, out var character, out var length) != OperationStatus.Done) bytes.Add((byte)(text[0] & 0xff));
            else bytes.AddRange(encoded[..character.EncodeToUtf8(encoded)]);
            text = text[length..];
        }

        return [.. bytes];
    }

    /// <summary>Returns valid Unicode, with <c>\xNN</c> for each byte that is not UTF-8.</summary>
    public static string Show(ReadOnlySpan<char> text)
    {
        var shown = new StringBuilder(text.Length);
        while (!text.IsEmpty)
        {
            if (Rune.DecodeFromUtf16(text, out _, out var length) == OperationStatus.Done) shown.Append(text[..length]);
            else shown.Append(CultureInfo.InvariantCulture, $"\\x{text[0] & 0xff:x2}");
            text = text[length..];
        }

        return shown.ToString();
    }
}

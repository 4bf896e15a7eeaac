using System.Buffers.Text;
using System.IO.Compression;
using System.Text;

namespace Massif.Configuration;

/// <summary>Makes a long text of rules short enough for a decision: <c>packed: BASE64</c>, of Brotli (RFC 7932).</summary>
public static class PackedText
{
    /// <summary>Longest text in bytes of UTF-8: 16 MiB. A short text that becomes longer is refused.</summary>
    public const int BytesMax = 16 * 1024 * 1024;

    private const string Start = "packed: ";
    private const int PlainMax = 256 * 1024;
    private const int UsualRatio = 8;

    /// <summary>Returns the text as it is signed: packed if it is longer than 256 KiB.</summary>
    public static string Pack(string text) => text.Length <= PlainMax ? text : Compress(text);

    /// <summary>Returns whether a text is in the compressed format.</summary>
    public static bool IsPacked(string text) => text?.StartsWith(Start, StringComparison.Ordinal) == true;

    /// <summary>Returns a text of any length in the compressed format, which is one line.</summary>
    public static string Compress(string text)
    {
        var bytes = Encoding.UTF8.GetBytes(text);
        var packed = new byte[BrotliEncoder.GetMaxCompressedLength(bytes.Length)];
        return BrotliEncoder.TryCompress(bytes, packed, out var length, quality: 9, window: 24)
            ? $"{Start}{Convert.ToBase64String(packed.AsSpan(0, length))}\n"
            : throw new InvalidOperationException("Brotli needs more room than it said.");
    }

    /// <summary>Returns the text as it was written; null if it is not what <see cref="Pack"/> makes, with the reason.</summary>
    public static string? Unpack(string text, out string error) => Unpack(text, out error, BytesMax);

    /// <summary>The same, with another limit.</summary>
    public static string? Unpack(string text, out string error, int maxBytes)
    {
        error = "";
        if (!IsPacked(text)) return text;
        var base64 = text.AsSpan(Start.Length).TrimEnd('\n');
        var packed = new byte[Base64.GetMaxDecodedFromUtf8Length(base64.Length)];
        error = "is not base64";
        if (!Convert.TryFromBase64Chars(base64, packed, out var length)) return null;
        error = FormattableString.Invariant($"is not Brotli-compressed text, or exceeds {maxBytes / (1024 * 1024)} MiB");

        // The format does not state the length, and most texts are far below the limit.
        for (var capacity = UsualRatio * (length + 1L); ; capacity *= UsualRatio)
        {
            var plain = new byte[Math.Min(capacity, maxBytes)];
            if (BrotliDecoder.TryDecompress(packed.AsSpan(0, length), plain, out var read)) return Encoding.UTF8.GetString(plain, 0, read);
            if (capacity >= maxBytes) return null;
        }
    }
}

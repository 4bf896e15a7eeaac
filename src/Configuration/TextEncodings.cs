using System.Text;

namespace Massif.Configuration;

/// <summary>Turns the files that users provide into text. A byte order mark decides the encoding, and nothing is guessed.</summary>
public static class TextEncodings
{
    /// <summary>What to do about a file in another encoding.</summary>
    public const string Remedy = "save it as UTF-8, or pass --encoding, such as windows-1252 (Excel) or utf-16";

    /// <summary>Gets UTF-8 that throws <see cref="DecoderFallbackException"/> at invalid bytes, instead of replacing them.</summary>
    public static Encoding StrictUtf8 { get; } = new UTF8Encoding(encoderShouldEmitUTF8Identifier: true, throwOnInvalidBytes: true);

    /// <summary>Opens a text. Without a byte order mark, it has the given encoding, or else UTF-8.</summary>
    public static StreamReader Open(Stream bytes, Encoding? encoding = null) =>
        new(bytes, encoding ?? Encoding.UTF8, detectEncodingFromByteOrderMarks: true);

    /// <summary>Returns the encoding in which <see cref="Open"/> reads a text that begins with these bytes.</summary>
    public static Encoding Of(ReadOnlySpan<byte> head, Encoding? encoding)
    {
        using var text = Open(new MemoryStream(head[..Math.Min(head.Length, sizeof(uint))].ToArray()), encoding);
        text.Peek();
        return text.CurrentEncoding;
    }

    /// <summary>Returns the encoding with this name; null if there is none.</summary>
    public static Encoding? Find(string name)
    {
        try
        {
            return CodePagesEncodingProvider.Instance.GetEncoding(name) ?? Encoding.GetEncoding(name);
        }
        catch (Exception unknown) when (unknown is ArgumentException or NotSupportedException)
        {
            return null;
        }
    }

    /// <summary>Reads a text file. The result has no byte order mark, and its lines end with LF.</summary>
    /// <exception cref="IOException">The file cannot be read.</exception>
    /// <exception cref="UnauthorizedAccessException">The file cannot be read.</exception>
    public static string ReadFile(string path) => Decode(File.ReadAllBytes(path));

    /// <summary>Like <see cref="ReadFile"/>, for the content of a file.</summary>
    public static string Decode(byte[] bytes, Encoding? encoding = null)
    {
        using var reader = Open(new MemoryStream(bytes), encoding);
        return reader.ReadToEnd().Replace("\r\n", "\n", StringComparison.Ordinal).Replace('\r', '\n');
    }
}

using System.Text;

namespace Massif.Mis.Edge.Processing.LogFiles;

/// <summary>How a file stores its text.</summary>
/// <param name="IsArchive">Whether it is compressed, or has another binary format.</param>
/// <param name="Utf16">Its encoding if that is UTF-16; null for UTF-8.</param>
/// <param name="IsCrOnly">
/// Whether CR ends its lines. That holds only for a file without LF at its start, so that a CR in logged text cannot forge a line.
/// </param>
/// <param name="IsCertain">False if the file is still too short to tell.</param>
internal readonly record struct TextForm(bool IsArchive, Encoding? Utf16, bool IsCrOnly, bool IsCertain)
{
    /// <summary>How many bytes are searched for an LF. It is more than the longest message.</summary>
    public const int SampleBytes = 2 * MessageLimit.MaxBytes;

    /// <summary>Gets whether it is an uncompressed EVTX file, which changes in place.</summary>
    public bool IsEvtx { get; init; }

    /// <summary>Returns the form of the text in a sample that begins at an even offset.</summary>
    public static TextForm Of(ReadOnlySpan<byte> sample)
    {
        var zeros = sample.IndexOfAnyExcept((byte)0);
        if (zeros < 0) return default;
        sample = sample[(zeros & ~1)..];
        var utf16 = LogEncoding.Utf16Of(sample);
        var text = utf16 is null ? sample : Encoding.UTF8.GetBytes(utf16.GetString(sample));
        var hasLf = text.Contains((byte)'\n');
        var isCertain = hasLf ? sample.Length >= Compression.MagicBytes : sample.Length >= SampleBytes;
        return new(IsArchive: false, utf16, !hasLf && text.Contains((byte)'\r'), isCertain);
    }
}

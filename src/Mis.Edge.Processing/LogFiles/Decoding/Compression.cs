namespace Massif.Mis.Edge.Processing.LogFiles;

/// <summary>A file format that is recognized by its first bytes.</summary>
/// <param name="Name">Its name in messages.</param>
/// <param name="Open">Creates the decoder; null if the format is not supported.</param>
internal sealed record Compression(string Name, Func<PeekStream, Stream>? Open = null)
{
    /// <summary>The number of bytes that identify every format.</summary>
    public const int MagicBytes = 10;

    private static readonly Compression Gzip = new("gzip", source => new GzipMembers(source));
    private static readonly Compression Xz = new("xz", source => new XzStreams(source));
    private static readonly Compression Zstd = new("zstd", source => new ZstdSharp.DecompressionStream(source, checkEndOfStream: true));
    private static readonly Compression Bzip2 = new("bzip2", source => new Bzip2Streams(source));

    /// <summary>Returns the format of a file with these first bytes; null for text.</summary>
    public static Compression? Of(ReadOnlySpan<byte> head) => head switch
    {
        [0x1f, 0x8b, ..] => Gzip,
        [0xfd, 0x37, 0x7a, ..] => Xz,
        [0x28, 0xb5, 0x2f, 0xfd, ..] or [>= 0x50 and <= 0x5f, 0x2a, 0x4d, 0x18, ..] => Zstd, // pzstd begins with a skippable frame.
        [0x42, 0x5a, 0x68, >= 0x31 and <= 0x39, .. var rest] when IsBzip2Block(rest) => Bzip2,
        [0x50, 0x4b, 0x03, 0x04, ..] => new("a ZIP archive"),
        [0x37, 0x7a, 0xbc, 0xaf, ..] => new("a 7z archive"),
        [0x04, 0x22, 0x4d, 0x18, ..] => new("compressed with LZ4"),
        [0x1f, 0x9d, ..] => new("compressed with compress (.Z)"),
        [0xff, 0xfe, 0, 0, not 0, ..] or [0, 0, 0xfe, 0xff, 0, 0, ..] => new("encoded as UTF-32"),
        _ when head.StartsWith("ElfChnk\0"u8) => new("a part of an EVTX file, without its header"),
        _ when head.StartsWith("LPKSHHRH"u8) => new("a binary systemd journal"),
        _ => null,
    };

    /// <summary>The bzip2 header is printable text, so the magic number of the first block or of the end must follow it.</summary>
    private static bool IsBzip2Block(ReadOnlySpan<byte> rest)
    {
        rest = rest[..Math.Min(rest.Length, 6)];
        ReadOnlySpan<byte> end = [0x17, 0x72, 0x45, 0x38, 0x50, 0x90];
        return "1AY&SY"u8.StartsWith(rest) || end.StartsWith(rest);
    }
}

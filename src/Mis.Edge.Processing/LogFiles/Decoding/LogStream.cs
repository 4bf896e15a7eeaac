using System.Text;
using Massif.Get.Evtx;

namespace Massif.Mis.Edge.Processing.LogFiles;

/// <summary>The text of a log as UTF-8. Compression and encoding are recognized by content, at the first read.</summary>
/// <param name="input">The log. The caller disposes it.</param>
/// <param name="name">Its name in error messages.</param>
internal sealed class LogStream(Stream input, string name) : ReadOnlyStream
{
    /// <summary>The most layers of compression.</summary>
    public const int LayersMax = 3;

    /// <summary>The highest ratio of decompressed to compressed bytes, over all layers.</summary>
    public const int RatioMax = 500;

    /// <summary>The ratio applies only beyond this many decompressed bytes, because short repetitive logs can exceed it.</summary>
    public const int FreeBytes = 64 * 1024 * 1024;

    private readonly PeekStream _file = new(input);
    private readonly Stream? _seekable = input.CanSeek && input.Position == 0 ? input : null;
    private readonly List<Stream> _owned = [];
    private PeekStream? _utf16;
    private Stream? _text;

    /// <inheritdoc cref="LineReader.KeepsOrder"/>
    public bool KeepsOrder { get; set; }

    /// <summary>Gets whether it only decompresses, and so returns the bytes of the file from which the log was made.</summary>
    public bool OnlyDecompresses { get; init; }

    public bool IsEvtx => _text is EvtxLines;

    public override int Read(Span<byte> buffer)
    {
        var read = (_text ??= Open()).Read(buffer);
        var isCut = read == 0 && _utf16?.Position % 2 == 1;
        return isCut ? throw new LogFileException(name, "is truncated: it ends inside a UTF-16 character") : read;
    }

    protected override void Dispose(bool disposing)
    {
        if (disposing)
        {
            foreach (var stream in _owned) stream.Dispose();
            _file.Dispose();
        }

        base.Dispose(disposing);
    }

    /// <summary>Returns the first bytes. It does not wait for more than one line, because a pipe can be idle for a long time.</summary>
    private static ReadOnlySpan<byte> Head(PeekStream source)
    {
        var head = source.Peek(1);
        while (head.Length < Compression.MagicBytes && !head.Contains((byte)'\n'))
        {
            var length = head.Length;
            head = source.Peek(length + 1);
            if (head.Length == length) break;
        }

        return head;
    }

    private Stream Open()
    {
        var source = _file;
        for (var layers = 0; Compression.Of(Head(source)) is { } format; layers++)
        {
            if (format.Open is null) throw new LogFileException(name, $"is {format.Name}; supported are text, gzip, zstd, xz and bzip2");
            if (layers == LayersMax) throw new LogFileException(name, $"exceeds the limit of {LayersMax} nested layers of compression");
            source = Own(new PeekStream(Own(new Layer(format, source, _file, name))));
        }

        if (OnlyDecompresses) return source;
        if (Head(source).StartsWith(EvtxHeader.Magic))
            return Own(new EvtxLines(source, source == _file ? _seekable : null, name, KeepsOrder));
        source.SkipZeros(2);
        if (LogEncoding.Utf16Of(Head(source)) is not { } encoding) return source;
        _utf16 = source;
        return Own(Encoding.CreateTranscodingStream(source, encoding, Encoding.UTF8, leaveOpen: true));
    }

    private T Own<T>(T stream)
        where T : Stream
    {
        _owned.Add(stream);
        return stream;
    }

    /// <summary>One layer of compression. It enforces the ratio, and translates the decoders' many exception types.</summary>
    private sealed class Layer(Compression format, PeekStream source, PeekStream file, string name) : DecoderStream
    {
        private Stream? _decoder;
        private long _bytes;

        public override int Read(byte[] buffer, int offset, int count)
        {
            int read;
            try
            {
                read = Math.Max(0, (_decoder ??= format.Open!(source)).Read(buffer, offset, count));
            }
            catch (Exception failure) when (failure is not OutOfMemoryException)
            {
                source.Failure?.Throw(); // The cause is in the file system or in an outer layer.
                throw new LogFileException(name, source.IsOverrun
                    ? $"is truncated: the {format.Name} data ends unexpectedly after {source.Position} bytes"
                    : $"is corrupt: invalid {format.Name} data ({failure.Message.TrimEnd('.')})");
            }

            _bytes += read;
            if (_bytes <= FreeBytes || _bytes / RatioMax <= file.Position) return read;
            throw new LogFileException(
                name, $"exceeds the limit of {RatioMax} times its compressed size. If you trust it, decompress it first");
        }

        protected override void Dispose(bool disposing)
        {
            if (disposing) _decoder?.Dispose();
            base.Dispose(disposing);
        }
    }
}

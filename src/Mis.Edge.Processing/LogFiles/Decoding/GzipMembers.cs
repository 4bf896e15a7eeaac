using System.IO.Compression;

namespace Massif.Mis.Edge.Processing.LogFiles;

/// <summary>Decompresses all members of a gzip file, and fails unless the last one ends exactly where the file does.</summary>
/// <remarks>
/// <see cref="GZipStream"/> ignores both truncation and trailing data. So it gets one extra byte after the file, with which no member
/// begins. After a complete member it stops at that byte. Inside a member it decodes the byte or asks for more.
/// </remarks>
internal sealed class GzipMembers : ReadOnlyStream
{
    private readonly Terminated _source;
    private readonly GZipStream _decoder;

    public GzipMembers(Stream source)
    {
        _source = new(source);
        _decoder = new(_source, CompressionMode.Decompress);
    }

    public override int Read(Span<byte> buffer)
    {
        var read = _decoder.Read(buffer);
        if (_source.ReadsAtEnd > (read == 0 ? 1 : 0)) throw new EndOfStreamException();
        return read == 0 && _source.ReadsAtEnd == 0 ? throw new InvalidDataException("other data follows the last member") : read;
    }

    protected override void Dispose(bool disposing)
    {
        if (disposing)
        {
            _decoder.Dispose();
            _source.Dispose();
        }

        base.Dispose(disposing);
    }

    private sealed class Terminated(Stream source) : ReadOnlyStream
    {
        public int ReadsAtEnd { get; private set; }

        public override int Read(Span<byte> buffer)
        {
            var read = source.Read(buffer);
            if (read > 0 || buffer.IsEmpty || ++ReadsAtEnd > 1) return read;
            buffer[0] = 0xff;
            return 1;
        }
    }
}

using SharpCompress.Compressors;
using SharpCompress.Compressors.BZip2;

namespace Massif.Mis.Edge.Processing.LogFiles;

/// <summary>Decompresses all streams of a bzip2 file. The library's own loop ignores a truncated header after the first stream.</summary>
/// <param name="source">The file.</param>
internal sealed class Bzip2Streams(PeekStream source) : DecoderStream
{
    private BZip2Stream? _stream;

    public override int Read(byte[] buffer, int offset, int count)
    {
        source.IsExact = true;
        while (count > 0 && (_stream is not null || !source.Peek(1).IsEmpty))
        {
            _stream ??= BZip2Stream.Create(source, CompressionMode.Decompress, decompressConcatenated: false, leaveOpen: true);
            if (_stream.Read(buffer, offset, count) is > 0 and var read) return read;
            _stream.Dispose();
            _stream = null;
        }

        return 0;
    }

    protected override void Dispose(bool disposing)
    {
        if (disposing) _stream?.Dispose();
        base.Dispose(disposing);
    }
}

using System.Buffers;

namespace Massif.Archive.Sql;

/// <summary>Cuts rows into the chunks that a worker fetches. Their boundaries depend only on the rows.</summary>
/// <remarks>
/// Only one scan is open, however often a statement reads the table. DuckDB runs its scans one after another; should it return to one,
/// that scan starts again and skips what was sent.
/// </remarks>
internal sealed class ChunkSource(Func<ScanRequest, IEnumerable<ReadOnlyMemory<byte>>> scan) : IDisposable
{
    private const int FullBytes = 4 * 1024 * 1024;

    private readonly ArrayBufferWriter<byte> _chunk = new();
    private IEnumerator<ReadOnlyMemory<byte>>? _rows;
    private byte[] _request = [];
    private long _next;

    /// <summary>Returns a chunk, which is valid until the next call, and empty after the last row.</summary>
    public ReadOnlySpan<byte> Read(long number, ReadOnlySpan<byte> request)
    {
        if (_rows is null || number < _next || !request.SequenceEqual(_request))
        {
            _rows?.Dispose();
            (_request, _next) = (request.ToArray(), 0);
            _rows = scan(new(_request)).GetEnumerator();
        }

        for (; _next <= number; _next++)
        {
            _chunk.ResetWrittenCount();
            for (var row = 0; row < SqlWire.ChunkRows && _chunk.WrittenCount < FullBytes && _rows.MoveNext(); row++)
                _chunk.Write(_rows.Current.Span);
        }

        return _chunk.WrittenSpan;
    }

    public void Dispose() => _rows?.Dispose();
}

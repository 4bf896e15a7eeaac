using System.Buffers;

namespace Massif.Mis.Edge.Inputs.Collections;

/// <summary>Buffers the standard output of one run, so that a full spool does not make the program time out.</summary>
internal sealed class CollectionOutput
{
    /// <summary>The most bytes that are kept.</summary>
    public const int BytesMax = 1024 * 1024;

    /// <summary>The most lines that become events.</summary>
    public const int LinesMax = 10_000;

    private readonly ArrayBufferWriter<byte> _bytes = new();
    private readonly Lock _lock = new(); // A process that the program leaves behind can still write.
    private long _total;

    /// <summary>Reads to the end, so that the program never blocks.</summary>
    public async Task ReadAsync(Stream output)
    {
        var buffer = new byte[16 * 1024];
        try
        {
            while (await output.ReadAsync(buffer, CancellationToken.None) is > 0 and var length)
            {
                lock (_lock)
                {
                    _bytes.Write(buffer.AsSpan(0, Math.Min(length, BytesMax - _bytes.WrittenCount)));
                    _total += length;
                }
            }
        }
        catch (Exception closed) when (closed is IOException or ObjectDisposedException or OperationCanceledException)
        {
            // The run has ended.
        }
    }

    /// <summary>Returns the lines that are not empty, and the number of bytes beyond the limits.</summary>
    public (List<ReadOnlyMemory<byte>> Lines, long Dropped) Take()
    {
        lock (_lock)
        {
            var (lines, rest) = (new List<ReadOnlyMemory<byte>>(), _bytes.WrittenMemory);
            var beyond = _total - rest.Length;
            while (!rest.IsEmpty && lines.Count < LinesMax)
            {
                var end = rest.Span.IndexOf((byte)'\n');
                if (end < 0 && beyond > 0) break; // The limit has cut this line.
                var line = (end < 0 ? rest : rest[..end]).TrimEnd((byte)'\r');
                rest = end < 0 ? default : rest[(end + 1)..];
                if (!line.IsEmpty) lines.Add(line);
            }

            return (lines, beyond + rest.Length);
        }
    }
}

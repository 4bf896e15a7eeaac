using System.Threading.Channels;
using Massif.Mis.Edge.Inputs.Sockets;

namespace Massif.Mis.Edge.Inputs.Beats;

/// <summary>Presents the chunks of a connection as a stream, one chunk at a time.</summary>
internal sealed class ChunkStream : AsyncReadStream
{
    private readonly Channel<(ReadOnlyMemory<byte> Bytes, TaskCompletionSource Processed)> _chunks =
        Channel.CreateBounded<(ReadOnlyMemory<byte>, TaskCompletionSource)>(1);

    private ReadOnlyMemory<byte> _rest;
    private TaskCompletionSource? _processed;

    /// <summary>Gets or sets after how many bytes the stream appears to end; null for no limit.</summary>
    public long? Remaining { get; set; }

    /// <summary>Hands over a chunk. The task completes when the reader has processed it and asks for more.</summary>
    public Task OfferAsync(ReadOnlyMemory<byte> bytes)
    {
        var processed = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _chunks.Writer.TryWrite((bytes, processed)); // There is room, because the previous chunk was processed.
        return processed.Task;
    }

    /// <summary>Signals the end of the connection.</summary>
    public void End() => _chunks.Writer.TryComplete();

    /// <exception cref="ChannelClosedException">The connection has ended.</exception>
    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        cancellationToken.ThrowIfCancellationRequested();
        if (Remaining == 0 || buffer.IsEmpty) return 0;
        if (_rest.IsEmpty)
        {
            _rest = default; // An idle connection keeps no buffer.
            _processed?.TrySetResult();
            (_rest, _processed) = await _chunks.Reader.ReadAsync(cancellationToken);
        }

        var count = (int)Math.Min(Math.Min(buffer.Length, _rest.Length), Remaining ?? long.MaxValue);
        _rest[..count].CopyTo(buffer);
        _rest = _rest[count..];
        Remaining -= count;
        return count;
    }
}

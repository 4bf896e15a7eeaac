using System.Net.Sockets;
using Massif.Storage;

namespace Massif.Reb.Links;

/// <summary>
/// The stream between TLS and the socket. TLS reads and writes single records of 16 KiB; this stream combines many of them into one
/// system call. Before <see cref="StartBuffering"/> it uses no buffers, because the peer is not authenticated yet.
/// </summary>
/// <remarks>One reader and one writer at a time, as for a socket.</remarks>
internal sealed class TransportStream(Socket socket) : SequentialStream
{
    private const int BufferBytes = 256 * 1024;

    private byte[] _in = [];
    private byte[] _out = [];
    private int _inStart;
    private int _inEnd;
    private int _outEnd;

    /// <inheritdoc />
    public override bool CanWrite => true;

    /// <summary>Starts buffering; from now on the writer must flush, and nobody may block after a read or write.</summary>
    public void StartBuffering()
    {
        if (_in.Length > 0) return; // A carried connection may have data in its buffers.
        _in = GC.AllocateUninitializedArray<byte>(BufferBytes);
        _out = GC.AllocateUninitializedArray<byte>(BufferBytes);
        InlineReads.TryEnable(socket);
    }

    /// <inheritdoc />
    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        if (_inStart == _inEnd)
        {
            // TLS waits for data with an empty read. That fills the buffer too, which saves a system call.
            if (buffer.Length >= _in.Length) return await ReceiveAsync(buffer, cancellationToken);
            _inStart = 0;
            _inEnd = await ReceiveAsync(_in, cancellationToken);
        }

        var count = Math.Min(buffer.Length, _inEnd - _inStart);
        _in.AsSpan(_inStart, count).CopyTo(buffer.Span);
        _inStart += count;
        return count;
    }

    /// <inheritdoc />
    public override async ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default)
    {
        if (buffer.Length > _out.Length - _outEnd) await FlushAsync(cancellationToken);
        if (buffer.Length > _out.Length)
        {
            await SendAllAsync(buffer, cancellationToken);
            return;
        }

        buffer.Span.CopyTo(_out.AsSpan(_outEnd));
        _outEnd += buffer.Length;
    }

    /// <inheritdoc />
    public override async Task FlushAsync(CancellationToken cancellationToken)
    {
        if (_outEnd == 0) return;
        var count = _outEnd;
        _outEnd = 0;
        await SendAllAsync(_out.AsMemory(0, count), cancellationToken);
    }

    /// <inheritdoc />
    public override Task<int> ReadAsync(byte[] buffer, int offset, int count, CancellationToken cancellationToken) =>
        ReadAsync(buffer.AsMemory(offset, count), cancellationToken).AsTask();

    /// <inheritdoc />
    public override Task WriteAsync(byte[] buffer, int offset, int count, CancellationToken cancellationToken) =>
        WriteAsync(buffer.AsMemory(offset, count), cancellationToken).AsTask();

    /// <inheritdoc />
    public override void Flush() => throw new NotSupportedException("Links are asynchronous.");

    /// <inheritdoc />
    public override int Read(byte[] buffer, int offset, int count) => throw new NotSupportedException("Links are asynchronous.");

    /// <inheritdoc />
    public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException("Links are asynchronous.");

    /// <inheritdoc />
    protected override void Dispose(bool disposing)
    {
        if (disposing) socket.Dispose();
        base.Dispose(disposing);
    }

    // A peer that never lets a read wait, as with a stream of Pings, must not keep the thread that polls all sockets.
    private async ValueTask<int> ReceiveAsync(Memory<byte> buffer, CancellationToken cancel)
    {
        var receiving = socket.ReceiveAsync(buffer, cancel);
        if (receiving.IsCompleted) await InlineReads.LeavePollingThread();
        return await receiving;
    }

    private async ValueTask SendAllAsync(ReadOnlyMemory<byte> bytes, CancellationToken cancel)
    {
        while (!bytes.IsEmpty) bytes = bytes[await socket.SendAsync(bytes, cancel)..];
    }
}

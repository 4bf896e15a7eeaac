using Massif.Mis.Edge.Inputs.Sockets;

namespace Massif.Mis.Edge.Inputs;

/// <summary>The buffers for large chunks. Each has one user at a time: first the reader of a connection, then the host.</summary>
/// <remarks>
/// Under load chunks wait long enough to reach the oldest generation of the heap, where unused ones stay for seconds. A buffer that does
/// not come back is only garbage. Thread-safe.
/// </remarks>
/// <param name="most">Most buffers that are kept.</param>
internal sealed class ChunkBuffers(int most)
{
    private readonly Stack<byte[]> _free = []; // The last one may still be in the cache of the processor.
    private readonly Lock _gate = new();

    /// <summary>Returns a buffer of <see cref="TcpConnection.ChunkBytes"/>. It has the bytes of an earlier chunk.</summary>
    public byte[] Take()
    {
        lock (_gate)
            if (_free.TryPop(out var buffer)) return buffer;
        return GC.AllocateUninitializedArray<byte>(TcpConnection.ChunkBytes);
    }

    /// <summary>Takes back a buffer that nobody uses any more.</summary>
    public void Return(byte[] buffer)
    {
        lock (_gate)
            if (_free.Count < most) _free.Push(buffer);
    }
}

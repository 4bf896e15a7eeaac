using Massif.Storage;

namespace Massif.Mis.Edge.Inputs.Sockets;

/// <summary>The base of streams that can only be read, sequentially and asynchronously.</summary>
internal abstract class AsyncReadStream : SequentialStream
{
    public abstract override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default);

    public override int Read(byte[] buffer, int offset, int count) => throw new NotSupportedException();
}

namespace Massif.Mis.Edge.Inputs.Sockets;

/// <summary>Returns the bytes that were already read from a stream, and then its rest.</summary>
/// <param name="start">What was read.</param>
/// <param name="rest">The stream, which stays open.</param>
/// <param name="onRead">Receives the length of each further read from that stream.</param>
internal sealed class ResumedStream(ReadOnlyMemory<byte> start, Stream rest, Action<int> onRead) : AsyncReadStream
{
    private ReadOnlyMemory<byte> _start = start;

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        if (_start.IsEmpty)
        {
            var read = await rest.ReadAsync(buffer, cancellationToken);
            onRead(read);
            return read;
        }

        var count = Math.Min(buffer.Length, _start.Length);
        _start[..count].CopyTo(buffer);
        _start = _start[count..];
        return count;
    }
}

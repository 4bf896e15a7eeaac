using Massif.Mis.Edge.Inputs.Http;
using Massif.Mis.Edge.Inputs.Sockets;

namespace Massif.Mis.Edge.Inputs.Forward;

/// <summary>A request that spans several reads. Its memory follows the bytes that have arrived, never the announced length.</summary>
internal sealed class PartialRequest : IDisposable
{
    private const int MaxPeriods = 4; // Two minutes for a whole request.

    private readonly WaitingMemory.Request _memory;
    private readonly int _maxCapacity;
    private readonly SessionLink _link;
    private readonly ITimer _timer;
    private byte[] _buffer = [];
    private volatile int _length;
    private volatile bool _hasWaited;
    private int _checkedLength;
    private int _periods;

    /// <summary>Starts to check the sender's rate, and closes the connection if that is too low.</summary>
    public PartialRequest(WaitingMemory.Request memory, int maxBytes, SessionLink link, TimeProvider time)
    {
        _memory = memory;
        _maxCapacity = maxBytes + TcpConnection.ChunkBytes; // The last read can contain the next request too.
        _link = link;
        _timer = time.CreateTimer(_ => CheckRate(), null, MinimumRate.Period, MinimumRate.Period);
    }

    /// <summary>Gets the bytes so far.</summary>
    public ReadOnlyMemory<byte> Bytes => _buffer.AsMemory(0, _length);

    /// <summary>Adds the bytes of a read, and waits for memory if necessary.</summary>
    public async ValueTask AppendAsync(ReadOnlyMemory<byte> bytes)
    {
        var length = _length + bytes.Length;
        if (length > _buffer.Length)
        {
            var capacity = (int)Math.Min(2L * length, _maxCapacity);
            var growing = _memory.GrowAsync(capacity, _link.Closed);
            var mustWait = !growing.IsCompleted;
            await growing;
            if (mustWait) _hasWaited = true;
            var larger = GC.AllocateUninitializedArray<byte>(capacity);
            Bytes.CopyTo(larger);
            _buffer = larger;
        }

        bytes.CopyTo(_buffer.AsMemory(_length));
        _length = length;
    }

    /// <summary>Stops checking the rate. The bytes stay valid.</summary>
    public void Dispose() => _timer.Dispose();

    private void CheckRate()
    {
        var length = _length;
        var arrived = length - _checkedLength;
        _checkedLength = length;
        if (_memory.IsWaiting || _hasWaited)
        {
            _hasWaited = false; // The listener caused the delay, and a sender without acknowledgments would lose its events.
            return;
        }

        if (arrived < MinimumRate.Bytes || ++_periods == MaxPeriods) _link.Close();
    }
}

using System.Buffers;
using System.Buffers.Binary;

namespace Massif.Replicated.Detection;

/// <summary>Decides when the windows of a tenant without events can expire. Otherwise only newer events displace old ones.</summary>
/// <remarks>
/// An edge that is down can still have events that complete a window. So the tenant counts as idle only after an hour in which all
/// its edges were up and sent nothing. After a week without a batch, it is idle in any case. It is part of the replicated state.
/// </remarks>
/// <param name="tenant">The number of the tenant, which spreads the work of many over time.</param>
/// <param name="hasEdgeDown">Returns whether an edge that serves the tenant is agreed to be down.</param>
internal sealed class IdleWindows(ushort tenant, Func<bool> hasEdgeDown)
{
    private const long Second = 1_000_000_000, Hour = 3_600 * Second, Week = 7 * 24 * Hour;
    private const long CheckInterval = 600 * Second;

    private long _lastBatch; // In agreed time; 0 for none.
    private long _lastBusy; // When the tenant last had a batch, or an edge that was down.

    public void OnBatch(long time) => _lastBatch = _lastBusy = time;

    /// <summary>Begins a cut. Returns the time before which no event is expected, and whether old logs can expire too.</summary>
    /// <returns>Null if nothing expires in this cut.</returns>
    public (long Until, bool IsFinal)? Advance(long previous, long time)
    {
        var offset = tenant * Second;
        if (_lastBatch == 0 || (time + offset) / CheckInterval == (previous + offset) / CheckInterval) return null;
        (_lastBatch, _lastBusy) = (Math.Min(_lastBatch, time), Math.Min(_lastBusy, time)); // Time can be reset (T18).
        if (time - _lastBatch >= Week) return (time - Hour, true);
        if (hasEdgeDown()) _lastBusy = time;
        return time - _lastBusy >= Hour ? (time - Hour, false) : null;
    }

    public void Write(IBufferWriter<byte> destination)
    {
        var bytes = destination.GetSpan(2 * sizeof(long));
        BinaryPrimitives.WriteInt64LittleEndian(bytes, _lastBatch);
        BinaryPrimitives.WriteInt64LittleEndian(bytes[sizeof(long)..], _lastBusy);
        destination.Advance(2 * sizeof(long));
    }

    public void Read(ReadOnlySpan<byte> state)
    {
        _lastBatch = BinaryPrimitives.ReadInt64LittleEndian(state);
        _lastBusy = BinaryPrimitives.ReadInt64LittleEndian(state[sizeof(long)..]);
    }
}

namespace Massif.Reb.Protocol;

/// <summary>What a machine of a paired edge has of one stream of the other one.</summary>
/// <param name="Incarnation">The incarnation; 0 if it has nothing.</param>
/// <param name="Kept">The highest seq that is durable here. Of those below, the replicas have what is not here.</param>
public readonly record struct CopyState(ulong Incarnation, ulong Kept);

/// <summary>
/// Sends the batches of one stream to the other machine of a paired edge, which keeps a copy until the replicas have them.
/// </summary>
/// <remarks>
/// Only durable batches are sent (P1): after a crash this machine could otherwise use their seqs for others. The other machine says how
/// far it is. What it does not confirm in time is sent again from there on, so lost and repeated messages do no harm (P2).
/// </remarks>
public sealed class CopySender
{
    /// <summary>Most bytes on their way: 4 MiB.</summary>
    public const long BytesUnderWayMax = 4 * 1024 * 1024;

    /// <summary>Most batches on their way: those of both streams fit into the queue of the other machine.</summary>
    public const int BatchesUnderWayMax = 12;

    /// <summary>When nothing was confirmed for this time, in milliseconds, the batches are sent again.</summary>
    public const int RepeatMs = 1_000;

    private readonly Queue<(ulong Seq, int Bytes)> _underWay = [];
    private ulong _incarnation;
    private long _bytes;
    private Instant _moved;
    private bool _isKnown;

    /// <summary>Gets the highest seq that the other machine has durably; 0 while that is not known.</summary>
    public ulong Kept { get; private set; }

    /// <summary>Returns the same if it is of this incarnation; otherwise 0.</summary>
    public ulong KeptOf(ulong incarnation) => incarnation == _incarnation ? Kept : 0;

    /// <summary>Gets the highest seq that was sent.</summary>
    public ulong Sent { get; private set; }

    private bool HasRoom => _bytes < BytesUnderWayMax && _underWay.Count < BatchesUnderWayMax;

    /// <summary>Gets whether something waits to be confirmed.</summary>
    public bool Waits => _underWay.Count > 0;

    /// <summary>The other machine says what it has.</summary>
    /// <param name="incarnation">The present incarnation here.</param>
    /// <param name="state">What it has.</param>
    /// <param name="now">The time.</param>
    public void OnState(ulong incarnation, in CopyState state, Instant now)
    {
        var kept = state.Incarnation == incarnation ? state.Kept : 0;
        var isLate = Waits && now >= _moved.PlusMilliseconds(RepeatMs);
        if (!_isKnown || incarnation != _incarnation || kept < Kept || (isLate && kept == Kept)) GoBackTo(kept, now);
        else if (kept > Kept) _moved = now;
        (_isKnown, _incarnation, Kept) = (true, incarnation, kept);
        while (_underWay.TryPeek(out var first) && first.Seq <= kept) _bytes -= _underWay.Dequeue().Bytes;
    }

    /// <summary>The other machine does not answer any more, so what it has is not known.</summary>
    public void OnAway()
    {
        _isKnown = false;
        GoBackTo(0, _moved);
        Kept = 0;
    }

    /// <summary>Returns whether a batch can be sent now, and which.</summary>
    /// <param name="incarnation">The present incarnation.</param>
    /// <param name="released">The highest seq that the replicas have; such batches need no copy.</param>
    /// <param name="durable">The highest durable seq.</param>
    /// <param name="bytesOf">Returns the length of a batch in bytes.</param>
    /// <param name="now">The time.</param>
    /// <param name="seq">The batch.</param>
    public bool TryNext(ulong incarnation, ulong released, ulong durable, Func<ulong, int> bytesOf, Instant now, out ulong seq)
    {
        seq = Math.Max(Sent, released) + 1;
        if (!_isKnown || incarnation != _incarnation || seq > durable || !HasRoom) return false;
        if (!Waits) _moved = now;
        var bytes = bytesOf(seq);
        (Sent, _bytes) = (seq, _bytes + bytes);
        _underWay.Enqueue((seq, bytes));
        return true;
    }

    private void GoBackTo(ulong kept, Instant now)
    {
        (Sent, _bytes, _moved) = (kept, 0, now);
        _underWay.Clear();
    }
}

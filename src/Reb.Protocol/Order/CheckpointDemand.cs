namespace Massif.Reb.Protocol;

/// <summary>Chooses the cuts after which to make a checkpoint for a peer that finds none, because the order never rests (T11).</summary>
/// <remarks>
/// Claims and statements cause cuts without batches, which never lead to a regular checkpoint. The choice depends on agreed time, so
/// that the replicas make the same checkpoint, and a faulty peer causes at most one per period.
/// </remarks>
public sealed class CheckpointDemand(int replicas)
{
    private const long Period = 10_000_000_000;
    private const int QueriesMin = 5; // Fewer suffice where the order rests.

    private readonly (ulong Batches, ulong Height, int Count)[] _queries = new (ulong, ulong, int)[replicas];
    private ReplicaSet _waiting;
    private long _period;

    /// <summary>Notes a query for checkpoints.</summary>
    /// <param name="peer">The sender.</param>
    /// <param name="batches">How many batches it has applied.</param>
    /// <param name="height">The last cut that is decided here.</param>
    /// <param name="hasRegular">Whether a regular checkpoint would help it.</param>
    public void OnQuery(ReplicaId peer, ulong batches, ulong height, bool hasRegular)
    {
        var last = _queries[peer.Index];
        var count = last.Batches == batches ? Math.Min(last.Count + 1, QueriesMin) : 1;
        _queries[peer.Index] = (batches, height, count);
        _waiting = count == QueriesMin && height != last.Height && !hasRegular ? _waiting.With(peer) : _waiting.Without(peer);
    }

    /// <summary>Notes that a peer is fetching a checkpoint, which a new one could replace.</summary>
    public void OnFetch(ReplicaId peer) => _waiting = _waiting.Without(peer);

    /// <summary>Notes the agreed time of an applied cut, in nanoseconds. Returns whether to make a checkpoint.</summary>
    public bool OnCut(long time)
    {
        if (time / Period == _period) return false;
        var isWanted = !_waiting.IsEmpty;
        (_period, _waiting) = (time / Period, default);
        return isWanted;
    }
}

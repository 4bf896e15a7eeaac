namespace Massif.Reb.Protocol;

/// <summary>Counts how far a replica's journal has got within its starts, so that peers can prove a loss of its end (R16).</summary>
/// <remarks>
/// A mark has one counter per peer. It is signed and durable before it is sent, and each peer returns the highest that it has. A counter
/// advances only after that peer has responded. So a replica that went back cannot overtake the mark of an absent peer, and needs no
/// history to judge a late response.
/// </remarks>
/// <param name="self">This replica.</param>
/// <param name="replicas">The number of replicas.</param>
public sealed class JournalMarks(ReplicaId self, int replicas)
{
    /// <summary>The shortest time between two marks, and the longest that a record waits for one, in milliseconds.</summary>
    public const int IntervalMs = 100;

    private readonly ulong[] _counters = new ulong[replicas];
    private ReplicaSet _responded; // Since their counter last advanced.
    private ReplicaSet _outdated; // Their counter is older than the last record.
    private Instant? _due; // Null unless the journal has grown since the last mark.
    private Instant _earliest;

    /// <summary>Gets the counters of the current mark, by replica index.</summary>
    public ReadOnlySpan<ulong> Counters => _counters;

    /// <summary>Gets when <see cref="TryAdvance"/> is due; null while the journal is idle.</summary>
    public Instant? NextDeadline => _due ?? ((_responded.Bits & _outdated.Bits) != 0 ? _earliest : null);

    /// <summary>Restores a mark from the journal.</summary>
    public void Restore(ReadOnlySpan<ulong> mark)
    {
        for (var i = 0; i < _counters.Length; i++) _counters[i] = Math.Max(_counters[i], mark[i]);
    }

    /// <summary>Notes that the journal has grown by something other than marks.</summary>
    public void OnRecords(Instant now)
    {
        _due ??= now.PlusMilliseconds(IntervalMs);
        _outdated = ReplicaSet.FirstOf(replicas).Without(self);
    }

    /// <summary>Returns whether a mark is due. The host then logs <see cref="Counters"/>, and sends them to all peers.</summary>
    /// <param name="now">The time.</param>
    /// <param name="endsRound">Whether the journal is about to sync the last record of a round, with which a mark costs no sync.</param>
    public bool TryAdvance(Instant now, bool endsRound)
    {
        if (NextDeadline is not { } due || now < (endsRound ? _earliest : due)) return false;
        foreach (var peer in _outdated)
        {
            if (!_responded.Contains(peer)) continue;
            _counters[peer.Index]++;
            _responded = _responded.Without(peer);
            _outdated = _outdated.Without(peer);
        }

        _due = null;
        _earliest = now.PlusMilliseconds(IntervalMs);
        return true;
    }

    /// <summary>Handles a peer's response. Returns false if it proves that the journal has lost records.</summary>
    /// <param name="peer">The sender.</param>
    /// <param name="mark">A mark with a valid signature of this replica; empty if the peer has none.</param>
    public bool OnResponse(ReplicaId peer, ReadOnlySpan<ulong> mark)
    {
        for (var i = 0; i < mark.Length; i++)
            if (mark[i] > _counters[i]) return false;
        _responded = _responded.With(peer);
        return true;
    }
}

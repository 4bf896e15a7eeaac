namespace Massif.Reb.Protocol;

/// <summary>Sends the state of one replica as a voter to the others.</summary>
public interface IVoterEffects
{
    /// <summary>Sends the state at once. It does not depend on any record, so it need not wait for the disk.</summary>
    void SendState(ReplicaSet to, VoterState state);
}

/// <summary>Tells the peers of a replica whether it can vote, and keeps what they have told.</summary>
/// <remarks>
/// A replica tells its state when a link comes up, when the state changes, and every <see cref="RepeatMs"/>. A peer counts only while
/// the link to it is up and its last message is younger than <see cref="SilentAfterMs"/>. A Byzantine replica may lie about itself, but
/// not about others.
/// </remarks>
public sealed class VoterTable
{
    /// <summary>Milliseconds between two messages to a peer if nothing changes.</summary>
    public const int RepeatMs = 1_000;

    /// <summary>
    /// Milliseconds after which a peer that says nothing no longer counts: three lost messages, as for the Pings of a link. With the
    /// second until the next look this is less than the five seconds in which health must be red.
    /// </summary>
    public const int SilentAfterMs = 3_000;

    private readonly ReplicaId _self;
    private readonly ReplicaSet _peers;
    private readonly (VoterState State, Instant At)[] _told;
    private Instant _next;

    /// <summary>Creates the table of a replica; all others are silent.</summary>
    public VoterTable(ReplicaId self, Quorums quorums)
    {
        Invariant.Holds(self.Index < quorums.Replicas);
        _self = self;
        _peers = ReplicaSet.FirstOf(quorums.Replicas).Without(self);
        _told = new (VoterState, Instant)[quorums.Replicas];
    }

    /// <summary>Gets the state of this replica.</summary>
    public VoterState Own { get; private set; } = VoterState.Starting;

    /// <summary>Gets when the next call of <see cref="EndTurn"/> is needed.</summary>
    public Instant NextDeadline => _next;

    /// <summary>Returns the state of a replica.</summary>
    public VoterState StateOf(ReplicaId replica, Instant now)
    {
        if (replica == _self) return Own;
        var (state, at) = _told[replica.Index];
        return now < at.PlusMilliseconds(SilentAfterMs) ? state : VoterState.Silent;
    }

    /// <summary>A peer tells its state.</summary>
    public Verdict OnState(ReplicaId from, VoterState state, Instant now)
    {
        if (!_peers.Contains(from) || state is VoterState.Silent or > VoterState.DiskFails) return Verdict.NotEntitled;
        _told[from.Index] = (state, now);
        return Verdict.Accepted;
    }

    /// <summary>The link to a peer came up or went down. What it told before no longer counts.</summary>
    public void OnLink(ReplicaId peer, bool isUp, IVoterEffects effects)
    {
        _told[peer.Index] = default;
        if (isUp) effects.SendState(ReplicaSet.Of(peer), Own);
    }

    /// <summary>Ends a turn: tells the peers the state of this replica if it has changed or the last message is old.</summary>
    /// <remarks>It repeats the state early at <paramref name="along"/>, when other frames wake the peers anyway.</remarks>
    public void EndTurn(VoterState own, Instant now, IVoterEffects effects, Instant? along = null)
    {
        if (own == Own && now < _next) return;
        (Own, _next) = (own, now.PlusMilliseconds(RepeatMs));
        if (along is { } early && now < early && early < _next) _next = early;
        effects.SendState(_peers, own);
    }
}

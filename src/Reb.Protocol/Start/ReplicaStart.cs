namespace Massif.Reb.Protocol;

/// <summary>Checks at the start of a replica whether its vote log is complete, and answers the starts of its peers (R13).</summary>
/// <remarks>
/// A replica announces its start. Each peer stores the announcement durably, and answers with the highest earlier start that it knew
/// and its signature. Votes may be sent when <see cref="Quorums.Available"/> replicas, including this one, have stored the start. If
/// a peer knows an earlier start with an equal or higher counter, the log of this replica is an old copy or was lost. This also
/// covers an empty log, which begins with counter 1. The overlap of the sets is sufficient for k ≤ 1. If a start was never settled,
/// the next start continues it under the same mark: no vote was sent in it, and a crash cannot overwrite the knowledge of the peers.
/// </remarks>
public sealed class ReplicaStart
{
    /// <summary>
    /// Most new starts of a peer per minute. Each is a journal record, and a Byzantine peer could announce thousands per second.
    /// </summary>
    private const int StartsPerMinute = 60;

    private readonly ReplicaId _self;
    private readonly Quorums _quorums;
    private readonly int _rtoMs, _rtoMaxMs;
    private readonly (StartMark Known, StartMark Earlier)[] _peers;
    private readonly (Instant Ends, int Count)[] _recent; // New starts of each peer in the current minute.
    private StartMark _settled;
    private ReplicaSet _stored;
    private int _attempt;

    /// <summary>Creates the core. Restore its state, then call <see cref="Begin"/>. Time-outs are in milliseconds.</summary>
    public ReplicaStart(ReplicaId self, Quorums quorums, int rtoMs = 50, int rtoMaxMs = 1_000)
    {
        Invariant.Holds(self.Index < quorums.Replicas);
        (_self, _quorums, _rtoMs, _rtoMaxMs) = (self, quorums, rtoMs, rtoMaxMs);
        _peers = new (StartMark, StartMark)[quorums.Replicas];
        _recent = new (Instant, int)[quorums.Replicas];
    }

    /// <summary>Gets whether votes may be sent, because enough peers know this start.</summary>
    public bool IsSettled { get; private set; }

    /// <summary>Gets whether this replica sends no ECHO in this epoch, because its vote log was lost or old.</summary>
    public bool EchoForbidden { get; private set; }

    /// <summary>Gets the current start; its counter is part of STATUS.</summary>
    public StartMark Mark { get; private set; }

    /// <summary>Gets when <see cref="OnDeadline"/> is due; null when settled.</summary>
    public Instant? NextDeadline { get; private set; }

    /// <summary>Restores a start of this replica from the journal.</summary>
    public void RestoreStart(StartMark mark, bool settled)
    {
        if (mark.Counter >= Mark.Counter) Mark = mark; // An incomplete snapshot may begin with an older start.
        if (settled) _settled = mark;
    }

    /// <summary>Restores a peer's start from the journal.</summary>
    public void RestorePeerStart(ReplicaId peer, StartMark mark, StartMark earlier) => _peers[peer.Index] = (mark, earlier);

    /// <summary>Restores that ECHO is forbidden in this epoch.</summary>
    public void RestoreEchoForbidden() => EchoForbidden = true;

    /// <summary>Writes the live state to a new journal file.</summary>
    public void Snapshot(IStartRecords records)
    {
        if (!_settled.IsNone) records.LogStart(_settled, settled: true);
        if (Mark != _settled) records.LogStart(Mark, settled: false);
        if (EchoForbidden) records.LogEchoForbidden();
        for (byte i = 0; i < _peers.Length; i++)
            if (!_peers[i].Known.IsNone) records.LogPeerStart(new(i), _peers[i].Known, _peers[i].Earlier);
    }

    /// <summary>
    /// Begins a start: continues an open one, or creates one with the next counter and <paramref name="nonce"/>, and announces it.
    /// </summary>
    public void Begin(ulong nonce, Instant now, IStartEffects effects)
    {
        if (Mark == _settled) Open(new(Mark.Counter + 1, nonce), effects);
        _stored = ReplicaSet.Of(_self);
        Announce(now, effects);
        if (_quorums.Replicas == 1) Settle(effects); // Nobody else could know of votes.
    }

    /// <summary>A peer announces a start; <paramref name="validSignature"/> says whether its signature is valid.</summary>
    /// <remarks>The host sends the answer after the sync of this turn, with the signature of the earlier start.</remarks>
    public Verdict OnAnnouncement(
        ReplicaId from, in StartAnnouncement announcement, bool validSignature, Instant now, IStartEffects effects)
    {
        if (from.Index >= _peers.Length || from == _self || announcement.Replica != from) return Verdict.NotEntitled;
        if (announcement.Mark.IsNone) return Verdict.NotEntitled;
        if (!validSignature) return Verdict.BadSignature;

        ref var peer = ref _peers[from.Index];
        var mark = announcement.Mark;
        var earlier = mark == peer.Known ? peer.Earlier : peer.Known; // A repeated announcement gets the same answer.
        if (mark.Counter > peer.Known.Counter)
        {
            if (!IsWithinRate(from, now)) return Verdict.Refused; // A correct peer announces it again.
            peer = (mark, peer.Known);
            effects.LogPeerStart(from, mark, earlier);
        }

        effects.SendStartAnswer(from, mark, earlier);
        return Verdict.Accepted;
    }

    /// <summary>
    /// A peer has stored this start. <paramref name="validSignature"/> says whether the earlier start in the answer has a valid
    /// signature of this replica; pass true if there is no earlier start. <paramref name="nonce"/> must be new. It is used if the
    /// answer shows that a new start is needed.
    /// </summary>
    public Verdict OnAnswer(ReplicaId from, in StartAnswer answer, bool validSignature, ulong nonce, Instant now, IStartEffects effects)
    {
        if (from.Index >= _peers.Length || from == _self || answer.Announced.Replica != _self) return Verdict.NotEntitled;
        if (answer.Announced.Mark != Mark) return Verdict.Old;
        if (_stored.Contains(from)) return Verdict.Duplicate;
        if (!validSignature) return Verdict.BadSignature;
        if (answer.Earlier == Mark) return Verdict.NotEntitled; // The current start is not an earlier one, and must not forbid ECHO.

        if (answer.Earlier.Counter >= Mark.Counter) // The log is old or was lost; without a log the counter is 1.
        {
            ForbidEcho(effects);
            Open(new(answer.Earlier.Counter + 1, nonce), effects); // Higher than all known counters, so that peers accept its STATUS.
            _stored = ReplicaSet.Of(_self);
            _attempt = 0;
            Announce(now, effects);
            return Verdict.Accepted;
        }

        _stored = _stored.With(from);
        if (!IsSettled && _stored.Count >= _quorums.Available) Settle(effects);
        return Verdict.Accepted;
    }

    /// <summary>A node has proved that the journal has lost its end (R16, R17). <paramref name="nonce"/> must be new.</summary>
    public void OnLoss(ulong nonce, Instant now, IStartEffects effects)
    {
        ForbidEcho(effects);
        if (!IsSettled) return;
        Open(new(Mark.Counter + 1, nonce), effects); // Within one start, peers accept no STATUS that goes back.
        Begin(nonce, now, effects);
    }

    /// <summary>A link to a peer is up. The announcement is sent again if the peer has not answered.</summary>
    public void OnPeerConnected(ReplicaId peer, IStartEffects effects)
    {
        if (Mark.IsNone || _stored.IsEmpty || _stored.Contains(peer)) return;
        effects.SendStart(ReplicaSet.Of(peer), Mark);
    }

    /// <summary>Repeats the announcement to peers that have not answered.</summary>
    public void OnDeadline(Instant now, IStartEffects effects)
    {
        if (NextDeadline is { } due && now >= due) Announce(now, effects);
    }

    private bool IsWithinRate(ReplicaId peer, Instant now)
    {
        ref var recent = ref _recent[peer.Index];
        if (now >= recent.Ends) recent = (now.PlusMilliseconds(60_000), 0);
        return ++recent.Count <= StartsPerMinute;
    }

    private void Open(StartMark mark, IStartEffects effects)
    {
        Mark = mark;
        IsSettled = false;
        effects.LogStart(mark, settled: false);
    }

    private void Announce(Instant now, IStartEffects effects)
    {
        var silent = new ReplicaSet(ReplicaSet.FirstOf(_quorums.Replicas).Bits & ~_stored.Bits);
        effects.SendStart(silent, Mark);
        NextDeadline = now.PlusMilliseconds(Math.Min(_rtoMaxMs, _rtoMs << Math.Min(_attempt++, 10)));
    }

    private void Settle(IStartEffects effects)
    {
        IsSettled = true;
        NextDeadline = null;
        _settled = Mark;
        effects.LogStart(Mark, settled: true);
    }

    private void ForbidEcho(IStartEffects effects)
    {
        if (EchoForbidden) return;
        EchoForbidden = true;
        effects.LogEchoForbidden();
    }
}

namespace Massif.Reb.Protocol;

/// <content>Start, restore and snapshot (R11, R13).</content>
public sealed partial class ReliableBroadcast
{
    /// <summary>
    /// Restores an incarnation from a journal record. Call all Restore methods before <see cref="Start"/> and in journal order.
    /// </summary>
    /// <remarks>
    /// Reading begins at the second-newest snapshot or earlier, because deliveries that were not durable at the time of a snapshot
    /// are before it. Each older file that is read adds decided digests to the memory. For older instances this replica answers
    /// GONE.
    /// </remarks>
    public void RestoreIncarnation(in IncarnationRecord incarnation)
    {
        Invariant.Holds(!_started);
        var window = _streams.Find(incarnation.Incarnation) ?? _streams.Enrol(incarnation);
        Invariant.Holds(window.Low > incarnation.Durable); // Otherwise deliveries before this snapshot would be missing.
    }

    /// <summary>Restores that a payload is held.</summary>
    public void RestorePayload(in InstanceId instance, in Digest digest, int length)
    {
        if (Restored(instance) is { } open) open.Hold(digest, length);
    }

    /// <summary>Restores a vote of this replica.</summary>
    public void RestoreVote(in Vote vote)
    {
        if (Restored(vote.Instance) is not { } open) return;
        if (vote.Kind == VoteKind.Echo && !open.Holds(vote.Digest)) return; // Incomplete write: the ECHO was never sent (R3).
        open.Record(_self, vote.Kind, vote.Digest);
        if (vote.Kind == VoteKind.Echo) open.Initial = vote.Digest;
        open.Window.RaiseTop(open.Seq);
    }

    /// <summary>
    /// Restores a delivery. If it does not follow the last one, records between them were lost in an incomplete write, so it was
    /// never durable.
    /// </summary>
    public void RestoreDelivered(in InstanceId instance, in Digest digest, int length, in Digest chain)
    {
        Invariant.Holds(!_started);
        if (WindowFor(instance) is not { } window || window.Low != instance.Seq) return;
        window.Advance(digest, length, chain);
        window.ForgetDurable(instance.Seq, chain);
    }

    /// <summary>Writes the live state to a new journal file. Later records of the file continue from it.</summary>
    /// <remarks>
    /// The snapshot claims nothing that is not durable. A vote is left out only when its payload and a low above it are durable
    /// (R11).
    /// </remarks>
    public void Snapshot(IStateSink sink)
    {
        foreach (var window in _streams.Incarnations)
        {
            sink.Incarnation(new(window.Incarnation, window.Durable, window.DurableChain, window.ByInitial));
            for (var seq = window.Durable + 1; seq < window.End; seq++)
                if (window.Find(seq) is { } open) Write(open, sink);
        }
    }

    /// <summary>The start of the replica is settled (R13). From now on inputs count, and everything is announced.</summary>
    public void Start(ulong startCounter, bool echoForbidden, Instant now, IBroadcastEffects effects)
    {
        _started = true;
        EchoForbidden = echoForbidden;
        RestorePlaces();
        _announcer.StartCounter = startCounter;
        _announcer.Start(now, effects);
    }

    /// <summary>The start is open again (R13). Inputs are refused as early until the next call of <see cref="Start"/>.</summary>
    public void Suspend() => _started = false;

    private void Write(Instance open, IStateSink sink)
    {
        var id = open.Id(_options.Epoch);
        for (var i = 0; i < open.HeldCount; i++) sink.Payload(id, open.HeldAt(i).Digest, open.HeldAt(i).Length);
        if (open.OwnEcho is { } echo) sink.Vote(new(VoteKind.Echo, id, echo));
        if (open.OwnReady is { } ready) sink.Vote(new(VoteKind.Ready, id, ready));
    }

    /// <summary>Returns the instance of a restored record; null if it is already delivered or belongs to another epoch.</summary>
    private Instance? Restored(in InstanceId instance)
    {
        Invariant.Holds(!_started);
        if (WindowFor(instance) is not { } window || instance.Seq < window.Low) return null;
        return window.FindOrOpen(instance.Seq); // Throws beyond the ring: reading began too late, and votes would be lost.
    }

    /// <summary>
    /// An incarnation that was enrolled after the last snapshot has no record of its own. Its first payload or vote enrols it.
    /// </summary>
    private StreamWindow? WindowFor(in InstanceId instance)
    {
        if (instance.Epoch != _options.Epoch) return null;
        return _streams.Find(instance.Incarnation) ?? _streams.Enrol(new(instance.Incarnation, 0, default, ByInitial: true));
    }
}

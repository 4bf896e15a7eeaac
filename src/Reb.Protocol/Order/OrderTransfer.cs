namespace Massif.Reb.Protocol;

/// <summary>What <see cref="OrderTransfer"/> asks its host to do.</summary>
public interface IOrderTransferEffects
{
    /// <summary>Asks which checkpoints of the order there are.</summary>
    void SendCheckpointQuery(ReplicaSet to);

    /// <summary>Asks for the state of a checkpoint from a byte on.</summary>
    void SendCheckpointFetch(ReplicaId to, in CheckpointOffer checkpoint, int offset);
}

/// <summary>If a batch of the order can no longer be had, moves the replica to the newest checkpoint that f + 1 peers name (T11).</summary>
/// <remarks>
/// What <see cref="Quorums.OneCorrect"/> name alike is the state of a correct replica. The whole state comes from one of them: when it is
/// slow, or its bytes are not what was named, the next one is asked. When all were asked, the search begins again.
/// </remarks>
public sealed class OrderTransfer(ReplicaId self, Quorums quorums, int timeOutMs = 1_000, int stateBytesMax = 256 * 1024 * 1024)
{
    /// <summary>
    /// Gets the rule that says whether a checkpoint is that of a correct replica, from who names it. Default: f + 1 replicas. A replica
    /// that lacks the first state of its epoch has more ways to know (T13).
    /// </summary>
    public Func<CheckpointOffer, ReplicaSet, bool> IsTrue { get; init; } = (_, who) => who.Count >= quorums.OneCorrect;

    /// <summary>Most checkpoints that are remembered of one peer: a correct one names fewer.</summary>
    private const int OffersPerPeer = CheckpointRetention.Most;

    private const int TimeOutsPerPart = 5;

    private readonly Dictionary<CheckpointOffer, ReplicaSet> _offers = [];
    private readonly int[] _named = new int[quorums.Replicas];
    private ReplicaSet _asked;
    private ReplicaId _source;
    private int _offset;
    private int _timeOuts; // Of the part that is awaited.

    /// <summary>Gets whether a checkpoint is being looked for.</summary>
    public bool IsActive => NextDeadline is not null;

    /// <summary>Gets the checkpoint whose state is being fetched; null while there is none.</summary>
    public CheckpointOffer? Chosen { get; private set; }

    /// <summary>Gets when <see cref="OnDeadline"/> is due; null while nothing is looked for.</summary>
    public Instant? NextDeadline { get; private set; }

    /// <summary>Gets how many checkpoints were rejected because at most f peers offered them.</summary>
    public long Unattested { get; private set; }

    /// <summary>Begins to look for a checkpoint; nothing when that is under way.</summary>
    public void Begin(Instant now, IOrderTransferEffects effects)
    {
        if (!IsActive) Query(now, effects);
    }

    /// <summary>Returns whether f + 1 peers offer another state for the same cut.</summary>
    public bool IsContested(CheckpointOffer offer) =>
        _offers.Any(other => other.Key.Chain == offer.Chain && other.Key.Seq == offer.Seq && other.Key.State != offer.State
            && other.Value.Count >= quorums.OneCorrect);

    /// <summary>Ends the search: the replica got on without.</summary>
    public void End() => (NextDeadline, Chosen) = (null, null);

    /// <summary>A peer names a checkpoint that it holds.</summary>
    public Verdict OnOffer(ReplicaId from, in CheckpointOffer offer)
    {
        if (from.Index >= quorums.Replicas || from == self) return Verdict.NotEntitled;
        // A source that has replaced the chosen checkpoint responds with its newer ones. Further requests to it would be in vain.
        if (Chosen is not null && from == _source && !_offers.GetValueOrDefault(offer).Contains(from)) _timeOuts = TimeOutsPerPart;
        if (!IsActive || Chosen is not null) return Verdict.NotWanted;
        if (offer.Length < 1 || offer.Length > stateBytesMax) return Verdict.TooLarge;
        var who = _offers.GetValueOrDefault(offer);
        if (who.Contains(from)) return Verdict.Duplicate;
        if (_named[from.Index]++ >= OffersPerPeer) return Verdict.Refused;
        _offers[offer] = who.With(from);
        return Verdict.Accepted;
    }

    /// <summary>
    /// A part of the state came. <paramref name="isLast"/>: the host looks at the whole and calls <see cref="Completed"/>.
    /// </summary>
    public Verdict OnPart(ReplicaId from, ulong seq, int offset, int count, Instant now, IOrderTransferEffects effects, out bool isLast)
    {
        isLast = false;
        if (Chosen is not { } chosen || from != _source || seq != chosen.Seq || offset != _offset) return Verdict.NotWanted;
        if (count != Math.Min(CheckpointOffer.PartBytes, chosen.Length - offset)) return Verdict.NotWanted;
        (_offset, _timeOuts) = (_offset + count, 0);
        isLast = _offset == chosen.Length;
        if (!isLast) Fetch(now, effects);
        return Verdict.Accepted;
    }

    /// <summary>The state is whole. When it is not what was named, or cannot be read, the next peer is asked.</summary>
    public void Completed(ReceivedState state, Instant now, IOrderTransferEffects effects)
    {
        if (state == ReceivedState.Taken) End();
        else AskNext(now, effects);
    }

    /// <summary>A deadline passed: chooses a checkpoint, or goes on with the next peer.</summary>
    public void OnDeadline(Instant now, IOrderTransferEffects effects)
    {
        if (NextDeadline is not { } due || now < due) return;
        if (Chosen is null) Choose();
        else if (_timeOuts++ < TimeOutsPerPart)
        {
            Fetch(now, effects); // The peer limits its rate; what it has sent is not lost.
            return;
        }

        AskNext(now, effects);
    }

    private void Query(Instant now, IOrderTransferEffects effects)
    {
        _offers.Clear();
        Array.Clear(_named);
        (Chosen, _asked) = (null, default);
        NextDeadline = now.PlusMilliseconds(timeOutMs);
        effects.SendCheckpointQuery(ReplicaSet.FirstOf(quorums.Replicas).Without(self));
    }

    /// <summary>Takes the newest checkpoint that enough peers name alike.</summary>
    private void Choose()
    {
        Unattested += _offers.Count(one => one.Value.Count < quorums.OneCorrect && !IsTrue(one.Key, one.Value));
        foreach (var (offer, who) in _offers)
            if (IsTrue(offer, who) && !(offer.Seq <= Chosen?.Seq)) Chosen = offer;
    }

    private void AskNext(Instant now, IOrderTransferEffects effects)
    {
        if (Chosen is { } chosen)
        {
            foreach (var peer in _offers[chosen])
            {
                if (_asked.Contains(peer)) continue;
                (_source, _asked, _offset, _timeOuts) = (peer, _asked.With(peer), 0, 0);
                Fetch(now, effects);
                return;
            }
        }

        Query(now, effects);
    }

    private void Fetch(Instant now, IOrderTransferEffects effects)
    {
        NextDeadline = now.PlusMilliseconds(timeOutMs);
        effects.SendCheckpointFetch(_source, Chosen!.Value, _offset);
    }
}

namespace Massif.Reb.Protocol;

/// <content>Catching up along the chained digest: serving pages of digests, and deciding those that are proved (R11).</content>
public sealed partial class ReliableBroadcast
{
    /// <summary>Gets the most memory that one incarnation needs to catch up along the chained digest, in bytes.</summary>
    public long CatchUpBytesMax => ChainCatchUp.BytesMax(_quorums.Replicas);

    /// <summary>A peer requests the digests of <paramref name="count"/> delivered batches from <paramref name="first"/> on.</summary>
    public Verdict OnDigestsQuestion(ReplicaId from, in InstanceId first, int count, Instant now, IBroadcastEffects effects)
    {
        if (Refuse(from, first) is { } refused) return refused;
        if (count < 1 || count > _options.Window) return Verdict.NotEntitled;
        if (_streams.Find(first.Incarnation) is not { } window) return Verdict.UnknownIncarnation;
        var isGone = first.Seq < window.Floor; // Digests without payloads would not help the peer.
        if (!isGone && first.Seq + (ulong)count > window.Low) return Verdict.Early;
        var lookUps = isGone ? 1 : (count / _options.CheckpointInterval) + 2; // The range may begin and end inside a page of the journal.
        if (!_fetchServer.Allow(from, lookUps * LookUpBytes, now)) return Verdict.Refused;
        if (isGone) effects.SendGone(from, window.Id(_options.Epoch, window.Floor));
        else effects.Transfer.SendDigests(from, first, count);
        return Verdict.Accepted;
    }

    /// <summary>The answer of a peer: the digests of its batches from <paramref name="first"/> on.</summary>
    public Verdict OnDigests(ReplicaId from, in InstanceId first, ReadOnlySpan<Digest> digests, Instant now, IBroadcastEffects effects)
    {
        if (Refuse(from, first) is { } refused) return refused;
        if (_streams.Find(first.Incarnation) is not { } window) return Verdict.UnknownIncarnation;
        var verdict = _catchUp.PageArrived(from, window, first.Seq, digests, now, effects.Transfer, out var areDecided);
        for (var i = 0; areDecided && i < digests.Length; i++)
        {
            var seq = first.Seq + (ulong)i;
            if (seq >= window.Low) DecideProved(window.FindOrOpen(seq), digests[i], now, effects);
        }

        return verdict;
    }

    /// <summary>
    /// A correct replica has delivered this digest, which is all that f + 1 DONE prove too. So the same follows: READY, the decision, and
    /// FETCH from the peers that announce DONE (R6, R7).
    /// </summary>
    private void DecideProved(Instance open, in Digest digest, Instant now, IBroadcastEffects effects)
    {
        ReadyOnce(open, digest, now, effects);
        Invariant.Holds(open.OwnReady == digest); // Another one is possible only with more than f Byzantine replicas.
        DecideOnce(open, digest, now, effects);
        WantIfRoom(open, now, effects);
    }
}

namespace Massif.Reb.Protocol;

/// <summary>An offer of a checkpoint of one incarnation by a peer: the state of the application after all batches up to a seq.</summary>
/// <param name="Seq">The last seq in the state.</param>
/// <param name="Chain">The chained digest up to that seq.</param>
/// <param name="State">Hash of the application's state.</param>
/// <param name="Length">Length of that state in bytes.</param>
public readonly record struct CheckpointOffer(ulong Seq, Digest Chain, Digest State, int Length)
{
    /// <summary>Length of the parts in which the state is sent, in bytes.</summary>
    public const int PartBytes = 512 * 1024;
}

/// <summary>The result of the host's check of a received state.</summary>
public enum ReceivedState : byte
{
    /// <summary>The state matches the offer, and the application has accepted it.</summary>
    Taken,

    /// <summary>The state does not match the offer: a peer sent other bytes.</summary>
    Forged,

    /// <summary>
    /// The state matches the offer, but this application cannot read it: the peers run another version. This is no evidence.
    /// </summary>
    NotUnderstood,
}

/// <summary>Transfers a checkpoint from the peers when they have deleted the next batches that this replica needs (R7, R11).</summary>
/// <remarks>
/// <para>
/// A state is loaded only after <see cref="Quorums.OneCorrect"/> GONE above low, so Byzantine replicas alone cannot cause a gap. A
/// checkpoint that as many peers offer identically is that of a correct replica. One time-out after the first such checkpoint, the
/// lowest one is chosen, because the journals of the peers have the batches after it. The wait prevents a Byzantine replica from
/// enforcing the newest one by answering first. The state comes in parts of fixed length from one of the peers that offered it. After
/// a time-out, the next peer continues with the same part. There is at most one transfer per incarnation.
/// </para>
/// <para>
/// One GONE starts the search too, if enough peers are ahead and low has not risen for a long time: the peers that still have the
/// batches may be too few to decide. That GONE may be a lie, so the checkpoint only serves <see cref="ChainCatchUp"/>.
/// </para>
/// </remarks>
internal sealed class StateTransfer(Quorums quorums, PeerTable peers, ChainCatchUp catchUp, BroadcastOptions options)
{
    /// <summary>After this many of the longest time-outs without a higher low, votes will not help any more.</summary>
    private const int StillTimeOuts = 5;

    /// <summary>
    /// Time before a checkpoint that could not be read is requested again, in milliseconds. An operator must first install another
    /// version.
    /// </summary>
    private const int NotUnderstoodMs = 60_000;

    private readonly List<Transfer> _active = [];

    public Instant? NextDeadline { get; private set; }

    /// <summary>A peer has deleted an incarnation below a seq.</summary>
    public void Gone(ReplicaId from, StreamWindow window, ulong low, Instant now, ITransferEffects effects)
    {
        window.Peers[from.Index].GoneBelow = low;
        var still = window.StandsStill(now, StillTimeOuts * options.RtoMaxMs);
        if (Find(window) is not null || !(IsGone(window) || (still && low > window.Low && IsLeftBehind(window)))) return;
        var transfer = new Transfer(window, quorums.Replicas);
        _active.Add(transfer);
        Query(transfer, now, effects);
        Schedule();
    }

    /// <summary>A peer offers a checkpoint that it has.</summary>
    public Verdict Offered(ReplicaId from, StreamWindow window, in CheckpointOffer offer, Instant now)
    {
        if (Find(window) is not { Target: null } transfer || offer.Seq < window.Low) return Verdict.NotWanted;
        if (offer.Length < 1 || offer.Length > options.CheckpointBytesMax) return Verdict.TooLarge;
        if (!transfer.Note(from, offer)) return Verdict.Duplicate;
        if (transfer.HasChoice || transfer.WhoOffers(offer).Count < quorums.OneCorrect) return Verdict.Accepted;
        transfer.HasChoice = true;
        transfer.Due = now.PlusMilliseconds(options.RtoMaxMs);
        Schedule();
        return Verdict.Accepted;
    }

    /// <summary>A part of the state arrived; <paramref name="isLast"/> is true if the state is complete.</summary>
    public Verdict PartArrived(
        ReplicaId from, StreamWindow window, ulong seq, int offset, int count, Instant now, ITransferEffects effects, out bool isLast)
    {
        isLast = false;
        if (Find(window) is not { } transfer || transfer.Target != from || transfer.Chosen.Seq != seq) return Verdict.NotWanted;
        if (seq < window.Low)
        {
            transfer.Restart(); // This replica has advanced without the checkpoint and needs a newer one.
            Query(transfer, now, effects);
            Schedule();
            return Verdict.NotWanted;
        }

        if (IsObsolete(transfer)) return Verdict.NotWanted;
        var expected = Math.Min(CheckpointOffer.PartBytes, transfer.Chosen.Length - transfer.Offset);
        if (offset != transfer.Offset || count != expected) return Verdict.NotWanted; // Parts of one byte would take days.
        transfer.Offset += count;
        isLast = transfer.Offset == transfer.Chosen.Length;
        if (!isLast) AskPart(transfer, now, effects);
        Schedule();
        return Verdict.Accepted;
    }

    /// <summary>
    /// The complete state was checked. Returns the checkpoint to jump to; null if the next peer is asked or there is nothing to do.
    /// </summary>
    public CheckpointOffer? Completed(StreamWindow window, ReceivedState state, Instant now, ITransferEffects effects)
    {
        if (Find(window) is not { Target: { } target } transfer || transfer.Offset != transfer.Chosen.Length) return null;
        if (state == ReceivedState.Taken)
        {
            _active.Remove(transfer);
            Schedule();
            return transfer.Chosen;
        }

        if (state == ReceivedState.NotUnderstood)
        {
            transfer.Restart(); // The next peer would send the same state.
            transfer.Due = now.PlusMilliseconds(NotUnderstoodMs);
            Schedule();
            return null;
        }

        if (!transfer.IsMixed)
        {
            var checkpoint = window.Id(options.Epoch, transfer.Chosen.Seq);
            effects.AccuseOfWrongState(target, checkpoint, transfer.Chosen.State);
        }

        transfer.FromOne = true; // The sender of the wrong part is unknown, so now one peer must send everything.
        Ask(transfer, now, effects);
        Schedule();
        return null;
    }

    /// <summary>Returns the checkpoint whose state is being fetched; null if there is none.</summary>
    public CheckpointOffer? Chosen(StreamWindow window) => Find(window) is { Target: not null } transfer ? transfer.Chosen : null;

    public void OnDeadline(Instant now, ITransferEffects effects)
    {
        if (NextDeadline is not { } due || now < due) return;
        for (var i = _active.Count - 1; i >= 0; i--)
        {
            var transfer = _active[i];
            if (IsObsolete(transfer)) _active.RemoveAt(i);
            else if (now < transfer.Due) continue;
            else if (transfer.Target is null) ChooseOrQuery(transfer, now, effects);
            else Ask(transfer, now, effects);
        }

        Schedule();
    }

    /// <summary>Returns whether a transfer is not needed any more, because a peer still had the missing batches.</summary>
    private bool IsObsolete(Transfer transfer) => transfer.Window.Low > transfer.Begun && !IsGone(transfer.Window);

    private bool IsGone(StreamWindow window)
    {
        var gone = 0;
        foreach (ref readonly var view in window.Peers.AsSpan())
            if (view.GoneBelow > window.Low) gone++;
        return gone >= quorums.OneCorrect;
    }

    private bool IsLeftBehind(StreamWindow window)
    {
        var ahead = 0;
        foreach (ref readonly var view in window.Peers.AsSpan())
            if (view.Low > window.Low) ahead++;
        return ahead >= quorums.OneCorrect;
    }

    private Transfer? Find(StreamWindow window)
    {
        foreach (var transfer in _active)
            if (transfer.Window == window) return transfer;
        return null;
    }

    /// <summary>Chooses the lowest checkpoint that enough peers offer identically. If there is none, all peers are asked again.</summary>
    private void ChooseOrQuery(Transfer transfer, Instant now, ITransferEffects effects)
    {
        var lowest = default(CheckpointOffer?);
        foreach (ref readonly var offer in transfer.Offers)
        {
            if (offer.Length == 0 || offer.Seq < transfer.Window.Low || offer.Seq >= lowest?.Seq) continue;
            if (transfer.WhoOffers(offer).Count >= quorums.OneCorrect) lowest = offer;
        }

        if (lowest is not { } chosen)
        {
            transfer.HasChoice = false; // The offers are out of date.
            Query(transfer, now, effects);
        }
        else if (IsGone(transfer.Window))
        {
            (transfer.Chosen, transfer.Namers) = (chosen, transfer.WhoOffers(chosen));
            Ask(transfer, now, effects);
        }
        else
        {
            _active.Remove(transfer); // While low stands still, the next GONE begins a new search.
            catchUp.Begin(transfer.Window, chosen, now, effects);
        }
    }

    private void Query(Transfer transfer, Instant now, ITransferEffects effects)
    {
        effects.SendQuery(peers.Connected, transfer.Window.Id(options.Epoch, transfer.Window.Low));
        Wait(transfer, now);
    }

    /// <summary>Continues with the next peer that offered the checkpoint. If all were asked, all peers are queried again.</summary>
    private void Ask(Transfer transfer, Instant now, ITransferEffects effects)
    {
        if (transfer.FromOne || transfer.Offset == transfer.Chosen.Length) transfer.Offset = 0;
        foreach (var peer in transfer.Namers)
        {
            if (transfer.Asked.Contains(peer) || !peers.Connected.Contains(peer)) continue;
            transfer.Asked = transfer.Asked.With(peer);
            transfer.IsMixed = transfer.Offset > 0;
            transfer.Target = peer;
            AskPart(transfer, now, effects);
            return;
        }

        if (transfer.Offset > transfer.RoundOffset)
        {
            (transfer.RoundOffset, transfer.Asked) = (transfer.Offset, default); // There is progress, so a new round begins.
            Ask(transfer, now, effects);
            return;
        }

        transfer.Restart();
        Query(transfer, now, effects);
    }

    private void AskPart(Transfer transfer, Instant now, ITransferEffects effects)
    {
        var checkpoint = transfer.Window.Id(options.Epoch, transfer.Chosen.Seq);
        effects.SendStateFetch(transfer.Target!.Value, checkpoint, transfer.Chosen.State, transfer.Offset);
        transfer.Due = now.PlusMilliseconds(options.RtoMaxMs);
    }

    private void Wait(Transfer transfer, Instant now)
    {
        transfer.Due = now.PlusMilliseconds(Math.Min(options.RtoMaxMs, options.RtoMs << transfer.Attempt));
        transfer.Attempt = Math.Min(transfer.Attempt + 1, 10);
    }

    private void Schedule()
    {
        NextDeadline = null;
        foreach (var transfer in _active) NextDeadline = Instant.Earlier(NextDeadline, transfer.Due);
    }

    /// <summary>
    /// The search for a checkpoint of one incarnation. It stores the last offers of each peer, as many as a correct peer can send.
    /// </summary>
    private sealed class Transfer(StreamWindow window, int replicas)
    {
        private const int OffersPerPeer = CheckpointRetention.Most;

        private readonly CheckpointOffer[] _offers = new CheckpointOffer[replicas * OffersPerPeer];
        private readonly int[] _noted = new int[replicas];

        public StreamWindow Window => window;

        /// <summary>The offers so far; an entry of length 0 is empty.</summary>
        public ReadOnlySpan<CheckpointOffer> Offers => _offers;

        /// <summary>Whether enough peers offer the same checkpoint.</summary>
        public bool HasChoice { get; set; }

        public CheckpointOffer Chosen { get; set; }

        /// <summary>The peers that offered the chosen checkpoint.</summary>
        public ReplicaSet Namers { get; set; }

        public ReplicaSet Asked { get; set; }

        /// <summary>The peer whose part is expected; null while offers are being collected.</summary>
        public ReplicaId? Target { get; set; }

        public int Offset { get; set; }

        /// <summary>The offset when the last round began.</summary>
        public int RoundOffset { get; set; }

        /// <summary>Whether the state has parts of more than one peer.</summary>
        public bool IsMixed { get; set; }

        /// <summary>Whether one peer must send the complete state.</summary>
        public bool FromOne { get; set; }

        /// <summary>Low when the search began.</summary>
        public ulong Begun { get; } = window.Low;

        public Instant Due { get; set; }

        public int Attempt { get; set; }

        public bool Note(ReplicaId from, in CheckpointOffer offer)
        {
            var ofPeer = _offers.AsSpan(from.Index * OffersPerPeer, OffersPerPeer);
            if (ofPeer.Contains(offer)) return false;
            ofPeer[_noted[from.Index]++ % OffersPerPeer] = offer;
            return true;
        }

        public ReplicaSet WhoOffers(in CheckpointOffer offer)
        {
            var who = default(ReplicaSet);
            for (var i = 0; i < _offers.Length; i++)
                if (_offers[i] == offer) who = who.With(new((byte)(i / OffersPerPeer)));
            return who;
        }

        public void Restart()
        {
            (Target, Asked, Offset, RoundOffset, IsMixed, HasChoice) = (null, default, 0, 0, false, false);
            Array.Clear(_offers);
            Array.Clear(_noted);
        }
    }
}

namespace Massif.Reb.Protocol;

/// <summary>Finds the digests from low up to a checkpoint, if too few peers still have them to decide by votes (R11).</summary>
/// <remarks>
/// <para>
/// An <em>anchor</em> is a seq with its true chained digest; the first one is a checkpoint that f + 1 peers offer identically. Each peer
/// is asked for its digests from low up to the lowest anchor, in pages of W. This is a <em>walk</em>. If the digests lead from the chained
/// digest of this replica to that of the anchor, all of them are true. Otherwise this peer has lied. All peers are asked at the same time,
/// so a slow or silent one delays nothing.
/// </para>
/// <para>
/// The digests of a walk with one page count as decided. A longer walk keeps no digests, only some chained digests at equal distances.
/// They become anchors when the walk ends well, and the next walks are shorter. Nothing of this is durable: a restart begins again.
/// </para>
/// </remarks>
internal sealed class ChainCatchUp(int replicas, PeerTable peers, BroadcastOptions options)
{
    /// <summary>A walk divides its distance into at most this many parts.</summary>
    private const int Parts = 16;

    /// <summary>No distance can be divided more often: a seq has 63 bits, and a page has at least 16 digests.</summary>
    private const int LevelsMax = 15;

    private const int AnchorBytes = sizeof(ulong) + Digest.Length;

    private readonly List<CatchUp> _active = [];

    public Instant? NextDeadline { get; private set; }

    /// <summary>Returns the most memory for one incarnation in bytes. A list may have twice the capacity that it needs.</summary>
    public static long BytesMax(int replicas) => 2L * (LevelsMax + replicas) * Parts * AnchorBytes;

    /// <summary>Enough peers offer a checkpoint at or above low. It replaces the anchors only if it is below all of them.</summary>
    /// <remarks>The peer that has the batches may never reach a higher one. Other checkpoints must not interrupt a long walk.</remarks>
    public void Begin(StreamWindow window, in CheckpointOffer checkpoint, Instant now, ITransferEffects effects)
    {
        var catchUp = Find(window);
        if (catchUp is null) _active.Add(catchUp = new(window, replicas));
        else if (catchUp.Target.Seq >= window.Low && catchUp.Target.Seq <= checkpoint.Seq) return;
        catchUp.Anchors.Clear();
        catchUp.Anchors.Add(new(checkpoint.Seq, checkpoint.Chain));
        BeginWalks(catchUp, now, effects);
        Schedule();
    }

    /// <summary>A page arrived. <paramref name="areDecided"/> is true if its digests are proved and fit the window.</summary>
    public Verdict PageArrived(
        ReplicaId from, StreamWindow window, ulong first, ReadOnlySpan<Digest> digests, Instant now, ITransferEffects effects,
        out bool areDecided)
    {
        areDecided = false;
        if (Find(window) is not { IsDecided: false } catchUp || catchUp.Liars.Contains(from)) return Verdict.NotWanted;
        var (walk, target) = (catchUp.Walks[from.Index], catchUp.Target);
        if (first != walk.Next || digests.Length != PageLength(catchUp, walk)) return Verdict.NotWanted;
        walk.Add(digests);
        if (walk.Next <= target.Seq)
        {
            if ((walk.Next - walk.First) % walk.Stride == 0) walk.Marks.Add(new(walk.Next - 1, walk.Chain));
            Ask(catchUp, from, effects);
            return Verdict.Accepted;
        }

        if (walk.Chain != target.Chain)
        {
            catchUp.Liars = catchUp.Liars.With(from);
            effects.AccuseOfWrongDigests(from, window.Id(options.Epoch, target.Seq), target.Chain, walk.Chain);
            return Verdict.NotWanted;
        }

        areDecided = catchUp.IsDecided = first == walk.First;
        for (var i = walk.Marks.Count - 1; i >= 0; i--) catchUp.Anchors.Add(walk.Marks[i]);
        if (!areDecided) Continue(catchUp, now, effects);
        Schedule();
        return Verdict.Accepted;
    }

    /// <summary>Continues with the next anchor where low has passed one, by deliveries or by a jump.</summary>
    public void EndTurn(Instant now, ITransferEffects effects)
    {
        for (var i = _active.Count - 1; i >= 0; i--)
            if (_active[i].Target.Seq < _active[i].Window.Low) Continue(_active[i], now, effects);
        Schedule();
    }

    /// <summary>Repeats the questions, because frames can be lost and peers can connect or advance.</summary>
    public void OnDeadline(Instant now, ITransferEffects effects)
    {
        EndTurn(now, effects);
        foreach (var catchUp in _active)
            if (!catchUp.IsDecided && now >= catchUp.Due) AskAll(catchUp, now, effects);
        Schedule();
    }

    private void Continue(CatchUp catchUp, Instant now, ITransferEffects effects)
    {
        var anchors = catchUp.Anchors;
        while (anchors.Count > 0 && catchUp.Target.Seq < catchUp.Window.Low) anchors.RemoveAt(anchors.Count - 1);
        if (anchors.Count == 0) _active.Remove(catchUp);
        else BeginWalks(catchUp, now, effects);
    }

    private void BeginWalks(CatchUp catchUp, Instant now, ITransferEffects effects)
    {
        catchUp.IsDecided = false;
        foreach (var walk in catchUp.Walks) BeginAtLow(catchUp, walk);
        AskAll(catchUp, now, effects);
    }

    private void BeginAtLow(CatchUp catchUp, Walk walk)
    {
        var (window, page) = (catchUp.Window, (ulong)options.Window);
        (walk.First, walk.Next, walk.Chain) = (window.Low, window.Low, window.Chain);
        walk.Stride = (((catchUp.Target.Seq - window.Low) / (page * Parts)) + 1) * page;
        walk.Marks.Clear();
    }

    private void AskAll(CatchUp catchUp, Instant now, ITransferEffects effects)
    {
        foreach (var peer in peers.Connected)
        {
            if (catchUp.Liars.Contains(peer)) continue;
            var walk = catchUp.Walks[peer.Index];
            if (walk.Next < catchUp.Window.Low) BeginAtLow(catchUp, walk); // The peer may have deleted only what is delivered by now.
            Ask(catchUp, peer, effects);
        }

        catchUp.Due = now.PlusMilliseconds(options.RtoMaxMs);
    }

    private void Ask(CatchUp catchUp, ReplicaId peer, ITransferEffects effects)
    {
        var walk = catchUp.Walks[peer.Index];
        effects.SendDigestsQuestion(peer, catchUp.Window.Id(options.Epoch, walk.Next), PageLength(catchUp, walk));
    }

    private int PageLength(CatchUp catchUp, Walk walk) => (int)Math.Min((ulong)options.Window, catchUp.Target.Seq + 1 - walk.Next);

    private CatchUp? Find(StreamWindow window)
    {
        foreach (var catchUp in _active)
            if (catchUp.Window == window) return catchUp;
        return null;
    }

    private void Schedule()
    {
        NextDeadline = null;
        foreach (var catchUp in _active)
            if (!catchUp.IsDecided) NextDeadline = Instant.Earlier(NextDeadline, catchUp.Due);
    }

    /// <summary>A seq and the chained digest up to it.</summary>
    private readonly record struct Anchor(ulong Seq, Digest Chain);

    /// <summary>The anchors and walks of one incarnation.</summary>
    private sealed class CatchUp(StreamWindow window, int replicas)
    {
        public StreamWindow Window => window;

        /// <summary>The anchors, the lowest last; never empty.</summary>
        public List<Anchor> Anchors { get; } = [];

        /// <summary>The anchor at which the walks end.</summary>
        public Anchor Target => Anchors[^1];

        /// <summary>Whether everything up to the target is decided, so that only payloads are missing.</summary>
        public bool IsDecided { get; set; }

        public Walk[] Walks { get; } = [.. Enumerable.Range(0, replicas).Select(_ => new Walk())];

        /// <summary>The peers whose digests did not lead to an anchor. They are not asked again.</summary>
        public ReplicaSet Liars { get; set; }

        public Instant Due { get; set; }
    }

    /// <summary>What one peer has claimed so far. Nothing of it is trusted before the walk reaches the target.</summary>
    private sealed class Walk
    {
        /// <summary>Low when the walk began.</summary>
        public ulong First { get; set; }

        /// <summary>The first seq of the next page.</summary>
        public ulong Next { get; set; }

        /// <summary>The chained digest before <see cref="Next"/>.</summary>
        public Digest Chain { get; set; }

        /// <summary>The number of seqs between two marks; a multiple of W.</summary>
        public ulong Stride { get; set; }

        /// <summary>The future anchors, the lowest first.</summary>
        public List<Anchor> Marks { get; } = [];

        public void Add(ReadOnlySpan<Digest> digests)
        {
            foreach (var digest in digests) Chain = Chain.Chain(digest);
            Next += (ulong)digests.Length;
        }
    }
}

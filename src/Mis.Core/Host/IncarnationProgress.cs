using Massif.Reb.Protocol;

namespace Massif.Mis.Core;

/// <summary>How far one incarnation is delivered, with the chained digests that clients compare replicas by.</summary>
internal sealed class IncarnationProgress
{
    // Two windows, so that a replica that is one window behind can still be compared at a seq that both have.
    public const int RecentMax = 512;

    private readonly Queue<(ulong Seq, Digest Chain)> _recent = new();

    public IncarnationProgress()
    {
    }

    /// <summary>Continues after a restart. Replicas are also compared at this seq, perhaps the last of a stream that has ended.</summary>
    public IncarnationProgress(ulong seq, in Digest chain) => Reach(seq, chain);

    public ulong Seq { get; private set; }

    public Digest Chain { get; private set; }

    public IReadOnlyCollection<(ulong Seq, Digest Chain)> Recent => _recent;

    public void Advance(ulong to, in Digest digest)
    {
        Invariant.Holds(to == Seq + 1); // The bus delivers in FIFO order without gaps (R10).
        Reach(to, Chain.Chain(digest));
    }

    /// <summary>Goes to a seq that a checkpoint names.</summary>
    public void Jump(ulong to, in Digest chain)
    {
        _recent.Clear();
        Reach(to, chain);
    }

    private void Reach(ulong to, in Digest chain)
    {
        (Seq, Chain) = (to, chain);
        if (_recent.Count == RecentMax) _recent.Dequeue();
        _recent.Enqueue((Seq, Chain));
    }
}

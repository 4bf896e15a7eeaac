using Massif.Reb.Protocol;
using Massif.Reb.Wire;

namespace Massif.Outputs.Gateway;

/// <summary>Keeps the replicas' marks on a gateway's disk, and finds where outputs continue after a rollback (R17).</summary>
internal sealed class RollbackWatch(ProgressLog log, Quorums quorums)
{
    private readonly ulong?[] _reports = new ulong?[quorums.Replicas];

    /// <summary>Gets the position after which the feed may differ from what was written; the maximum if there was no rollback.</summary>
    /// <remarks>Fewer replicas than a quorum cannot have ordered anything else, and f liars cannot lower the position.</remarks>
    public ulong Common => _reports.Count(report => report is not null) < quorums.Intersecting
        ? ulong.MaxValue
        : _reports.OfType<ulong>().Order().ElementAt(quorums.Faults);

    /// <summary>Stores a replica's mark unless a later one is known, and returns the one that is kept.</summary>
    public ReadOnlySpan<byte> Keep(ReplicaId from, ReadOnlySpan<byte> signed)
    {
        if (FeedMark.Replaces(signed, log.MarkOf(from.Index))) log.SetMark(from.Index, signed);
        return log.MarkOf(from.Index);
    }

    /// <summary>A replica reports that it went back. Returns whether that has lowered <see cref="Common"/>.</summary>
    public bool OnReport(ReplicaId from, ulong position)
    {
        var before = Common;
        _reports[from.Index] ??= position;
        return Common < before;
    }

    /// <summary>Forgets the report of a replica that has connected, because it may have been reverted again.</summary>
    public void OnLinkUp(ReplicaId peer) => _reports[peer.Index] = null;
}

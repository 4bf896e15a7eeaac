using System.Collections.Immutable;

namespace Massif.Reb.Protocol;

/// <summary>Says which messages of the total order a correct replica could have sent, given what is agreed so far.</summary>
/// <remarks>Signatures are checked by the host, all that a message holds, before the core sees it.</remarks>
internal sealed class OrderRules(Quorums quorums, AgreedOrder agreed, OrderOptions options)
{
    /// <summary>
    /// Returns whether a report is well formed: known replica, tips in order, each above what is ordered, and faults in order, each of them
    /// new from this replica.
    /// </summary>
    public bool IsReport(OrderReport report)
    {
        if (report.Replica.Index >= quorums.Replicas || report.Tips.Length > OrderReport.TipsMax) return false;
        for (var i = 0; i < report.Tips.Length; i++)
        {
            var tip = report.Tips[i];
            if (tip.Seq <= agreed.OrderedOf(tip.Incarnation)) return false;
            if (i > 0 && IncarnationComparer.Instance.Compare(report.Tips[i - 1].Incarnation, tip.Incarnation) >= 0) return false;
        }

        return AreNew(report.Replica, report.Faults) && AreStatements(report.Statements);
    }

    /// <summary>Returns whether one replica may hold these statements (T15).</summary>
    public bool AreStatements(ImmutableArray<CoreStatement> statements) =>
        statements.IsEmpty || (options.HasStatements && CoreStatement.IsValidList(statements));

    /// <summary>Returns whether a leader of this cut could have made the value (T2).</summary>
    public bool IsValue(CutValue value)
    {
        if (value.At.Epoch != options.Epoch || value.At.Height != agreed.Height + 1) return false;
        if (value.Maker != agreed.LeaderOf(value.At.View) || value.Reports.Length != quorums.Available) return false;
        var last = -1;
        foreach (var report in value.Reports)
        {
            if (report.Replica.Index <= last || report.At != value.At || !IsReport(report)) return false;
            last = report.Replica.Index;
        }

        return true;
    }

    /// <summary>Returns whether a quorum voted for the value, in one view.</summary>
    public bool IsProof(ProvenValue proof, OrderVoteKind kind)
    {
        if (proof.Kind != kind || proof.View < proof.Value.At.View) return false;
        var voters = default(ReplicaSet);
        foreach (var vote in proof.Votes)
        {
            if (vote.Replica.Index >= quorums.Replicas) return false;
            voters = voters.With(vote.Replica);
        }

        return voters.Count >= quorums.Intersecting && IsValue(proof.Value);
    }

    /// <summary>Returns whether a CHANGE comes with the certificate that it names.</summary>
    public bool IsChange(ViewChange change, ProvenValue? certificate)
    {
        if (change.At.View == 0) return false;
        if (change.Prepared is not { } named) return certificate is null;
        return named.View < change.At.View && certificate is not null && Names(named, certificate)
            && IsProof(certificate, OrderVoteKind.Prepare);
    }

    /// <summary>
    /// Returns whether the leader may propose the value in its view: a new one, or from view 1 on that of the newest certificate that a
    /// quorum names (T4).
    /// </summary>
    public bool IsProposal(Proposal proposal)
    {
        if (proposal.Value.At.View > proposal.At.View || !IsValue(proposal.Value)) return false;
        if (proposal.At.View > 0 && !IsQuorum(proposal.Changes, proposal.At)) return false;
        if (NewestOf(proposal.Changes) is not { } newest) return proposal.Certificate is null && proposal.Value.At == proposal.At;
        return proposal.Certificate is { } certificate && Names(newest, certificate) && certificate.Value.Digest == proposal.Value.Digest
            && IsProof(certificate, OrderVoteKind.Prepare)
            && proposal.Changes.All(change => change.Prepared is not { } other || other.View < newest.View || other == newest);
    }

    /// <summary>Returns the newest certificate that is named; null when none is.</summary>
    public static PreparedValue? NewestOf(IEnumerable<ViewChange> changes)
    {
        PreparedValue? newest = null;
        foreach (var change in changes)
        {
            if (change.Prepared is { } named && (newest is null || named.View > newest.Value.View)) newest = named;
        }

        return newest;
    }

    private bool AreNew(ReplicaId replica, ImmutableArray<Fault> faults)
    {
        if (faults.Length > OrderReport.FaultsMax) return false;
        for (var i = 0; i < faults.Length; i++)
        {
            var fault = faults[i];
            if (fault.Node >= options.Nodes || !Enum.IsDefined(fault.Kind) || agreed.HasReported(replica, fault)) return false;
            if (i > 0 && Fault.Order.Compare(faults[i - 1], fault) >= 0) return false;
        }

        return true;
    }

    private static bool Names(PreparedValue named, ProvenValue certificate) =>
        named.View == certificate.View && named.Digest == certificate.Value.Digest;

    private bool IsQuorum(ImmutableArray<ViewChange> changes, OrderPosition at)
    {
        var voters = default(ReplicaSet);
        foreach (var change in changes)
        {
            if (change.Replica.Index >= quorums.Replicas || change.At != at) return false;
            if (change.Prepared is { } named && named.View >= at.View) return false;
            voters = voters.With(change.Replica);
        }

        return voters.Count >= quorums.Intersecting;
    }
}

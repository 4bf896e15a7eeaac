using System.Runtime.InteropServices;
using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Reb.Overlay;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Telemetry;

namespace Massif.Reb.Protocols.Broadcast;

/// <summary>Collects the votes and statuses of a turn and packs them at its end (R14).</summary>
internal sealed class VotePacker
{
    private readonly IKernel _kernel;
    private readonly int _votesPerFrame;
    private readonly List<Vote>[] _votes;
    private readonly List<StreamStatus>[] _statuses;
    private readonly List<StreamStatus>[] _edgeStatuses;
    private readonly Counters.Counter _sent;
    private readonly uint[] _turnsOf; // Per edge. Unsigned, because they overflow after a few months, and a path must not be negative.

    public VotePacker(IKernel kernel)
    {
        var domain = kernel.Parts.Domain;
        (_kernel, _votesPerFrame) = (kernel, domain.Protocol.VotesPerFrameMax);
        _votes = [.. domain.Replicas.Select(_ => new List<Vote>())];
        _statuses = [.. domain.Replicas.Select(_ => new List<StreamStatus>())];
        _edgeStatuses = [.. domain.Nodes.Select(_ => new List<StreamStatus>())];
        _turnsOf = new uint[domain.Nodes.Count];
        _sent = kernel.Parts.Counters.Of("massif_votes_sent_total");
    }

    /// <summary>Gets or sets whether the replicas could agree on a new batch; every STATUS tells it to the sources.</summary>
    public bool CanAgree { get; set; } = true;

    /// <summary>Gets or sets the function that returns the current credit of an edge (R15).</summary>
    public Func<long> Credit { get; set; } = static () => ArchiveCredit.Unlimited;

    /// <summary>Gets or sets what lowers the credit of some edges; null if nothing does.</summary>
    public IBatchQuota? Quota { get; set; }

    public void AddVote(ReplicaSet to, in Vote vote)
    {
        foreach (var peer in to) _votes[peer.Index].Add(vote);
    }

    public void AddStatus(ReplicaSet to, bool toSource, in StreamStatus status)
    {
        foreach (var peer in to) _statuses[peer.Index].Add(status);
        if (toSource && status.Incarnation.Stream.Source < _edgeStatuses.Length)
            _edgeStatuses[status.Incarnation.Stream.Source].Add(status);
    }

    /// <summary>Sends the votes and statuses of the turn.</summary>
    public void EndTurn()
    {
        for (var i = 0; i < _votes.Length; i++)
        {
            PackVotes(new((byte)i));
            PackStatuses(new((byte)i));
        }

        for (ushort edge = 0; edge < _edgeStatuses.Length; edge++) PackForEdge(new(edge));
    }

    private void PackVotes(ReplicaId to)
    {
        var votes = CollectionsMarshal.AsSpan(_votes[to.Index]);
        _sent.Add(votes.Length);
        for (; !votes.IsEmpty; votes = votes[Math.Min(votes.Length, _votesPerFrame)..])
            _kernel.Send(to, VotesFrame.Build(votes[..Math.Min(votes.Length, _votesPerFrame)]));
        _votes[to.Index].Clear();
    }

    private void PackStatuses(ReplicaId to)
    {
        var statuses = CollectionsMarshal.AsSpan(_statuses[to.Index]);
        for (; !statuses.IsEmpty; statuses = statuses[Math.Min(statuses.Length, StatusFrame.MaxStatuses)..])
            _kernel.Send(to, StatusFrame.Build(statuses[..Math.Min(statuses.Length, StatusFrame.MaxStatuses)]));
        _statuses[to.Index].Clear();
    }

    /// <summary>
    /// Every frame uses another path than in the previous turn. So a relay that drops statuses can delay them by one turn, but cannot
    /// suppress them. Each edge needs its own count: with a common one, an edge could get the same path in every turn.
    /// </summary>
    private void PackForEdge(NodeIndex edge)
    {
        var statuses = CollectionsMarshal.AsSpan(_edgeStatuses[edge.Value]);
        if (statuses.IsEmpty) return;
        var path = _turnsOf[edge.Value]++;
        var credit = Math.Min(Credit(), Quota?.CreditOf(edge) ?? ArchiveCredit.Unlimited);
        for (; !statuses.IsEmpty; statuses = statuses[Math.Min(statuses.Length, StatusFrame.MaxStatuses)..])
        {
            var body = StatusFrame.BuildForSource(statuses[..Math.Min(statuses.Length, StatusFrame.MaxStatuses)],
                CanAgree, credit);
            _kernel.SendToEdge(edge, EnvelopeContent.Status, body, path++);
        }

        _edgeStatuses[edge.Value].Clear();
    }
}

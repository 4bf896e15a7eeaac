using System.Collections.Immutable;

namespace Massif.Reb.Protocol.Tests.Order;

/// <summary>Replicas of the total order with a network between them, all from one seed. Links keep order and may fail.</summary>
internal sealed class OrderCluster
{
    private const long Millisecond = 1_000_000;
    private const long Start = 1_800_000_000_000_000_000;

    private readonly PriorityQueue<Action, (long At, long Number)> _events = new();
    private readonly Random _random;
    private readonly Dictionary<(int From, int To), long> _lastArrival = [];
    private long _number;
    private long _now = Start;

    public OrderCluster(int replicas, int seed, bool hasUrgentCuts = false)
    {
        HasUrgentCuts = hasUrgentCuts;
        _random = new(seed);
        Quorums = Quorums.ForGroupOf(replicas);
        Replicas = [.. Enumerable.Range(0, replicas).Select(index => new OrderedReplica(this, new((byte)index)))];
        foreach (var replica in Replicas) replica.Open();
    }

    public Quorums Quorums { get; }

    public bool HasUrgentCuts { get; }

    public IReadOnlyList<OrderedReplica> Replicas { get; }

    /// <summary>Gets or sets whether a message gets lost; its content, from, to.</summary>
    public Func<object, int, int, bool> IsLost { get; set; } = static (_, _, _) => false;

    /// <summary>Gets or sets a replica whose messages take longer, and by how many milliseconds.</summary>
    public (int Replica, int Milliseconds) Slow { get; set; }

    public bool IsSynchronized { get; init; } = true;

    /// <summary>Gets or sets how far all wall clocks are ahead, in nanoseconds.</summary>
    public long ClockError { get; set; }

    public Random Random => _random;

    public Instant Now => new(_now - Start);

    public WallTime Wall => new(_now + ClockError, IsSynchronized);

    /// <summary>Batches up to this seq are delivered at every replica, at different times.</summary>
    public void Publish(StreamIncarnation incarnation, ulong seq)
    {
        foreach (var replica in Replicas)
            After(_random.Next(1, 40), () => replica.Deliver(incarnation, seq));
    }

    public void Send(ReplicaId from, ReplicaSet to, object message, Action<OrderedReplica> deliver)
    {
        foreach (var peer in to)
        {
            if (IsLost(message, from.Index, peer.Index)) continue;
            var delay = _random.Next(100_000, 5_000_000) + (from.Index == Slow.Replica ? Slow.Milliseconds * Millisecond : 0);
            var at = Math.Max(_now + delay, _lastArrival.GetValueOrDefault((from.Index, peer.Index)) + 1);
            _lastArrival[(from.Index, peer.Index)] = at;
            _events.Enqueue(() => deliver(Replicas[peer.Index]), (at, _number++));
        }
    }

    public void After(int milliseconds, Action action) => At(_now + (milliseconds * Millisecond), action);

    public void At(long nanoseconds, Action action) => _events.Enqueue(action, (Math.Max(nanoseconds, _now), _number++));

    public void Wake(OrderedReplica replica, Instant at) => At(Start + at.Nanoseconds, replica.OnDeadline);

    public void Run(int milliseconds)
    {
        var end = _now + (milliseconds * Millisecond);
        while (_events.TryPeek(out _, out var next) && next.At <= end)
        {
            _now = next.At;
            _events.Dequeue()();
        }

        _now = end;
    }
}

/// <summary>One replica: a core, and a journal that survives it.</summary>
internal sealed class OrderedReplica(OrderCluster cluster, ReplicaId id) : IOrderEffects, IOrderSigner
{
    private readonly List<Action<TotalOrder>> _journal = [];
    private readonly Dictionary<ulong, ProvenValue> _decisions = [];
    private readonly Dictionary<StreamIncarnation, ulong> _delivered = [];
    private readonly Dictionary<Digest, Digest> _others = [];
    private readonly Dictionary<int, OrderReport> _seen = []; // What a Byzantine leader can make values of.
    private OrderPosition _left; // The last view that it went to, restarts or not.
    private TotalOrder? _core;
    private CoreStatement[] _held = [];

    public ReplicaId Id => id;

    /// <summary>Gets or sets whether it neither takes nor sends anything.</summary>
    public bool IsFrozen { get; set; }

    /// <summary>
    /// Gets or sets whether it tells one half of the others something else than the other half, where both could be true.
    /// </summary>
    public bool IsByzantine { get; set; }

    /// <summary>Gets or sets whether a Byzantine one tells everybody the same that is not true.</summary>
    public bool LiesToAll { get; set; }

    /// <summary>Gets or sets whether a Byzantine leader names only its own change, so that no certificate is in sight.</summary>
    public bool HidesChanges { get; set; }

    public TotalOrder Core => _core!;

    /// <summary>Gets every batch in the order in which it was handed on.</summary>
    public List<(StreamIncarnation Incarnation, ulong Seq)> Ordered { get; } = [];

    /// <summary>Gets the first byte of each request that was handed on.</summary>
    public List<int> Requests { get; } = [];

    public Dictionary<ulong, Digest> Chains { get; } = [];

    /// <summary>Gets what a checkpoint behind each cut would hold.</summary>
    public Dictionary<ulong, AgreedOrder> States { get; } = [];

    /// <summary>Starts it from its journal. What it had handed on comes again.</summary>
    public void Open()
    {
        var options = new OrderOptions { Nodes = 20, HasStatements = true, HasUrgentCuts = cluster.HasUrgentCuts };
        _core = new(id, cluster.Quorums, options, this) { MayVote = true };
        Ordered.Clear();
        foreach (var record in _journal) record(_core);
        foreach (var (incarnation, seq) in _delivered) _core.OnDelivered(incarnation, seq);
        foreach (var peer in cluster.Replicas.Where(peer => peer != this && peer._core is not null))
        {
            Step((core, effects) => core.OnPeerConnected(peer.Id, effects));
            peer.Step((core, effects) => core.OnPeerConnected(id, effects));
        }
    }

    /// <summary>A batch is delivered and durable, and stays so.</summary>
    public void Deliver(StreamIncarnation incarnation, ulong seq)
    {
        _delivered[incarnation] = Math.Max(seq, _delivered.GetValueOrDefault(incarnation));
        Step((core, _) => core.OnDelivered(incarnation, _delivered[incarnation]));
    }

    public void Step(Action<TotalOrder, IOrderEffects> input)
    {
        if (IsFrozen) return;
        input(Core, this);
        Core.EndTurn(cluster.Now, cluster.Wall with { Nanoseconds = cluster.Wall.Nanoseconds + ClockLead }, this);
        if (Core.NextDeadline is { } due) cluster.Wake(this, due);
    }

    public void OnDeadline()
    {
        if (Core.NextDeadline <= cluster.Now) Step(static (_, _) => { });
    }

    public ImmutableArray<byte> Sign(ReadOnlySpan<byte> statement) => [id.Index];

    public void SendReport(ReplicaSet to, OrderReport report)
    {
        _seen[id.Index] = report;
        var tips = report.Tips.Select(tip => tip with { Seq = tip.Seq + 1_000 });
        var more = new OrderReport(id, report.At, [.. tips], report.Time, report.Signature, [new(1, EvidenceKind.WrongPayload)]);
        Tell(to, report, more, static (core, from, told, _, _) => core.OnReport(from, told));
    }

    /// <summary>Makes these statements, each until it is applied.</summary>
    public void Hold(params CoreStatement[] statements)
    {
        _held = statements;
        Step((core, _) => core.SetStatements(statements, cluster.Now));
    }

    public void SendNotice(ReplicaSet to, StatementNotice notice) =>
        cluster.Send(id, to, notice, peer => peer.Step((core, _) => core.OnNotice(id, notice)));

    public void SendProposal(ReplicaSet to, Proposal proposal) => Tell(
        to, proposal, Other(proposal), static (core, from, told, now, effects) => core.OnProposal(from, told, now));

    public void SendVote(ReplicaSet to, OrderVote vote)
    {
        var lie = _others.TryGetValue(vote.Digest, out var other) ? vote with { Digest = other } : null;
        Tell(to, vote, lie, static (core, from, told, _, _) => core.OnVote(from, told));
        if (!IsByzantine || lie is not { Kind: OrderVoteKind.Prepare }) return;
        lie = lie with { Kind = OrderVoteKind.Commit }; // Without a quorum behind it.
        Tell(to, lie, lie, static (core, from, told, _, _) => core.OnVote(from, told));
    }

    public void SendChange(ReplicaSet to, ViewChange change, ProvenValue? certificate)
    {
        _left = change.At;
        cluster.Send(id, to, change, peer => peer.Step((core, _) => core.OnChange(id, change, certificate)));
    }

    public void SendPosition(ReplicaId to, ulong height) => cluster.Send(
        id, ReplicaSet.Of(to), height, peer => peer.Step((core, effects) => core.OnPosition(id, height, cluster.Now, effects)));

    public int SendDecided(ReplicaId to, ulong height)
    {
        var decision = _decisions[height];
        cluster.Send(
            id, ReplicaSet.Of(to), decision, peer => peer.Step((core, effects) => core.OnDecided(id, decision, cluster.Now, effects)));
        return 1_000;
    }

    public void LogVote(OrderVote vote, ProvenValue? certificate)
    {
        if (vote.At.Height == _left.Height) Assert.True(vote.At.View >= _left.View, $"{id} votes in a view that it left.");
        _journal.Add(core => core.RestoreVote(vote, certificate));
    }

    public void LogChange(ViewChange change, ProvenValue? certificate) =>
        _journal.Add(core => core.RestoreChange(change, certificate));

    public void LogDecided(ProvenValue decision)
    {
        _decisions.Add(decision.Value.At.Height, decision);
        _journal.Add(core => core.RestoreDecided(decision));
    }

    /// <summary>
    /// Returns a value of its own making that looks as valid: it reports less itself, or passes over what others may have decided.
    /// </summary>
    private Proposal? Other(Proposal proposal)
    {
        var value = proposal.Value;
        var reports = _seen.Values.Where(report => report.At == proposal.At).OrderBy(report => report.Replica.Index)
            .Take(cluster.Quorums.Available);
        if (proposal.Certificate is not null)
        {
            if (reports.Count() < cluster.Quorums.Available) return null; // It waits until it can make one.
            var changes = HidesChanges ? [new ViewChange(id, proposal.At, Prepared: null, [id.Index])] : proposal.Changes;
            var made = new CutValue(proposal.At, id, [.. reports]);
            _others[value.Digest] = made.Digest;
            return new(proposal.At, made, changes, Certificate: null);
        }

        if (value.Maker != id || value.Reports.FirstOrDefault(report => report.Replica == id) is not { } own) return proposal;
        var less = new OrderReport(id, own.At, [], own.Time with { Nanoseconds = own.Time.Nanoseconds - 1 }, own.Signature);
        var other = new CutValue(value.At, id, value.Reports.Replace(own, less));
        _others[value.Digest] = other.Digest;
        return proposal with { Value = other };
    }

    private void Tell<T>(ReplicaSet to, T truth, T? lie, Action<TotalOrder, ReplicaId, T, Instant, IOrderEffects> take)
    {
        cluster.Send(id, to, truth!, peer =>
        {
            var told = IsByzantine && (peer.Id.Index % 2 == 0 || LiesToAll) ? lie : truth;
            if (told is null) return;
            if (told is OrderReport report) peer._seen[id.Index] = report;
            peer.Step((core, effects) => take(core, id, told, cluster.Now, effects));
        });
    }

    public long? AgreedDeadline { get; set; }

    public long ClockLead { get; set; }

    /// <summary>Gets or sets a batch that retention has taken.</summary>
    public (StreamIncarnation, ulong)? Lacks { get; set; }

    /// <summary>Gets what was reported about nodes, with the cut.</summary>
    public List<(ulong Height, ReportedFault Fault)> Faults { get; } = [];

    /// <summary>Gets the statements that were applied, in order.</summary>
    public List<CoreStatement> Confirmed { get; } = [];

    public void BeginCut(Cut cut)
    {
        Faults.AddRange(cut.Faults.Select(fault => (cut.Height, fault)));
        Confirmed.AddRange(cut.Statements);
        if (!cut.Statements.IsEmpty) cluster.After(0, () => Hold([.. _held.Except(cut.Statements)]));
    }

    public bool Order(StreamIncarnation incarnation, ulong seq)
    {
        if (Lacks == (incarnation, seq)) return false;
        Ordered.Add((incarnation, seq));
        return true;
    }

    public void EndCut(Cut cut, AgreedOrder state)
    {
        if (cut.Request is { } request) Requests.Add(request.Bytes[0]);
        Chains[cut.Height] = cut.Chain;
        States[cut.Height] = state.Copy();
    }
}

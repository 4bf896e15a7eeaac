using System.Globalization;
using Massif.Domain;

namespace Massif.Simulation;

/// <summary>A whole domain: the production hosts of edges, relays and replicas in one thread and in virtual time.</summary>
/// <remarks>
/// First everything goes wrong that this seed enables, and only wrong answers count. Then the faults heal, the Byzantine nodes
/// stay, and every line that was durable in a spool has to arrive everywhere, once.
/// </remarks>
public sealed class DomainWorld : INetworkUser<ReadOnlyMemory<byte>>, INetworkFaultsUser
{
    /// <summary>How long healing may take: far more than any time-out, so that only a real standstill exceeds it.</summary>
    private const long ProgressWithin = 60 * VirtualTime.Second;

    internal const long DiskBytes = 1L << 30;

    /// <summary>What one burst may bring after the spool was seen to have room.</summary>
    internal const long SpoolSlack = 256 * 1024;

    /// <summary>Far more than all payloads, votes and snapshots of a run.</summary>
    internal const long AppendedMax = 128L * 1024 * 1024;

    private const long PollEvery = 50 * VirtualTime.Millisecond;
    private const long EventsMax = 300_000;

    private readonly Scheduler<WorldEvent> _scheduler = new();
    private readonly SimulatedNode?[] _atNode;
    private readonly List<SimulatedNode> _nodes = [];
    private readonly List<CoreProcess> _cores = [];
    private readonly List<RelayProcess> _relays = [];
    private readonly List<EdgeProcess> _edges = [];
    private readonly NetworkFaults<ReadOnlyMemory<byte>> _networkFaults;
    private readonly ProcessFaults _processFaults;
    private readonly RunSettings _settings;
    private readonly int _slowSync;

    private DomainWorld(RunSettings settings, Action<string>? lines)
    {
        _settings = settings;
        Prng = new((settings.Seed << 8) + (ulong)settings.Replicas);
        Trace = new(_scheduler, lines);
        Plan = RunPlan.Draw(settings, Prng.Fork());
        Kit = DomainKit.For(settings.Replicas, Plan.Relays, Plan.HasLines, gateways: Plan.HasBrokers ? 2 : Plan.HasOutputs ? 1 : 0);
        Places = Kit.Nodes.Count + (Plan.EpochChanges > 0 ? 1 : 0) + (Plan.HasTheft ? 1 : 0);
        Newest = Kit.FirstEpoch(Plan);
        (Checker, Outputs, Commands) = (new(this), new(this), Plan.HasCommands ? new(this) : null);
        Adversary = new(this, Prng.Fork());
        Network = new(Places, _scheduler, Prng.Fork(), this);
        _slowSync = Plan.Has(FaultKinds.SlowSync) ? 40 : 1;
        _atNode = new SimulatedNode?[Places];
        for (var node = 0; node < Kit.Nodes.Count; node++) Populate(node);
        for (var place = Kit.Nodes.Count; place < Places; place++) Network.Stop(place); // Nobody is there yet.
        _networkFaults = new(Network, this, Prng.Fork(), Plan.Faults, Plan.MeanPause);
        _processFaults = new(this, Prng.Fork());
        if (Plan.EpochChanges > 0 || Plan.HasOutputs) Administration = new(this, Prng.Fork());
        if (Plan.HasCommands) Orders = new(this, Prng.Fork());
        if (Plan.Recovery is not null) Recovery = new(this, Prng.Fork());
        if (_settings.Scenario == Scenario.Divergence) Divergence = new(this);
        if (_settings.Scenario == Scenario.Fleet) Fleet = new(this, Prng.Fork());
        if (Plan.HasOutages) Outages = new(this, Prng.Fork());
        if (Plan.IsTimely) Timeliness = new(this, Prng.Fork());
        if (Plan.HasOverload) Overload = new(this, Prng.Fork());
        if (Plan.HasRetention) Retention = new(this, Prng.Fork());
        if (Plan.Scenario == Scenario.WrongTime || Plan.IsDecade) Clocks = new(this);
        if (Plan.HasPathAttacks) Paths = new(this, Prng.Fork());
        if (Plan.HasBrokers) Brokers = new(this, Prng.Fork());
        if (Plan.Scenario == Scenario.Handover) Handover = new(this, Prng.Fork());
    }

    internal RunPlan Plan { get; }

    internal DomainKit Kit { get; }

    /// <summary>
    /// Gets how many machines there can be: one more than in the first epoch if members change, and one that is stolen.
    /// </summary>
    internal int Places { get; }

    /// <summary>Gets the newest epoch in which a correct core is.</summary>
    internal RunEpoch Newest { get; private set; }

    /// <summary>Gets the description of that epoch.</summary>
    internal DomainDescription Domain => Newest.Domain;

    /// <summary>Gets the operators; null where nothing is changed.</summary>
    internal Administration? Administration { get; }

    /// <summary>Gets who orders commands to edges; null where nobody does.</summary>
    internal CommandOrders? Orders { get; }

    /// <summary>Gets what is checked of them; null where there are none.</summary>
    internal CommandChecker? Commands { get; }

    /// <summary>Gets what stops nodes for minutes; null in other scenarios.</summary>
    internal OutageDriver? Outages { get; }

    internal DivergenceDriver? Divergence { get; }

    internal FleetDriver? Fleet { get; }

    /// <summary>Gets the checker of time order and latency; null in other scenarios.</summary>
    internal TimelinessChecker? Timeliness { get; }

    /// <summary>Gets the driver of the archives; null in other scenarios.</summary>
    internal OverloadDriver? Overload { get; }

    /// <summary>Gets the driver of full disks and clock steps; null in other scenarios.</summary>
    internal RetentionDriver? Retention { get; }

    /// <summary>Gets the driver of wardens; null in other scenarios.</summary>
    internal RecoveryDriver? Recovery { get; }

    /// <summary>Gets the attacker of paths; null in other scenarios.</summary>
    internal PathDriver? Paths { get; }

    /// <summary>Gets the driver of MQTT clients; null in other scenarios.</summary>
    internal BrokerDriver? Brokers { get; }

    internal HandoverDriver? Handover { get; }

    internal TimeDriver? Clocks { get; }

    internal Prng Prng { get; }

    internal Trace Trace { get; }

    internal DomainChecker Checker { get; }

    internal OutputChecker Outputs { get; }

    /// <summary>Gets the machine that was stolen; null if none was.</summary>
    internal StolenMachine? Stolen { get; private set; }

    internal SimulatedNetwork<ReadOnlyMemory<byte>> Network { get; }

    internal VirtualTime Time => _scheduler;

    internal Adversary Adversary { get; }

    internal bool HasHealed => _processFaults.HaveHealed;

    internal IReadOnlyList<SimulatedNode> Nodes => _nodes;

    internal IReadOnlyList<CoreProcess> Cores => _cores;

    internal IReadOnlyList<RelayProcess> Relays => _relays;

    internal IReadOnlyList<EdgeProcess> Edges => _edges;

    internal GatewayProcess? Gateway { get; private set; }

    internal IEnumerable<CoreProcess> CorrectCores => _cores.Where(core => !core.IsByzantine && core.IsMember);

    internal IEnumerable<ByzantineReplica> ByzantineCores => _cores.OfType<ByzantineReplica>();

    /// <summary>Runs one seed to its end.</summary>
    /// <param name="settings">Which run.</param>
    /// <param name="lines">Takes the trace as text; null when nobody reads it.</param>
    public static SeedOutcome Run(RunSettings settings, Action<string>? lines = null)
    {
        ArgumentNullException.ThrowIfNull(settings);
        if (settings.Scenario == Scenario.Pair) return Pairs.PairWorld.Run(settings, lines);
        if (settings.Scenario == Scenario.ColdStore) return ColdWorld.Run(settings, lines);
        if (settings.Scenario is Scenario.Recovery or Scenario.Decade)
            settings = settings with { Replicas = Math.Max(6, settings.Replicas) };
        var world = new DomainWorld(settings, lines);
        using var trace = world.Trace;
        using var archives = world.Retention;
        using var directories = world.Clocks;
        var (property, detail) = SeedOutcome.Judge(world.RunToTheEnd);
        if (property is not null) trace.Write($"BROKEN {property}: {detail}");
        return new(settings.Seed, property, detail, trace.Hash(), world._scheduler.Happened, world.Checker.Deliveries, world.Time.Now);
    }

    /// <summary>Runs one seed and returns only the name of the broken property, or null: for mutants in an assembly of their own.</summary>
    /// <param name="scenario">Name of the scenario; empty: the seed decides.</param>
    /// <param name="replicas">Number of core replicas.</param>
    /// <param name="seed">The seed.</param>
    public static string? BrokenProperty(string scenario, int replicas, ulong seed) =>
        Run(new(seed, replicas, string.IsNullOrEmpty(scenario) ? null : Enum.Parse<Scenario>(scenario))).Property;

    void INetworkUser<ReadOnlyMemory<byte>>.Plan(long delay, in NetworkEvent<ReadOnlyMemory<byte>> planned) =>
        _scheduler.In(delay, new(WorldEventKind.Network, 0, 0, 0, planned));

    void INetworkUser<ReadOnlyMemory<byte>>.Receive(int from, int to, ReadOnlyMemory<byte> frame)
    {
        Trace.Add(1, (from << 8) + to, FrameTrace.SumOf(frame.Span), 0);
        if (Handover is null) _atNode[to]?.Receive(from, frame);
        else if (Handover.Intercept(NodeAt(from), NodeAt(to), frame.ToArray()) is { } arrived) NodeAt(to).Receive(from, arrived);
    }

    void INetworkUser<ReadOnlyMemory<byte>>.LinkChanged(int one, int other, bool up)
    {
        Trace.Add(2, (one << 8) + other, up ? 1UL : 0, 0);
        if (Trace.IsRead && IsLinked(one, other)) Trace.Write($"link {NameOf(one)} - {NameOf(other)} {(up ? "up" : "down")}");
        _atNode[one]?.LinkChanged(other, up);
        _atNode[other]?.LinkChanged(one, up);
    }

    void INetworkFaultsUser.PlanEpisode(long delay, int episode) =>
        _scheduler.In(delay, new(WorldEventKind.NetworkFaults, 0, 0, episode, default));

    void INetworkFaultsUser.EpisodeChanged(FaultKinds kind, bool begins, ulong nodes)
    {
        Trace.Add(3, (int)kind, nodes, begins ? 1UL : 0);
        if (Trace.IsRead) Trace.Write(begins ? $"{kind} begins, nodes {nodes:b}" : $"episode {nodes} ends");
    }

    internal void Schedule(long delay, in WorldEvent planned) => _scheduler.In(delay, planned);

    /// <summary>Returns whether one node has a link to the other, by the description that it has.</summary>
    internal bool IsLinked(int one, int other)
    {
        var domain = _atNode[one]?.Domain ?? Domain;
        var (a, b) = (NodeOf(one), NodeOf(other));
        if (a == b || Math.Max(a.Value, b.Value) >= domain.Nodes.Count) return false;
        return domain.Dials(a, b) || domain.Dials(b, a);
    }

    /// <summary>
    /// The handshake of two nodes. In different epochs they get no link, and the later one shows the earlier one how to go on (T13).
    /// </summary>
    bool INetworkUser<ReadOnlyMemory<byte>>.MayConnect(int one, int other)
    {
        if (_atNode[one] is not { } a || _atNode[other] is not { } b) return true;
        if (!a.Knows(b) || !b.Knows(a)) return false;
        if (Lies(a, b) || Lies(b, a)) return false;
        if (a.Domain.Epoch == b.Domain.Epoch) return true;
        var (earlier, later) = a.Domain.Epoch < b.Domain.Epoch ? (a, b) : (b, a);
        if (later.DescriptionAfter(earlier.Domain.Epoch) is { } next) earlier.TakeDescription(later, next);
        return false;
    }

    /// <summary>Gets how many correct cores lack their votes or their state, or soon will: they count among the f.</summary>
    internal int Unfit => _cores.Count(core => core is not ByzantineReplica && Newest.SinceOf(core.Index) != 0
        && (!core.IsMember || core.IsUnfit || Administration?.IsLeaving(core) == true));

    /// <summary>A Byzantine core pretends to be in the next epoch, and shows a description that was never ordered.</summary>
    private bool Lies(SimulatedNode who, SimulatedNode to)
    {
        if ((who as ByzantineReplica)?.FalseDescription(to.Domain.Epoch) is not { } description) return false;
        to.TakeDescription(who, description);
        Network.ConnectLater(who.Index, to.Index, Prng.Between(1, 200 * VirtualTime.Millisecond));
        return true;
    }

    /// <summary>A correct core begins to work in an epoch.</summary>
    internal void Reached(RunEpoch epoch)
    {
        if (epoch.Domain.Epoch > Domain.Epoch) Newest = epoch;
    }

    /// <summary>Returns which node of the domain the machine in a place is.</summary>
    internal NodeIndex NodeOf(int place) => _atNode[place]?.Node ?? new((ushort)place);

    /// <summary>Returns where a node has its link to another one: to the stolen machine as long as it knows no other.</summary>
    internal int PlaceOf(NodeIndex node, SimulatedNode by) =>
        Stolen is { } stolen && stolen.Node == node && Network.IsUp(by.Index, stolen.Index) ? stolen.Index : node.Value;

    /// <summary>The machine of an edge is stolen, and goes on elsewhere.</summary>
    internal void Steal(EdgeProcess edge)
    {
        if (Trace.IsRead) Trace.Write($"{edge.Name} is stolen");
        _atNode[Places - 1] = Stolen = new(this, Places - 1, edge);
        edge.Disappear();
        Stolen.Start(20 * VirtualTime.Millisecond);
    }

    /// <summary>Puts a new core into the place that was left for it.</summary>
    internal CoreProcess AddCore(int place)
    {
        var core = new CoreProcess(this, place);
        _atNode[place] = core;
        _nodes.Add(core);
        _cores.Add(core);
        return core;
    }

    internal string NameOf(int node) => _atNode[node]?.Name ?? string.Create(CultureInfo.InvariantCulture, $"place {node}");

    internal bool IsCorrectEdge(int node) => _atNode[node] is EdgeProcess;

    internal SimulatedNode NodeAt(int index) => _atNode[index]!;

    internal SimulatedNode? NodeOf(string id) => Domain.Find(id) is { } node ? _atNode[node.Index.Value] : null;

    internal SimulatedClock NewClock()
    {
        var drifts = Plan.Has(FaultKinds.Drift);
        Span<byte> boot = stackalloc byte[16];
        System.Buffers.Binary.BinaryPrimitives.WriteUInt64LittleEndian(boot, Prng.Next());
        return new(
            _scheduler,
            monotonicStart: Prng.Between(1, 1_000 * VirtualTime.Second),
            driftPerMillion: drifts ? (int)Prng.Between(-50_000, 50_000) : 0,
            skew: drifts ? Prng.Between(-VirtualTime.Second, VirtualTime.Second) : 0,
            new Guid(boot));
    }

    internal long TurnDelay() => Prng.Between(5_000, Plan.Has(NodeFaults.SlowNodes) ? 3 * VirtualTime.Millisecond : 150_000);

    internal long SyncDelay(SimulatedNode node)
    {
        if (Plan.IsTimely || Plan.HasPathAttacks) return Prng.Between(100_000, TimelinessChecker.StepMax);
        var slow = HasHealed || node.Index % 2 == 0 ? 1 : _slowSync;
        return slow * Prng.Delay(100_000, VirtualTime.Millisecond, 20);
    }

    private void Populate(int node)
    {
        var made = NewNode(node);
        _atNode[node] = made;
        if (made is null)
        {
            Network.Stop(node);
            return;
        }

        _nodes.Add(made);
        if (made is CoreProcess core) _cores.Add(core);
        if (made is RelayProcess relay) _relays.Add(relay);
        if (made is EdgeProcess edge) _edges.Add(edge);
        if (made is GatewayProcess gateway) Gateway = gateway;
    }

    private SimulatedNode? NewNode(int node)
    {
        if (Plan.Byzantine.Contains(new((byte)node))) return new ByzantineReplica(this, node);
        if (node < Kit.Replicas && Domain.Nodes[node].Warden is not null) return new ByzantineReplica(this, node) { IsDormant = true };
        if (node < Kit.Replicas) return new CoreProcess(this, node);
        var canLie = node == Plan.ByzantineRelay || Plan.HasPathAttacks;
        if (node < Kit.Replicas + Kit.Relays)
            return new RelayProcess(this, node, canLie ? Plan.RelayTactics : Reb.Overlay.Misbehaviours.None);
        var edge = node - Kit.Replicas - Kit.Relays;
        if (Plan.HasBrokers)
            return edge < Kit.Edges ? new BrokerEdge(this, node) : new BrokerProcess(this, node, _nodes.OfType<BrokerEdge>().First());
        if (edge == Kit.Edges) return new GatewayProcess(this, node);
        if (edge < Plan.CorrectEdges) return Plan.HasLines ? new LineEdge(this, node) : new BatchEdge(this, node);
        return edge >= Kit.Edges - Plan.ByzantineEdges ? new ByzantineEdge(this, node) : null;
    }

    private void RunToTheEnd()
    {
        Begin();
        RunUntil(Plan.FaultyPeriod);
        Overload?.CheckOverload();
        Trace.Write("Faults heal.");
        _networkFaults.Heal();
        _processFaults.Heal();
        var limit = Plan.FaultyPeriod + (ProgressWithin * (Plan.HasEvidence ? 5 : 1)); // Rule E4 can take a minute in each epoch.
        while (Missing() is { } missing)
        {
            if (Time.Now > limit) throw new PropertyViolationException("Progress", missing);
            RunUntil(Time.Now + PollEvery);
        }

        Checker.CheckEnd();
        Outputs.CheckEnd();
        Checker.Forks.CheckEnd();
        Checker.States.CheckEnd();
        Timeliness?.CheckEnd();
        Retention?.CheckEnd();
    }

    private string? Missing()
    {
        foreach (var edge in _edges)
        {
            if (edge.IsDrained) continue;
            var source = edge.Source;
            return string.Create(
                CultureInfo.InvariantCulture,
                $"{edge.Name} is not drained: takes more {edge.CanTake}, released {source?.Released} of {source?.NextSeq - 1}");
        }

        return Recovery?.Missing() ?? Divergence?.Missing() ?? Fleet?.Missing()
            ?? Administration?.Missing() ?? Checker.Missing() ?? Outputs.Missing() ?? Commands?.Missing() ?? Overload?.Missing()
            ?? Paths?.Checker.Missing() ?? Brokers?.Missing() ?? Retention?.Missing() ?? Clocks?.Missing;
    }

    private void Begin()
    {
        if (Trace.IsRead) Trace.Write($"{_settings}: {Plan}");
        foreach (var node in _nodes) node.Start(20 * VirtualTime.Millisecond);
        foreach (var edge in _edges)
            Schedule(Prng.Between(1, 50 * VirtualTime.Millisecond), new(WorldEventKind.Feed, edge.Index, 0, 0, default));
        foreach (var edge in _nodes.OfType<ByzantineEdge>()) edge.PlanNext();
        Administration?.PlanNext();
        Orders?.PlanNext();
        Recovery?.PlanNext();
        Outages?.PlanNext();
        Overload?.PlanNext();
        Retention?.PlanNext();
        Clocks?.PlanNext();
        Paths?.PlanNext();
        Brokers?.PlanNext();
    }

    private void RunUntil(long limit)
    {
        while (_scheduler.TryNext(limit, out var planned))
        {
            Handle(planned);
            var takesMinutes = Plan.HasCommands || Plan.HasOutages || Plan.IsDecade || Plan.Recovery is not null;
            if (_scheduler.Happened > EventsMax * (takesMinutes ? 10 : 1))
            {
                throw new PropertyViolationException(
                    "Progress",
                    $"The world never comes to rest; last was {planned.Kind} at {NameOf(planned.Node)}.");
            }
        }
    }

    private void Handle(in WorldEvent planned)
    {
        switch (planned.Kind)
        {
            case WorldEventKind.Network: Network.Handle(planned.Network); return;
            case WorldEventKind.NetworkFaults: _networkFaults.Handle((int)planned.Number); return;
            case WorldEventKind.ProcessFault: _processFaults.Next((int)planned.Number); return;
            case WorldEventKind.Wardens when Clocks is not null: Clocks.Next(); return;
            case WorldEventKind.Operator: Administration!.Next(); return;
            case WorldEventKind.Order: Orders!.Next(); return;
            case WorldEventKind.Wardens: Recovery!.Next(); return;
            case WorldEventKind.Outage: Outages!.Next(); return;
            case WorldEventKind.Archive when Retention is not null: Retention.Next(); return;
            case WorldEventKind.Archive: Overload!.Next(); return;
            case WorldEventKind.PathAttack: Paths!.Next(); return;
            case WorldEventKind.Clients: Brokers!.Next(); return;
        }

        var node = _atNode[planned.Node]!;
        switch (planned.Kind)
        {
            case WorldEventKind.Restart: _processFaults.Restart(node); break;
            case WorldEventKind.DiskHasRoom: ProcessFaults.MakeRoom(node); break;
            case WorldEventKind.Feed: ((EdgeProcess)node).Feed(); break;
            case WorldEventKind.Act when node is ByzantineEdge edge: edge.Act((int)planned.Number); break;
            case WorldEventKind.Act when node is StolenMachine stolen: stolen.Act(); break;
            case WorldEventKind.Act: ((ByzantineReplica)node).Act((int)planned.Number); break;
            case WorldEventKind.Write when node.Alive && node.Incarnation == planned.Incarnation:
                ((GatewayProcess)node).Writers.WriteDue((int)planned.Number);
                break;
            case WorldEventKind.Enforce when node.Alive && node.Incarnation == planned.Incarnation:
                ((LineEdge)node).Enforcer!.Apply(planned.Number);
                break;
            case WorldEventKind.GoOn when node.Alive && node.Incarnation == planned.Incarnation: node.GoOn(); break;
            case WorldEventKind.Turn when node.Alive && node.Incarnation == planned.Incarnation: node.Turn(planned.Number); break;
            case WorldEventKind.Synced when node.Alive && node.Incarnation == planned.Incarnation: node.SyncDue(planned.Number); break;
        }
    }
}

/// <summary>What can happen in a simulated domain.</summary>
internal enum WorldEventKind : byte
{
    Network,
    NetworkFaults,
    ProcessFault,
    Turn,
    Synced,
    Feed,
    Act,
    Restart,
    DiskHasRoom,
    Operator,
    GoOn,
    Write,
    Order,
    Enforce,
    Outage,
    Wardens,
    Archive,
    PathAttack,
    Clients,
}

/// <summary>One planned event.</summary>
/// <param name="Kind">What happens.</param>
/// <param name="Node">At which node.</param>
/// <param name="Incarnation">In which incarnation of it.</param>
/// <param name="Number">A ticket, an episode, a moment.</param>
/// <param name="Network">The network's part.</param>
internal readonly record struct WorldEvent(WorldEventKind Kind, int Node, int Incarnation, long Number,
    NetworkEvent<ReadOnlyMemory<byte>> Network);

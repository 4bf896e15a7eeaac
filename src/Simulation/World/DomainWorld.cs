using System.Globalization;
using System.Runtime.InteropServices;
using Massif.Domain;

namespace Massif.Simulation;

/// <summary>A whole domain: the production hosts of edges, relays and replicas in one thread and in virtual time.</summary>
/// <remarks>
/// First everything goes wrong that this seed enables, and only wrong answers count. Then the faults heal, the Byzantine nodes
/// stay, and every line that was durable in a spool has to arrive everywhere, once.
/// </remarks>
public sealed class DomainWorld : INetworkUser<ReadOnlyMemory<byte>>, INetworkFaultsUser
{
    internal const long DiskBytes = 1L << 30;

    /// <summary>What one burst may bring after the spool was seen to have room.</summary>
    internal const long SpoolSlack = 256 * 1024;

    /// <summary>Far more than all payloads, votes and snapshots of a run.</summary>
    internal const long AppendedMax = 128L * 1024 * 1024;

    private const long PollEvery = 50 * VirtualTime.Millisecond;

    private readonly Scheduler<WorldEvent> _scheduler = new();
    private readonly SimulatedNode?[] _atNode;
    private readonly List<SimulatedNode> _nodes = [];
    private readonly List<CoreProcess> _cores = [];
    private readonly List<RelayProcess> _relays = [];
    private readonly List<EdgeProcess> _edges = [];
    private readonly NetworkFaults<ReadOnlyMemory<byte>> _networkFaults;
    private readonly List<Driver> _drivers = [];
    private readonly Prng _prng;
    private readonly RunSettings _settings;
    private readonly int _slowSync;

    private DomainWorld(RunSettings settings, Func<RunSettings, Prng, RunPlan> draw, Action<string>? lines)
    {
        _settings = settings;
        _prng = RootOf(settings);
        Trace = new(_scheduler, lines);
        Plan = PlanOf(settings, draw);
        var gateways = Plan.Workload == Workload.Messages ? 2 : Plan.HasOutputs ? 1 : 0;
        Kit = DomainKit.For(settings.Replicas, Plan.Relays, Plan.HasLines, gateways);
        Places = Kit.Nodes.Count + (Plan.EpochChanges > 0 ? 1 : 0) + Plan.StolenEdges;
        Newest = Kit.FirstEpoch(Plan);
        Checker = new(this);
        Outputs = new(this);
        Adversary = new(this, Fork("adversary"));
        Network = new(Places, _scheduler, Fork("network"), this);
        _slowSync = Plan.Has(FaultKinds.SlowSync) ? 40 : 1;
        _atNode = new SimulatedNode?[Places];
        for (var node = 0; node < Kit.Nodes.Count; node++) Populate(node);
        for (var place = Kit.Nodes.Count; place < Places; place++) Network.Stop(place); // Nobody is there yet.
        _networkFaults = new(Network, this, Fork("network faults"), Plan.Faults, Plan.MeanPause);
        ProcessFaults = new(this, Fork("process faults"));
        Administration = new(this, Fork("administration"));
        foreach (var driver in Plan.Drivers) _drivers.Add(driver.Create(this, Fork(driver.Name)));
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

    internal Administration Administration { get; }

    internal ProcessFaults ProcessFaults { get; }

    /// <summary>Gets the drivers in the order of the plan. It is a span, because every frame and every turn visits them.</summary>
    internal ReadOnlySpan<Driver> Drivers => CollectionsMarshal.AsSpan(_drivers);

    internal Trace Trace { get; }

    internal DomainChecker Checker { get; }

    internal OutputChecker Outputs { get; }

    /// <summary>Gets the machine that was stolen; null if none was.</summary>
    internal StolenMachine? Stolen { get; private set; }

    internal SimulatedNetwork<ReadOnlyMemory<byte>> Network { get; }

    internal VirtualTime Time => _scheduler;

    internal Adversary Adversary { get; }

    internal bool HasHealed => ProcessFaults.HaveHealed;

    internal IReadOnlyList<SimulatedNode> Nodes => _nodes;

    internal IReadOnlyList<CoreProcess> Cores => _cores;

    internal IReadOnlyList<RelayProcess> Relays => _relays;

    internal IReadOnlyList<EdgeProcess> Edges => _edges;

    internal GatewayProcess? Gateway { get; private set; }

    internal IEnumerable<CoreProcess> CorrectCores => _cores.Where(core => !core.IsByzantine && core.IsMember);

    internal IEnumerable<ByzantineReplica> ByzantineCores => _cores.OfType<ByzantineReplica>();

    /// <summary>Runs one seed and returns only the name of the broken property, or null: for mutants in an assembly of their own.</summary>
    /// <remarks>A failed assertion of the product is named <c>Invariant</c>, and any other exception <c>Crash</c>.</remarks>
    /// <param name="scenario">Name of the scenario; empty: the seed decides.</param>
    /// <param name="replicas">Number of core replicas.</param>
    /// <param name="seed">The seed.</param>
    public static string? BrokenProperty(string scenario, int replicas, ulong seed)
    {
        var found = string.IsNullOrEmpty(scenario) ? Scenario.Default : Scenario.Find(scenario);
        if (found is null) throw new ArgumentException($"There is no scenario '{scenario}'.", nameof(scenario));
        return found.Run(new(seed, replicas)).Property;
    }

    /// <summary>Returns the plan that a run would have.</summary>
    internal static RunPlan PlanOf(RunSettings settings, Func<RunSettings, Prng, RunPlan> draw) =>
        draw(settings, RootOf(settings).Fork("plan"));

    /// <summary>Draws the plan of one seed, and runs it to its end.</summary>
    internal static SeedOutcome Run(RunSettings settings, Func<RunSettings, Prng, RunPlan> draw, Action<string>? lines)
    {
        var world = new DomainWorld(settings, draw, lines);
        using var trace = world.Trace;
        try
        {
            var (property, detail) = SeedOutcome.Judge(world.RunToTheEnd);
            if (property is not null) trace.Write($"BROKEN {property}: {detail}");
            var events = world._scheduler.Happened;
            return new(settings.Seed, property, detail, trace.Hash(), events, world.Checker.Deliveries, world.Time.Now)
            {
                Marks = trace.Marks,
            };
        }
        finally
        {
            foreach (var driver in world._drivers.OfType<IDisposable>()) driver.Dispose();
        }
    }

    void INetworkUser<ReadOnlyMemory<byte>>.Plan(long delay, in NetworkEvent<ReadOnlyMemory<byte>> planned) =>
        _scheduler.In(delay, new(WorldEventKind.Network, 0, 0, 0, planned));

    void INetworkUser<ReadOnlyMemory<byte>>.Receive(int from, int to, ReadOnlyMemory<byte> frame)
    {
        Trace.Add(1, (from << 8) + to, FrameTrace.SumOf(frame.Span), 0);
        if (_atNode[to] is not { } receiver) return;
        foreach (var driver in Drivers)
        {
            if (driver.Intercept(NodeAt(from), receiver, frame) is not { } arrived) return;
            frame = arrived;
        }

        receiver.Receive(from, frame);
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

    /// <summary>Calls <see cref="Driver.Next"/> after a delay. A driver cannot do this in its constructor.</summary>
    internal void ScheduleTurn(long delay, Driver driver) =>
        Schedule(delay, new(WorldEventKind.Driver, 0, 0, _drivers.IndexOf(driver), default));

    /// <summary>Returns the random stream with a name. Nothing draws from the root, so no stream can shift another.</summary>
    internal Prng Fork(string name) => _prng.Fork(name);

    /// <summary>Returns a driver that the plan lists before the caller.</summary>
    internal T DriverOf<T>() => _drivers.OfType<T>().Single();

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
        && (!core.IsMember || core.IsUnfit || Administration.IsLeaving(core)));

    /// <summary>A Byzantine core pretends to be in the next epoch, and shows a description that was never ordered.</summary>
    private bool Lies(SimulatedNode who, SimulatedNode to)
    {
        if ((who as ByzantineReplica)?.FalseDescription(to.Domain.Epoch) is not { } description) return false;
        to.TakeDescription(who, description);
        Network.ConnectLater(who.Index, to.Index, who.Prng.Between(1, 200 * VirtualTime.Millisecond));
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

    internal ulong StartNonceAt(int place) => _atNode[place]?.StartNonce ?? 0;

    internal SimulatedNode NodeAt(int index) => _atNode[index]!;

    internal SimulatedNode? NodeOf(string id) => Domain.Find(id) is { } node ? _atNode[node.Index.Value] : null;

    internal SimulatedClock NewClock(Prng prng)
    {
        var drifts = Plan.Has(FaultKinds.Drift);
        Span<byte> boot = stackalloc byte[16];
        System.Buffers.Binary.BinaryPrimitives.WriteUInt64LittleEndian(boot, prng.Next());
        return new(
            _scheduler,
            monotonicStart: prng.Between(1, 1_000 * VirtualTime.Second),
            driftPerMillion: drifts ? (int)prng.Between(-50_000, 50_000) : 0,
            skew: drifts ? prng.Between(-VirtualTime.Second, VirtualTime.Second) : 0,
            new Guid(boot));
    }

    internal long TurnDelay(Prng prng) => prng.Between(5_000, Plan.Has(NodeFaults.SlowNodes) ? 3 * VirtualTime.Millisecond : 150_000);

    internal long SyncDelay(SimulatedNode node, Prng prng)
    {
        if (Plan.MaxSyncDelay is { } max) return prng.Between(100_000, max);
        var slow = HasHealed || node.Index % 2 == 0 ? 1 : _slowSync;
        return slow * prng.Delay(100_000, VirtualTime.Millisecond, 20);
    }

    private static Prng RootOf(RunSettings settings) => new((settings.Seed << 8) + (ulong)settings.Replicas);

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
        if (node < Kit.Replicas + Kit.Relays) return new RelayProcess(this, node) { CanLie = node == Plan.ByzantineRelay };
        var edge = node - Kit.Replicas - Kit.Relays;
        if (Plan.Workload == Workload.Messages)
            return edge < Kit.Edges ? new BrokerEdge(this, node) : new BrokerProcess(this, node, _nodes.OfType<BrokerEdge>().First());
        if (edge == Kit.Edges) return new GatewayProcess(this, node);
        if (edge < Plan.CorrectEdges) return Plan.HasLines ? new LineEdge(this, node) : new BatchEdge(this, node);
        return edge >= Kit.Edges - Plan.ByzantineEdges ? new ByzantineEdge(this, node) : Plan.CreateSpareEdge?.Invoke(this, node);
    }

    private void RunToTheEnd()
    {
        Begin();
        RunUntil(Plan.FaultyPeriod);
        foreach (var driver in Drivers) driver.BeforeHealing();
        Trace.Write("Faults heal.");
        _networkFaults.Heal();
        ProcessFaults.Heal();
        var limit = Plan.FaultyPeriod + Plan.ProgressWithin;
        while (Missing() is { } missing)
        {
            if (Time.Now > limit) throw new PropertyViolationException("Progress", missing);
            RunUntil(Time.Now + PollEvery);
        }

        if (_networkFaults.HasResetStalledLink) Trace.Mark(Marks.StalledLink);
        Checker.CheckEnd();
        Outputs.CheckEnd();
        Checker.Forks.CheckEnd();
        Checker.States.CheckEnd();
        foreach (var driver in Drivers) driver.CheckEnd();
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

        if ((Administration.Missing() ?? Checker.Missing() ?? Outputs.Missing()) is { } missing) return missing;
        return _drivers.Select(driver => driver.Missing()).FirstOrDefault(text => text is not null);
    }

    private void Begin()
    {
        if (Trace.IsRead) Trace.Write($"{_settings}: {Plan.Describe()}");
        foreach (var node in _nodes) node.Start(20 * VirtualTime.Millisecond);
        foreach (var edge in _edges)
            Schedule(edge.Prng.Between(1, 50 * VirtualTime.Millisecond), new(WorldEventKind.Feed, edge.Index, 0, 0, default));
        foreach (var edge in _nodes.OfType<ByzantineEdge>()) edge.PlanNext();
        Administration.Begin();
        foreach (var driver in Drivers) driver.Begin();
    }

    private void RunUntil(long limit)
    {
        while (_scheduler.TryNext(limit, out var planned))
        {
            Handle(planned);
            if (_scheduler.Happened > Plan.MaxEvents)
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
            case WorldEventKind.ProcessFault: ProcessFaults.Next((int)planned.Number); return;
            case WorldEventKind.Operator: Administration.Next(); return;
            case WorldEventKind.Driver: _drivers[(int)planned.Number].Next(); return;
        }

        var node = _atNode[planned.Node]!;
        switch (planned.Kind)
        {
            case WorldEventKind.Restart: ProcessFaults.Restart(node); break;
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
    Enforce,
    Driver,
}

/// <summary>One planned event.</summary>
/// <param name="Kind">What happens.</param>
/// <param name="Node">At which node.</param>
/// <param name="Incarnation">In which incarnation of it.</param>
/// <param name="Number">A ticket, an episode, a moment.</param>
/// <param name="Network">The network's part.</param>
internal readonly record struct WorldEvent(WorldEventKind Kind, int Node, int Incarnation, long Number,
    NetworkEvent<ReadOnlyMemory<byte>> Network);

using Massif.Cep;
using Massif.Domain;
using Massif.Replicated.Attestations;

namespace Massif.Simulation;

/// <summary>Checks that a bypassed warden raises one alarm, and that a late announcement raises none (AT6 to AT14).</summary>
/// <remarks>
/// First a warden restarts an edge while the cores have no quorum for minutes. Then the edge is started by hand, for good or for
/// seconds, or it is stolen. Byzantine cores always state that every node has bypassed its warden.
/// </remarks>
internal sealed class BypassedWardenScenario(DomainWorld world, Prng prng) : Driver
{
    // In seconds. Wardens are slower than the cores after an outage.
    private const int OutageAt = 4, RestartAt = 6, QuorumAt = 140, WardensAt = 152, EpochAt = 156;
    private const int BypassAt = 165, BypassEndsAt = 168, AlarmDueAt = 305, End = 312;

    // The ID of a start by the warden that never connects, because the other process still runs.
    private const ulong FailedStart = 1;

    private readonly Dictionary<SimulatedNode, List<ulong>> _starts = [];
    private readonly EdgeProcess _edge = prng.Pick(world.Edges);
    private readonly Bypass _bypass = prng.Pick(Enum.GetValues<Bypass>());
    private int _second;

    private enum Bypass
    {
        Lasting,
        Brief,
        Theft,
    }

    public static Scenario Definition { get; } = new(
        "BypassedWarden",
        "A warden restarts an edge during a long outage of the cores. Later the edge is started without its warden, or stolen.",
        Draw);

    public override bool AllowsEpochChange => false;

    public override void Begin()
    {
        foreach (var edge in world.Edges)
        {
            edge.FeedPeriod = 10 * VirtualTime.Second;
            StartByWarden(edge);
        }

        world.ScheduleTurn(VirtualTime.Second, this);
    }

    public override void Next()
    {
        if (++_second < End) world.ScheduleTurn(VirtualTime.Second, this);
        foreach (var liar in world.ByzantineCores) AccuseAll(liar);
        if (_second is < OutageAt or >= WardensAt) Announce();
        switch (_second)
        {
            case OutageAt: StopQuorum(); break;
            case RestartAt or RestartAt + 2: StartByWarden(_edge); break;
            case QuorumAt: StartCores(); break;
            case EpochAt: world.Administration.SignChange(); break;
            case BypassAt: BeginBypass(); break;
            case BypassEndsAt when _bypass == Bypass.Brief: StartByWarden(_edge); break;
            case AlarmDueAt: Check(expected: 1); break;
            case AlarmDueAt + 2 when _bypass == Bypass.Lasting: _starts[_edge].Add(FailedStart); break;
            case End: CheckAfterFailedStart(); break;
            case AlarmDueAt + 1: world.Administration.SignChange(); break;
        }
    }

    /// <summary>An epoch change replaces the edge if it was stolen, and otherwise no node.</summary>
    public override IReadOnlyList<DomainNode>? NextNodes(DomainDescription current) =>
        _edge.IsStolen ? world.Administration.WithNewKeys(current, _edge.Index, NodeRole.Edge) : current.Nodes;

    private static RunPlan Draw(RunSettings settings, Prng prng) => OutagesScenario.DrawIdle(settings, prng).WithMinutes()
        .WithDriver("bypass", (world, choices) => new BypassedWardenScenario(world, choices)) with
    {
        HasOutputs = false,
        EpochChanges = 2,
        StolenEdges = 1,
        FaultyPeriod = (End + 1) * VirtualTime.Second,
        Arrange = AddWardens,
    };

    private static DomainDescription AddWardens(DomainKit kit, DomainDescription domain) => new(
        domain.Name, domain.Quorums.Faults, domain.Quorums.Recovering, domain.PathFaults, domain.Epoch, domain.Demo,
        [.. domain.Nodes.Select(node => node.Role == NodeRole.Edge ? kit.WithWarden(node) : node)],
        domain.Channels, domain.Protocol, domain.FeatureLevel)
    {
        Operators = domain.Operators,
    };

    private static void Restart(SimulatedNode node, ulong nonce)
    {
        node.Kill(power: false);
        node.StartNonce = nonce;
        node.Start(20 * VirtualTime.Millisecond);
    }

    private static void AccuseAll(ByzantineReplica liar)
    {
        if (liar.Host is not { Replica.Order.LacksStart: false } host) return;
        var standings = liar.Domain.Nodes.Select(node => host.State.Get<AgreedStarts>().StandingOf(node, long.MaxValue));
        host.Replica.Order.Core.SetStatements(standings.Where(one => one is not null).Select(one => one!.Statement), liar.Clock.Now, "lie");
    }

    private void StartByWarden(SimulatedNode node)
    {
        if (!_starts.TryGetValue(node, out var ids)) _starts.Add(node, ids = []);
        Restart(node, prng.Next());
        ids.Add(StartIds.OfNonce(node.StartNonce));
    }

    private void Announce()
    {
        if (world.CorrectCores.First().Host is not { } host) return;
        var now = DateTimeOffset.UnixEpoch.AddTicks((SimulatedClock.WallStart + world.Time.Now) / 100);
        foreach (var edge in world.Edges)
        {
            var (node, ids) = (world.Domain[edge.Node], _starts[edge]);
            var announced = host.State.Get<AgreedStarts>().StandingOf(node, long.MaxValue)?.Announced;
            if (node.Warden is null || announced?.SequenceEqual(ids) == true) continue;
            var key = world.Kit.WardenOf(node.Id).Signature;
            var post = Claim.SignPost(world.Domain, Claim.NameOfWarden(node.Id), key, now, StartIds.Topic, StartIds.Format(ids));
            foreach (var core in world.Cores) core.Submit(post.ToBytes());
        }
    }

    /// <summary>The remaining cores still see the links, and are enough to confirm a statement.</summary>
    private void StopQuorum()
    {
        var quorums = world.Domain.Quorums;
        foreach (var core in world.CorrectCores.TakeLast(quorums.Replicas - quorums.Available + 1)) core.Kill(power: true);
    }

    private void StartCores()
    {
        var restartsAll = prng.OneIn(3);
        foreach (var core in world.CorrectCores.Where(core => restartsAll || !core.Alive).ToList()) Restart(core, prng.Next());
    }

    private void BeginBypass()
    {
        Check(expected: 0);
        if (_bypass == Bypass.Theft)
        {
            world.Steal(_edge);
            world.Stolen!.StartNonce = prng.Next();
        }
        else
        {
            Restart(_edge, prng.Next());
        }
    }

    private void CheckAfterFailedStart()
    {
        Check(expected: 1);
        if (_bypass != Bypass.Lasting) return;
        var reporting = world.CorrectCores.Count(core => core.Host?.Replica.Bypasses?.Bypassed.Contains(_edge.Name) == true);
        Demand.That(reporting > world.Domain.Quorums.Faults, "BypassLasts", $"only {reporting} cores still report {_edge.Name}");
    }

    private void Check(int expected)
    {
        foreach (var core in world.CorrectCores.Where(core => core.Alive))
        {
            var accused = core.Host!.Correlation.Store.After(0, int.MaxValue).Alarms.Select(stored => stored.Read())
                .Where(alarm => alarm.RuleId == BuiltInRule.WardenBypassed.Id).Select(alarm => alarm.Key.Single().Value).ToList();
            var isTrue = accused.Count <= expected && accused.TrueForAll(id => id == _edge.Name);
            Demand.That(isTrue, "OnlyTrueBypasses", $"{core.Name} has alarms for {string.Join(", ", accused)} in second {_second}");
            Demand.That(accused.Count == expected, "AlarmInTime", $"{core.Name} has no alarm for {_edge.Name} ({_bypass})");
        }
    }
}

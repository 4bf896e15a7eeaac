using Massif.Cep;
using Massif.Mis.Core;

namespace Massif.Simulation;

/// <summary>
/// Stops nodes and cuts links for minutes, one episode after another, and checks that exactly the true outages raise alarms (T15, T16).
/// </summary>
/// <remarks>
/// In the middle of each episode a core restarts or the epoch changes, which must not repeat the alarm. Byzantine cores either state the
/// opposite of every agreed phase or state nothing.
/// </remarks>
internal sealed class OutagesScenario(DomainWorld world, Prng prng) : Driver
{
    /// <summary>The length of all episodes together, in nanoseconds.</summary>
    private const long Duration = ((Episodes * EpisodeSeconds) + 1) * VirtualTime.Second;

    private const int Episodes = 2;
    private const int BeginsAt = 2, AlarmDueAt = 72, DisturbedAt = 75, EndsAt = 150, EpisodeSeconds = 160; // Seconds into an episode.
    private const ulong CutsMax = 500; // Several times what the lines, decisions and statements of a run need.

    // How many alarms each node must and may have so far. An edge that is never installed has one from the start.
    private readonly Dictionary<string, (int Least, int Most)> _expected = world.Kit.Nodes
        .Where(node => world.NodeOf(node.Id) is null).ToDictionary(node => node.Id, _ => (1, 1));

    private SimulatedNode? _victim;
    private int _second;
    private int _restartAt;
    private bool _isSilent;
    private bool _changesEpoch;

    public static Scenario Definition { get; } = new(
        "Outages",
        "Nodes stop and links are cut for minutes, while cores restart, epochs change, and Byzantine cores lie about it.",
        Draw);

    /// <summary>Gets whether operators may change the epoch. Elsewhere it would restart the timeouts before the alarm is due.</summary>
    public override bool AllowsEpochChange => _changesEpoch && _second % EpisodeSeconds is DisturbedAt or DisturbedAt + 1;

    /// <summary>No other faults, so that it is known which alarms are due. Most of the time the domain is idle.</summary>
    public static RunPlan DrawIdle(RunSettings settings, Prng prng)
    {
        var plan = Workloads.DrawLines(settings, prng).WithEpochs(prng).WithOutputs().WithPathsOf(settings.Seed);
        return plan with
        {
            Faults = plan.Faults & (FaultKinds.Drift | FaultKinds.SlowLink),
            More = plan.More & NodeFaults.ByzantineRelay,
            Tactics = Tactics.None,
            ByzantineEdges = 0,
            LinesPerEdge = 8,
            PaddingBytes = 0,
            FaultyPeriod = Duration,
            MeanPause = 10 * VirtualTime.Second,
            Constants = plan.Constants with { StatusIntervalMilliseconds = 2_000 },
            JournalLimit = 64 * 1024 * 1024,
        };
    }

    public override void Begin()
    {
        foreach (var edge in world.Edges) edge.FeedPeriod = 10 * VirtualTime.Second; // Outages need an idle domain.
        PlanNext();
    }

    /// <summary>Does what is due in this second.</summary>
    public override void Next()
    {
        if (++_second < Episodes * EpisodeSeconds) PlanNext();
        foreach (var liar in world.ByzantineCores) StateOpposites(liar);
        var at = _second % EpisodeSeconds;
        if (at == BeginsAt) BeginEpisode();
        if (at is AlarmDueAt or 0) Check();
        if (at == DisturbedAt && !_changesEpoch) Restart(prng.Pick([.. world.CorrectCores.Where(core => core.Alive)]));
        if (at == _restartAt && _victim is { Alive: false }) _victim.Start(20 * VirtualTime.Millisecond);
    }

    private void PlanNext() => world.ScheduleTurn(VirtualTime.Second, this);

    private static RunPlan Draw(RunSettings settings, Prng prng) =>
        DrawIdle(settings, prng).WithMinutes().WithDriver("outages", (world, choices) => new OutagesScenario(world, choices));

    private static void Restart(SimulatedNode node)
    {
        node.Kill(power: true);
        node.Start(20 * VirtualTime.Millisecond);
    }

    private static Dictionary<string, int> AlarmsOf(CoreHost host) => host.Correlation.Store.After(0, int.MaxValue).Alarms
        .Select(stored => stored.Read()).Where(alarm => alarm.RuleId == BuiltInRule.NodeDown.Id)
        .CountBy(alarm => alarm.Key.Single().Value).ToDictionary();

    private void BeginEpisode()
    {
        (_isSilent, _changesEpoch) = (prng.OneIn(3), prng.Chance(50));
        var before = AlarmsOf(world.CorrectCores.First().Host!);
        foreach (var (id, count) in before) _expected[id] = (count, count); // The last check has accepted them.
        switch (prng.Below(6))
        {
            case 0: Stop(seconds: (int)prng.Between(1, 50), alarms: 0); break;
            case 1: Cut(prng.Pick(world.Edges), world.Cores, alarmsMax: 0); break; // The relays remain.
            case 2: Cut(world.Gateway!, [prng.Pick([.. world.CorrectCores])], world.Plan.Byzantine.IsEmpty ? 0 : 1); break;
            default: Stop(seconds: EndsAt - BeginsAt, alarms: 1); break;
        }
    }

    private void Stop(int seconds, int alarms)
    {
        if (_victim is not { IsMember: true } || prng.Chance(50))
            _victim = prng.Pick([.. world.Nodes.Where(node => node is { IsMember: true } and not ByzantineReplica)]);
        _victim.Kill(power: prng.Chance(50));
        _restartAt = BeginsAt + seconds;
        Expect(_victim, alarms, alarms);
    }

    private void Cut(SimulatedNode node, IEnumerable<CoreProcess> cores, int alarmsMax)
    {
        foreach (var core in cores) world.Network.Reset(node.Index, core.Index, (EndsAt - BeginsAt) * VirtualTime.Second);
        Expect(node, 0, alarmsMax);
    }

    private void Expect(SimulatedNode node, int least, int most)
    {
        var before = _expected.GetValueOrDefault(node.Name);
        _expected[node.Name] = (before.Least + least, before.Most + most);
    }

    private void StateOpposites(ByzantineReplica liar)
    {
        if (liar.Host is not { Replica.Order.LacksStart: false } host) return;
        var opposites = liar.Domain.Nodes.Select(node => host.Outages!.PhaseOf(node.Index.Value).EndedBy(node.Index.Value));
        host.Replica.Order.Core.SetStatements(_isSilent ? [] : opposites, liar.Clock.Now);
    }

    private void Check()
    {
        foreach (var core in world.CorrectCores.Where(core => core.Alive))
        {
            var alarms = AlarmsOf(core.Host!);
            foreach (var node in world.Domain.Nodes)
            {
                var (count, (least, most)) = (alarms.GetValueOrDefault(node.Id), _expected.GetValueOrDefault(node.Id));
                Demand.That(count >= least, "AlarmInTime", $"{core.Name} has {count} of {least} alarms for {node.Id}");
                Demand.That(count <= most, "OnlyTrueOutages", $"{core.Name} has {count} alarms for {node.Id}, not {most}");
            }

            var cuts = core.Host!.Replica.Order.Core.Agreed.Height;
            Demand.That(cuts <= CutsMax, "BoundedCuts", $"{core.Name} has decided {cuts} cuts");
        }
    }
}

using Massif.Reb.Kernel;
using Massif.Replicated.Detection;

namespace Massif.Simulation;

/// <summary>Checks that with correct clocks and fast links, the rules see batches in time order and without needless delay (T10).</summary>
internal sealed class TimelyScenario : Driver
{
    /// <summary>The longest delay of a link, and of a sync.</summary>
    public const long StepMax = VirtualTime.Millisecond;

    /// <summary>Earlier batches wait for the nodes to start and connect.</summary>
    private const long Started = SimulatedClock.WallStart + (500 * VirtualTime.Millisecond);

    /// <summary>For closing a batch, its broadcast, the interval between cuts, and one cut.</summary>
    private const long Allowance = 50 * VirtualTime.Millisecond;

    private readonly DomainWorld _world;
    private readonly Dictionary<string, List<Release>> _releases = [];

    /// <summary>Makes the links of a world fast. In half of the runs, the cores' clocks are correct but not synchronized.</summary>
    private TimelyScenario(DomainWorld world, Prng prng)
    {
        _world = world;
        for (var from = 0; from < world.Places; from++)
            for (var to = 0; to < world.Places; to++) world.Network.Behaviour(from, to) = new() { DelayLow = 20_000, DelayHigh = StepMax };
        if (prng.Chance(50)) return;
        foreach (var core in world.Cores) core.Clock.Quality = ClockQuality.Unsync;
    }

    public static Scenario Definition { get; } = new(
        "Timely",
        "Lines without faults, with correct clocks and fast links: the rules must see them promptly and in order.",
        Draw);

    /// <summary>Lines without faults. In most runs all edges send, so that they have watermarks.</summary>
    public static RunPlan DrawWithoutFaults(RunSettings settings, Prng prng)
    {
        var plan = Workloads.DrawLines(settings with { Byzantine = 0 }, prng).WithPathsOf(settings.Seed);
        return plan with
        {
            Faults = FaultKinds.None,
            More = NodeFaults.None,
            ByzantineRelay = -1,
            CorrectEdges = prng.OneIn(4) ? plan.CorrectEdges : DomainKit.EdgesOfLines,
            ByzantineEdges = 0,
            LinesPerEdge = 60,
            PaddingBytes = 0,
            FaultyPeriod = prng.Between(3, 8) * VirtualTime.Second,
            JournalLimit = 64 * 1024 * 1024,
            BatchDelay = 5,
        };
    }

    /// <summary>Records what the rules of a core evaluate, and when.</summary>
    public override void OnOpened(CoreProcess core)
    {
        var releases = _releases[core.Name] = [];
        core.Host!.Correlation.Released = header =>
        {
            if (header.WallNanoseconds < Started) return;
            releases.Add(new(header.Instance.Stream.Source, header.WallNanoseconds, SimulatedClock.WallStart + _world.Time.Now));
        };
    }

    /// <summary>Fails if a batch was released out of order, or later than the watermarks and the delay allow.</summary>
    public override void CheckEnd()
    {
        foreach (var (core, releases) in _releases)
        {
            Demand.That(releases.Count > 0, "Progress", $"{core} has released no batch");
            foreach (var (before, release) in releases.Zip(releases.Skip(1)))
                Demand.That(before.Time <= release.Time, "TimeOrder", $"{core} releases {before} before {release}");
            foreach (var release in releases)
            {
                var watermark = _world.Domain.Edges.Max(edge =>
                    releases.Find(other => other.Edge == edge.Index.Value && other.Time >= release.Time)?.Time ?? long.MaxValue);
                var overdue = release.At - Math.Min(watermark, release.Time + TimeOrder.DelayNanoseconds);
                Demand.That(overdue <= Allowance, "Latency", $"{core} releases {release} {overdue} ns after it could");
            }
        }
    }

    private static RunPlan Draw(RunSettings settings, Prng prng) =>
        DrawWithoutFaults(settings, prng).WithDriver("timely", (world, choices) => new TimelyScenario(world, choices)) with
        {
            MaxSyncDelay = StepMax,
        };

    private sealed record Release(ushort Edge, long Time, long At);
}

using Massif.Replicated.Ledgers;

namespace Massif.Simulation;

/// <summary>Checks how fast requested seals come, and how many one core or one reader can cause (ES1 to ES4).</summary>
/// <remarks>One core always states a request. At first nobody else asks, then a reader twice, and then one all the time.</remarks>
internal sealed class EarlySealsScenario(DomainWorld world, Prng prng) : Driver
{
    private const long Second = VirtualTime.Second, Millisecond = VirtualTime.Millisecond;
    private const long ReaderBegins = 3 * Second, GreedBegins = 9 * Second, End = 28 * Second;

    /// <summary>For the notices, the interval between cuts, and the cut that confirms a request.</summary>
    private const long Allowance = 100 * Millisecond;

    private readonly CoreProcess _liar = prng.Pick(world.Cores);
    private readonly List<long> _seals = []; // When the first core has appended them.
    private (long Size, long At)? _awaited;
    private long _sealedSize, _nextRequest = ReaderBegins;
    private int _answered;

    public static Scenario Definition { get; } = new(
        "EarlySeals",
        "Readers wait for the ledger: a block must close promptly, but a lying core or a greedy reader can add only a few seals.",
        Draw);

    public override void Begin()
    {
        for (var from = 0; from < world.Places; from++)
        {
            for (var to = 0; to < world.Places; to++)
                world.Network.Behaviour(from, to) = new() { DelayLow = 20_000, DelayHigh = TimelyScenario.StepMax };
        }

        world.ScheduleTurn(Millisecond, this);
    }

    public override void Next()
    {
        var now = world.Time.Now;
        if (now < End) world.ScheduleTurn(prng.Between(5, 25) * Millisecond, this);
        _liar.Ask(host => host.Replica.Order.Core.SetStatements(
            host.State.Ledger!.SealRequest is { } request ? [request] : [], _liar.Clock.Now, "lie"));
        CheckAwaited();
        var ledger = LedgerOf(world.Cores[0]);
        if (now >= GreedBegins)
        {
            Request(long.MaxValue);
        }
        else if (now >= _nextRequest && _answered < 2 && ledger.CoveringSize > ledger.SealedSize)
        {
            _awaited = (ledger.CoveringSize, now);
            _nextRequest = now + Second;
            Request(ledger.CoveringSize);
        }
    }

    public override void OnTurnEnded(CoreProcess core)
    {
        if (core != world.Cores[0] || LedgerOf(core).SealedSize == _sealedSize) return;
        _sealedSize = LedgerOf(core).SealedSize;
        _seals.Add(world.Time.Now);
    }

    public override void CheckEnd()
    {
        Demand.That(_answered > 0, "Progress", $"no reader has waited for a seal");
        var unasked = _seals.Count(time => time < GreedBegins) - _answered;
        Demand.That(unasked <= GreedBegins / AgreedLedger.BlockNanoseconds, "OnlyRequestedSeals", $"nobody asked for {unasked} seals");
        // The first of seven can be a regular one.
        foreach (var (first, seventh) in _seals.Zip(_seals.Skip(6)))
            Demand.That(seventh - first >= Second - Allowance, "SealRate", $"seven seals took only {seventh - first} ns");
        var allowed = EarlySealAccount.Burst + (End / EarlySealAccount.Cost) + (world.Time.Now / AgreedLedger.BlockNanoseconds);
        Demand.That(_seals.Count <= allowed, "SealQuota", $"there are {_seals.Count} seals, and {allowed} are allowed");
    }

    private static AgreedLedger LedgerOf(CoreProcess core) => core.Host!.State.Ledger!;

    private static RunPlan Draw(RunSettings settings, Prng prng) => TimelyScenario.DrawWithoutFaults(settings, prng).WithMinutes()
        .WithDriver("early seals", (world, choices) => new EarlySealsScenario(world, choices)) with
    {
        CorrectEdges = DomainKit.EdgesOfLines,
        LinesPerEdge = 200,
        FaultyPeriod = End,
        MaxSyncDelay = TimelyScenario.StepMax,
    };

    private void Request(long size)
    {
        foreach (var core in world.Cores) core.Ask(host => host.Replica.Seals!.Request(size));
    }

    private void CheckAwaited()
    {
        if (_awaited is not var (size, at)) return;
        var waited = world.Time.Now - at;
        var isSealed = world.Cores.All(core => LedgerOf(core).SealedSize >= size);
        Demand.That(isSealed || waited <= Allowance, "SealInTime", $"the ledger is not sealed {waited} ns after the request");
        if (!isSealed) return;
        _awaited = null;
        _answered++;
    }
}

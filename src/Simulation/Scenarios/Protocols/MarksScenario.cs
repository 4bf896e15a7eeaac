namespace Massif.Simulation;

/// <summary>Crashes an edge that reads files after each of its writes in turn, and in some runs restores it with an old position.</summary>
internal sealed class MarksScenario(DomainWorld world, Prng prng) : Driver
{
    private const long Tick = 10 * VirtualTime.Millisecond;
    private const int WritesPerRunMax = 12;

    /// <summary>The cores keep marks once their batch is ordered. A restore before that may repeat lines (R20).</summary>
    private const int TicksBeforeRestore = 200;

    private readonly FileFeed _files = new(world, (LineEdge)world.Edges[0], prng.Fork("files"));
    private int? _restoreAt = prng.Chance(50) ? (int)prng.Between(20, FileFeed.Lines) : null; // After so many lines.
    private int _quietTicks;
    private long _appended;
    private int _writes;
    private int _crashAfter = 1 + prng.Below(WritesPerRunMax);

    public static Scenario Definition { get; } = new(
        "Marks",
        "An edge reads files that rotate. It crashes at every write, or is restored, and each line must be delivered exactly once.",
        Draw)
    {
        SweepSizes = [4],
    };

    private LineEdge Edge => (LineEdge)world.Edges[0];

    private bool AwaitsRestore => _files.SavedLines >= _restoreAt;

    public override void Begin()
    {
        _files.Promise();
        world.ScheduleTurn(Tick, this);
    }

    public override void Next()
    {
        if (!AwaitsRestore) _files.Next();
        else if (!Edge.IsDrained) _quietTicks = 0;
        else if (++_quietTicks == TicksBeforeRestore) Restore();
        if (Missing() is not null) world.ScheduleTurn(Tick, this);
    }

    public override void OnTurnEnded(LineEdge edge)
    {
        _files.TakeAnswers();
        if (edge.Disk.AppendedBytes == _appended) return;
        _appended = edge.Disk.AppendedBytes;
        if (AwaitsRestore || ++_writes != _crashAfter) return;
        world.ProcessFaults.PlanCrash(edge, prng.Chance(50) ? 0 : prng.Between(1, Tick)); // Before its sync, or perhaps after it.
    }

    public override void OnRestarted(SimulatedNode node)
    {
        if (node == Edge) (_writes, _crashAfter) = (0, (_crashAfter % WritesPerRunMax) + 1);
    }

    public override string? Missing() =>
        _files.SavedLines < FileFeed.Lines || _restoreAt is not null ? $"the edge has saved {_files.SavedLines} lines of its files" : null;

    private static RunPlan Draw(RunSettings settings, Prng prng)
    {
        var plan = Workloads.DrawLines(settings, prng);
        return plan.WithDriver("marks", (world, choices) => new MarksScenario(world, choices)) with
        {
            Faults = (plan.Faults & FaultKinds.SlowSync) | FaultKinds.PowerCut,
            More = plan.More & NodeFaults.ByzantineReplica,
            ByzantineRelay = -1,
            CorrectEdges = 1,
            ByzantineEdges = 0,
            LinesPerEdge = 4,
            FaultyPeriod = 4 * VirtualTime.Second,
            MeanPause = 30 * VirtualTime.Millisecond,
            JournalLimit = 64 * 1024 * 1024,
        };
    }

    /// <summary>The backup has no spool, so only the cores know the marks.</summary>
    private void Restore()
    {
        _restoreAt = null;
        Edge.Kill(power: false);
        Edge.LoseSpool();
        Edge.WasRestored = true;
        _files.GoBack();
        _files.Promise();
        world.ProcessFaults.Restart(Edge);
    }
}

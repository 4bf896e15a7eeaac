namespace Massif.Simulation;

/// <summary>Fills the disks and steps the clocks of all cores at once, while their real archives store the feed (G11).</summary>
internal sealed class RetentionScenario(DomainWorld world, Prng prng) : Driver, IDisposable
{
    /// <summary>How long the faults last, in nanoseconds.</summary>
    private const long Duration = 8 * VirtualTime.Second;

    private const long Tick = 200 * VirtualTime.Millisecond, Year = 365 * 86_400 * VirtualTime.Second;

    private readonly Dictionary<CoreProcess, SimulatedArchive> _archives = [];
    private readonly Dictionary<ulong, HashSet<CoreProcess>> _missed = [];
    private readonly long _limitBytes = prng.OneIn(4) ? 2 * 1024 * 1024 : long.MaxValue;
    private readonly bool _sharesDisk = prng.Chance(50);
    private long _fillAt = prng.Between(1, 3) * VirtualTime.Second, _freeAt = long.MaxValue;
    private long _stepAt = prng.Between(1, 3 * VirtualTime.Second);

    public static Scenario Definition { get; } = new(
        "Retention",
        "The disks of all cores fill up and their clocks step, while real archives store the events.",
        Draw);

    public override void Begin() => PlanNext();

    /// <summary>Causes the faults that are due, and lets each archive work.</summary>
    public override void Next()
    {
        PlanNext();
        if (world.Time.Now >= _freeAt || (world.HasHealed && _freeAt != long.MaxValue)) Free();
        if (!world.HasHealed && world.Time.Now >= _fillAt) Fill();
        if (!world.HasHealed && world.Time.Now >= _stepAt) Step();

        // Batches wait for agreed time, which stalls while the clocks are behind. Those that are ahead stay wrong.
        foreach (var core in world.Cores.Where(core => world.HasHealed && core.Clock.Jumped < 0)) core.Clock.Jump(-core.Clock.Jumped);
        foreach (var core in world.CorrectCores.Where(core => core.Host is not null))
            ArchiveOf(core).Work(position => Miss(core, position));
    }

    /// <summary>Returns which archive is still behind; null if none is.</summary>
    public override string? Missing() => world.CorrectCores.FirstOrDefault(core => ArchiveOf(core).IsBehind) is { } behind
        ? $"the archive of {behind.Name} is behind"
        : null;

    /// <summary>Checks that the faults have only delayed expiry.</summary>
    public override void CheckEnd()
    {
        foreach (var archive in _archives.Values) archive.CheckExpiryAfter(20 * Year);
    }

    public void Dispose()
    {
        foreach (var archive in _archives.Values) archive.Dispose();
    }

    private void PlanNext() => world.ScheduleTurn(Tick, this);

    private static RunPlan Draw(RunSettings settings, Prng prng)
    {
        var plan = OverloadScenario.DrawWithArchives(settings with { Byzantine = 0 }, prng);
        return plan.WithDriver("retention", (world, choices) => new RetentionScenario(world, choices)) with
        {
            CorrectEdges = 1,
            PaddingBytes = 128 * 1024,
            FaultyPeriod = Duration,
            EpochChanges = 0,
            JournalLimit = 2 * 1024 * 1024,
        };
    }

    private SimulatedArchive ArchiveOf(CoreProcess core)
    {
        if (!_archives.TryGetValue(core, out var archive)) _archives.Add(core, archive = new(core, _limitBytes, _sharesDisk));
        return archive;
    }

    private void Fill()
    {
        (_fillAt, _freeAt) = (long.MaxValue, world.Time.Now + prng.Between(VirtualTime.Second, 6 * VirtualTime.Second));
        var percent = prng.Pick([0, 1, 3]);
        world.Trace.Add(0x510, percent, 0, 0);
        if (world.Trace.IsRead) world.Trace.Write($"other files leave {percent} % free for the archives of all cores");
        foreach (var core in world.CorrectCores) ArchiveOf(core).LeaveFree(percent);
    }

    private void Free()
    {
        (_fillAt, _freeAt) = (world.Time.Now + prng.Between(1, 3 * VirtualTime.Second), long.MaxValue);
        world.Trace.Write("the disks have room again");
        foreach (var core in world.CorrectCores) ArchiveOf(core).LeaveFree(null);
    }

    /// <summary>The clocks go wrong, or are corrected. They can stay wrong to the end.</summary>
    private void Step()
    {
        _stepAt = world.Time.Now + prng.Between(1, 3 * VirtualTime.Second);
        var (error, atBoot) = (prng.Pick([Year, -Year, 0, 0]), prng.OneIn(3));
        CoreProcess[] cores = prng.OneIn(4) ? [prng.Pick(world.Cores)] : [.. world.Cores];
        foreach (var core in cores)
        {
            world.Trace.Add(0x511, core.Index, (ulong)error, atBoot ? 1UL : 0);
            if (world.Trace.IsRead) world.Trace.Write($"the clock of {core.Name} is off by {error / Year} years");
            core.Clock.Jump(error - core.Clock.Jumped);
            if (!atBoot || !core.Alive) continue;
            core.Kill(power: false);
            world.Schedule(prng.Between(1, Tick), new(WorldEventKind.Restart, core.Index, 0, 0, default));
        }
    }

    private void Miss(CoreProcess core, ulong position)
    {
        if (!_missed.TryGetValue(position, out var cores)) _missed.Add(position, cores = []);
        cores.Add(core);
        Demand.That(cores.Count <= world.Domain.Quorums.Faults, "EventsSearchable", $"{cores.Count} archives lack position {position}");
    }
}

using Massif.Contracts;

namespace Massif.Simulation;

/// <summary>Aims slow syncs and power cuts at the moments at which an epoch ends or an output changes.</summary>
internal sealed class SlowDisksScenario(DomainWorld world, Prng prng) : Driver
{
    private const long Tick = 20 * VirtualTime.Millisecond;

    /// <summary>Longer than the interval at which a core repeats its signature of the end.</summary>
    private const long LongStall = 2 * VirtualTime.Second;

    private readonly List<(int From, int To)> _blocked = [];
    private CoreProcess? _victim;
    private uint _attackedEpoch;
    private int _snapshotsLeft;

    public static Scenario Definition { get; } = new(
        "SlowDisks",
        "As Epochs, with outputs. Disks stall, journals roll and the power fails just when an epoch ends or an output changes.",
        Draw);

    public override void Begin() => world.Gateway!.SyncStall = 100 * VirtualTime.Millisecond;

    /// <summary>The gateway loses its power while it stores where a changed output continues.</summary>
    public override void OnDecided(ulong position, PastDecision decision)
    {
        if (decision.Kind != "outputs" || !prng.Chance(70)) return;
        world.ProcessFaults.PlanCrash(world.Gateway!, prng.Between(1, 100 * VirtualTime.Millisecond));
    }

    /// <summary>The first core that has the end of an epoch is cut off, so that it cannot leave.</summary>
    public override void OnTurnEnded(CoreProcess core)
    {
        if (world.HasHealed || _victim is not null || core.IsByzantine || core.Domain.Epoch <= _attackedEpoch) return;
        if (!core.HasEndOfEpoch) return;
        _victim = core;
        _attackedEpoch = core.Domain.Epoch;
        _snapshotsLeft = prng.Below(40);
        foreach (var other in world.Cores.Where(other => other != core))
        {
            world.Network.Block(other.Index, core.Index);
            _blocked.Add((other.Index, core.Index));
        }

        world.ScheduleTurn(Tick, this);
    }

    /// <summary>The victim writes snapshots, which push the files with the end out of its journal, and then crashes.</summary>
    public override void Next()
    {
        if (_victim is not { } victim) return;
        if (_snapshotsLeft-- == 0)
        {
            world.ProcessFaults.PlanCrash(victim, 0);
            Release();
            return;
        }

        victim.SyncStall = prng.OneIn(12) ? LongStall : 0;
        victim.RequestSnapshot();
        world.ScheduleTurn(Tick + victim.SyncStall, this);
    }

    public override void BeforeHealing()
    {
        Release();
        world.Gateway!.SyncStall = 0;
    }

    private static RunPlan Draw(RunSettings settings, Prng prng)
    {
        var plan = Workloads.DrawBatches(settings, prng).WithEpochs(prng).WithOutputs().AtAnyLevel(settings.Seed);
        return plan.WithDriver("disks", (world, choices) => new SlowDisksScenario(world, choices)) with
        {
            Faults = (plan.Faults & FaultKinds.SlowSync) | FaultKinds.PowerCut,
            More = plan.More | NodeFaults.Retention,
            CorrectEdges = 1,
            ByzantineEdges = 0,
            LinesPerEdge = 40,
            PaddingBytes = 24 * 1024,
            FaultyPeriod = 4 * VirtualTime.Second,
            JournalLimit = 200 * 1024,
        };
    }

    private void Release()
    {
        foreach (var (from, to) in _blocked) world.Network.Unblock(from, to);
        _blocked.Clear();
        _victim?.SyncStall = 0;
        _victim = null;
    }
}

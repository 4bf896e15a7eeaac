namespace Massif.Simulation;

internal sealed class StarveScenario(DomainWorld world, Prng prng) : Driver
{
    private readonly List<(int From, int To)> _blocked = [];

    public static Scenario Definition { get; } = new(
        "Starve",
        "A replica hears nothing and is then restarted, while the Byzantine ones are silent.",
        (settings, prng) => Draw(settings, prng).AtAnyLevel(settings.Seed));

    public static RunPlan Draw(RunSettings settings, Prng parent)
    {
        var prng = parent.Fork("starve");
        var plan = Workloads.DrawBatches(settings, parent);
        return plan.WithDriver("starve", (world, choices) => new StarveScenario(world, choices)) with
        {
            Faults = plan.Faults & ~FaultKinds.LoseState,
            Tactics = prng.Chance(50) ? Tactics.Silent : plan.Tactics,
            LinesPerEdge = 4 + prng.Below(36),
        };
    }

    /// <summary>A replica hears nothing, or nothing of the other replicas, and is restarted while it lags behind.</summary>
    public override void Begin()
    {
        var victim = prng.Pick([.. world.CorrectCores]);
        var unheard = prng.Chance(50) ? world.Kit.Replicas : world.Kit.Nodes.Count;
        for (var from = 0; from < unheard; from++)
        {
            if (from == victim.Index) continue;
            world.Network.Block(from, victim.Index);
            _blocked.Add((from, victim.Index));
        }

        if (prng.Chance(70)) world.ProcessFaults.PlanCrash(victim, prng.Between(1, 4 * world.Plan.MeanPause));
    }

    public override void BeforeHealing()
    {
        foreach (var (from, to) in _blocked) world.Network.Unblock(from, to);
    }
}

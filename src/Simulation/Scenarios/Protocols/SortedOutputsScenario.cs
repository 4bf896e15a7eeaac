namespace Massif.Simulation;

/// <summary>Outputs sort by time (F12, F13), while the gateway crashes more often than other nodes, and an edge's clock is wrong.</summary>
internal sealed class SortedOutputsScenario(DomainWorld world, Prng prng) : Driver
{
    public static Scenario Definition { get; } = new(
        "SortedOutputs",
        "Outputs sort events by time, while their gateway crashes and the clock of an edge jumps.",
        Draw);

    public override void Begin()
    {
        world.Administration.Outputs!.SortsEvents = true;
        world.Outputs.Sorted.MaxBytes = prng.Chance(30) ? prng.Between(1_000, 20_000) : SortedChecker.Unlimited;
        PlanNext();
    }

    public override void Next()
    {
        if (world.HasHealed) return;
        if (prng.Chance(40)) world.Edges[0].Clock.Jump(prng.Between(-2_000, 3_000) * VirtualTime.Millisecond);
        else world.ProcessFaults.PlanCrash(world.Gateway!, delay: 1);
        PlanNext();
    }

    private static RunPlan Draw(RunSettings settings, Prng prng)
    {
        var plan = Workloads.DrawLines(settings, prng);
        if (prng.OneIn(6)) plan = plan.WithEpochs(prng);
        return plan.WithOutputs().WithDriver("sorted", (world, choices) => new SortedOutputsScenario(world, choices)) with
        {
            CorrectEdges = 2,
            FaultyPeriod = plan.FaultyPeriod + (2 * VirtualTime.Second), // Several frontier entries.
        };
    }

    private void PlanNext() => world.ScheduleTurn(prng.Between(200, 1_200) * VirtualTime.Millisecond, this);
}

using Massif.Reb.Protocol;

namespace Massif.Simulation;

internal sealed class StormScenario(DomainWorld world, Prng prng) : Driver
{
    public static Scenario Definition { get; } = new(
        "Storm",
        "Crashes and power cuts all the time, of everybody.",
        (settings, prng) => Draw(settings, prng).AtAnyLevel(settings.Seed));

    public static RunPlan Draw(RunSettings settings, Prng parent)
    {
        var byzantine = settings.Byzantine ?? parent.Fork("storm").Below(Quorums.ForGroupOf(settings.Replicas).Faults + 1);
        var plan = Workloads.DrawBatches(settings with { Byzantine = byzantine }, parent);
        return plan.WithDriver("storm", (world, choices) => new StormScenario(world, choices)) with
        {
            Faults = plan.Faults | FaultKinds.Crash | FaultKinds.PowerCut,
            FaultsPerPause = 4,
        };
    }

    /// <summary>A node may crash again before it has settled.</summary>
    public override void OnRestarted(SimulatedNode node)
    {
        if (prng.Chance(30)) world.ProcessFaults.PlanCrash(node, prng.Between(1, 20 * VirtualTime.Millisecond));
    }
}

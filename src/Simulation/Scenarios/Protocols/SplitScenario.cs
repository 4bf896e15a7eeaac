using Massif.Reb.Protocol;

namespace Massif.Simulation;

internal static class SplitScenario
{
    public static Scenario Definition { get; } = new(
        "Split",
        "Byzantine edges and replicas together aim at thresholds: exactly so many see this, exactly one hears that.",
        (settings, prng) => Draw(settings, prng).AtAnyLevel(settings.Seed));

    public static RunPlan Draw(RunSettings settings, Prng parent)
    {
        var prng = parent.Fork("split");
        var byzantine = settings.Byzantine ?? Quorums.ForGroupOf(settings.Replicas).Faults;
        var plan = Workloads.DrawBatches(settings with { Byzantine = byzantine }, parent);
        var byzantineEdges = Math.Max(1, plan.ByzantineEdges);
        return plan with
        {
            Faults = prng.Chance(60) ? FaultKinds.None : plan.Faults,
            Tactics = Tactics.Split | (prng.Chance(50) ? Tactics.ChangePayloads | Tactics.WithholdPayloads : Tactics.None),
            CorrectEdges = plan.CorrectEdges + plan.ByzantineEdges - byzantineEdges,
            ByzantineEdges = byzantineEdges,
        };
    }
}

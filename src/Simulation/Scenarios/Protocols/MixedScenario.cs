namespace Massif.Simulation;

internal static class MixedScenario
{
    public static Scenario Definition { get; } = new(
        "Mixed",
        "The seed selects Lines, Random, Split, Starve or Storm, and sometimes adds epochs, outputs, old decisions and a "
            + "stolen edge.",
        Draw)
    {
        SweepSizes = [4, 5, 7, 8, 10],
    };

    /// <summary>Draws the plan of one of the five basic scenarios.</summary>
    public static RunPlan DrawBasic(RunSettings settings, Prng prng) => prng.Fork("basic").Below(20) switch
    {
        < 3 => Workloads.DrawLines(settings, prng),
        < 11 => Workloads.DrawBatches(settings, prng),
        < 15 => SplitScenario.Draw(settings, prng),
        < 17 => StarveScenario.Draw(settings, prng),
        _ => StormScenario.Draw(settings, prng),
    };

    private static RunPlan Draw(RunSettings settings, Prng prng)
    {
        var plan = DrawBasic(settings, prng);
        if (prng.OneIn(8)) plan = plan.WithOutputs();
        if (prng.OneIn(8))
        {
            plan = plan.WithEpochs(prng);
            if (prng.Chance(50)) plan = OldDecisionsScenario.AddTo(plan, hasWorkspace: false);
            if (prng.Chance(50)) plan = StolenEdgeScenario.AddTo(plan);
        }

        return plan.AtAnyLevel(settings.Seed);
    }
}

namespace Massif.Simulation;

internal static class OutputsScenario
{
    public static Scenario Definition { get; } = new(
        "Outputs",
        "Any basic scenario, while a gateway writes outputs, which operators change.",
        Draw);

    private static RunPlan Draw(RunSettings settings, Prng prng)
    {
        // Only lines bring alarms.
        var plan = prng.Chance(50) ? Workloads.DrawLines(settings, prng) : MixedScenario.DrawBasic(settings, prng);
        if (prng.OneIn(8)) plan = plan.WithEpochs(prng);
        return plan.WithOutputs().AtAnyLevel(settings.Seed);
    }
}

namespace Massif.Simulation;

internal static class CommandsInEpochsScenario
{
    public static Scenario Definition { get; } = new(
        "CommandsInEpochs",
        "As Commands, and members and keys change as in Epochs.",
        (settings, prng) => Draw(settings, prng).AtAnyLevel(settings.Seed));

    public static RunPlan Draw(RunSettings settings, Prng prng) =>
        CommandsScenario.AddTo(Workloads.DrawLines(settings, prng).WithEpochs(prng), prng);
}

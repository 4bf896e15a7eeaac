namespace Massif.Simulation;

internal static class EpochsScenario
{
    public static Scenario Definition { get; } = new(
        "Epochs",
        "Any basic scenario, while operators change members and keys.",
        (settings, prng) => MixedScenario.DrawBasic(settings, prng).WithEpochs(prng).AtAnyLevel(settings.Seed));

}

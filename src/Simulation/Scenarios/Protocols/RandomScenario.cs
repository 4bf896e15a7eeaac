namespace Massif.Simulation;

internal static class RandomScenario
{
    public static Scenario Definition { get; } = new(
        "Random",
        "Edges publish opaque batches; everything else at random, the tactics of the adversary included.",
        (settings, prng) => Workloads.DrawBatches(settings, prng).AtAnyLevel(settings.Seed));

}

namespace Massif.Simulation;

internal static class HoldsScenario
{
    public static Scenario Definition { get; } = new(
        "Holds",
        "Legal holds come and go among the faults of ColdStore, and the cores learn of them late.",
        ColdWorld.RunWithHolds)
    {
        SweepWeight = 4,
    };
}

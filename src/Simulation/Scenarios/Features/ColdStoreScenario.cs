namespace Massif.Simulation;

internal static class ColdStoreScenario
{
    public static Scenario Definition { get; } = new(
        "ColdStore",
        "A cold store fails, lies and loses objects for days, while cores crash, are replaced, and are restored.",
        ColdWorld.Run)
    {
        SweepWeight = 4,
    };
}

using Massif.Simulation.Pairs;

namespace Massif.Simulation;

internal static class PairScenario
{
    public static Scenario Definition { get; } = new(
        "Pair",
        "The two machines of one edge, whose disks, network and processes fail. The replicas are correct.",
        PairWorld.Run)
    {
        SweepSizes = [4],
    };
}

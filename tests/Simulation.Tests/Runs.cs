namespace Massif.Simulation.Tests;

internal static class Runs
{
    /// <summary>Runs one seed, and fails with the command that replays it if it breaks a property.</summary>
    public static SeedOutcome Passing(Scenario scenario, int replicas, ulong seed, Action<string>? lines = null)
    {
        var outcome = scenario.Run(new(seed, replicas), lines);
        var replay = Worlds.ReplayLine("domain", replicas, seed, scenario);
        Assert.True(outcome.Passed, $"{outcome.Property}: {outcome.Detail}\nReplay: {replay}");
        return outcome;
    }
}

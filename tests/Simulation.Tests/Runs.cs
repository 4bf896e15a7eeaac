namespace Massif.Simulation.Tests;

internal static class Runs
{
    /// <summary>The property of a run in which a node threw an exception.</summary>
    public const string Crash = "Crash";

    /// <summary>Runs one seed, and fails with the command that replays it if it breaks a property.</summary>
    public static SeedOutcome Passing(Scenario scenario, int replicas, ulong seed, Action<string>? lines = null)
    {
        var outcome = scenario.Run(new(seed, replicas), lines);
        var replay = Worlds.ReplayLine("domain", replicas, seed, scenario);
        var problem = $"{outcome.Property}: {outcome.Detail}\nReplay: {replay}";
        if (outcome.Property == Crash) throw new InvalidOperationException(problem); // No failed check, so it kills no mutant.
        Assert.True(outcome.Passed, problem);
        return outcome;
    }
}

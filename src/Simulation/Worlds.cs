using System.Globalization;

namespace Massif.Simulation;

/// <summary>What can be simulated, by the name that the command line uses.</summary>
public static class Worlds
{
    /// <summary>Gets the names, the default first. There were two worlds once; both names mean the one that there is.</summary>
    public static IReadOnlyList<string> Names { get; } = ["protocol", "domain"];

    /// <summary>Returns what runs one seed.</summary>
    /// <param name="world">One of <see cref="Names"/>; all of them mean the same.</param>
    /// <param name="replicas">Number of core replicas, 4 to 16.</param>
    /// <param name="lines">Takes the trace as text; null when nobody reads it.</param>
    /// <param name="scenario">What happens; null: the seed decides.</param>
    /// <exception cref="ArgumentException">There is no such world.</exception>
    public static Func<ulong, SeedOutcome> Find(
        string world, int replicas, Action<string>? lines = null, Scenario? scenario = null) => Names.Contains(world)
        ? seed => (scenario ?? Scenario.Default).Run(new(seed, replicas), lines)
        : throw new ArgumentException($"There is no world '{world}'.", nameof(world));

    /// <summary>Returns the command line that runs one seed again.</summary>
    public static string ReplayLine(string world, int replicas, ulong seed, Scenario? scenario = null) =>
        string.Create(CultureInfo.InvariantCulture, $"massif simulate --world {world} --replicas {replicas} --seeds 1 --from {seed}")
        + (scenario is { } named ? $" --scenario {named}" : "");
}

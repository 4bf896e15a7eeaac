using Massif.Contracts;
using Massif.Domain;

namespace Massif.Simulation;

/// <summary>An administrator who applies an image pool, so that draws span the epoch changes of renewals.</summary>
internal static class PoolDecisions
{
    private static readonly DiversityDecision Pool = new(0, new(["a", "b", "c"], ["a", "b", "c"], []), []);

    /// <summary>Submits the pool unless a core has it. Returns whether one has.</summary>
    public static bool TryApply(DomainWorld world)
    {
        if (StatesOf(world).Any(state => state.Revision > 0)) return true;
        var signed = world.Kit.SignInRun(world.Domain, DecisionKind.Diversity, 1, Pool.ToString()).ToBytes();
        foreach (var core in world.Cores) core.Submit(signed);
        return false;
    }

    /// <summary>Returns what has not happened yet after a round of renewals, or null.</summary>
    public static string? Missing(DomainWorld world) =>
        StatesOf(world).All(state => state.Running.Count == world.Domain.Replicas.Count) ? null : "a renewed core has no image";

    private static IEnumerable<DiversityState> StatesOf(DomainWorld world) =>
        world.CorrectCores.Select(core => core.Host?.State.Diversity.Current).OfType<DiversityState>();
}

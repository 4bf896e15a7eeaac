using Massif.Domain;

namespace Massif.Simulation;

internal sealed class StolenEdgeScenario(DomainWorld world, Prng prng) : Driver
{
    public static Scenario Definition { get; } = new(
        "StolenEdge",
        "As Epochs, and an edge is stolen and replaced. The old machine goes on with its disk and keys.",
        Draw);

    /// <summary>Adds the theft to a plan that has epoch changes.</summary>
    public static RunPlan AddTo(RunPlan plan) => plan.WithDriver("theft", (world, prng) => new StolenEdgeScenario(world, prng)) with
    {
        StolenEdges = 1,
        CorrectEdges = Math.Max(1, plan.CorrectEdges),
        ByzantineEdges = Math.Min(1, plan.ByzantineEdges),
    };

    /// <summary>The edge is stolen just before the first change, which replaces it.</summary>
    public override IReadOnlyList<DomainNode>? NextNodes(DomainDescription current)
    {
        if (world.Stolen is null) world.Steal(prng.Pick(world.Edges));
        var stolen = world.Edges.FirstOrDefault(edge => edge.IsStolen);
        return stolen is null ? null : world.Administration.WithNewKeys(current, stolen.Index, NodeRole.Edge);
    }

    private static RunPlan Draw(RunSettings settings, Prng prng) =>
        AddTo(MixedScenario.DrawBasic(Workloads.WithByzantine(settings, prng), prng).WithEpochs(prng)).AtAnyLevel(settings.Seed);
}

using Massif.Reb.Overlay;

namespace Massif.Admin;

/// <summary>Each edge has 2t + 1 paths to each core that share no node, and no machine either.</summary>
internal sealed class PathCheck : StateCheck
{
    /// <inheritdoc />
    public override string Name => "paths";

    /// <inheritdoc />
    public override bool WorksWithoutReplicas => true;

    /// <inheritdoc />
    protected override IEnumerable<Finding> Look(CheckedDomain domain)
    {
        var description = domain.Description;
        var needed = (2 * description.PathFaults) + 1;
        var cores = description.Replicas.Select(core => core.Index).ToArray();
        var poor = description.Edges.Where(edge => !new OverlayPaths(description, edge.Index, cores).AllDisjoint).ToArray();
        if (poor.Length > 0)
        {
            return
            [
                Finding.Problem(
                    $"{string.Join(", ", poor.Select(edge => edge.Id))}: fewer than {needed} disjoint paths to each core",
                    "add relays, or lower t in domain.yaml"),
            ];
        }

        var shared = Machines.Of(description.Relays).Where(machine => machine.Nodes.Count > 1).ToArray();
        return shared.Length > 0 && description.PathFaults > 0
            ? [.. shared.Select(machine => Finding.Warning(
                $"the paths through {string.Join(", ", machine.Nodes)} are not disjoint: these relays are all at {machine.Name}",
                "give each relay its own machine"))]
            : [Finding.Ok($"{needed} from each edge to each core, without a common node; {description.PathFaults} may be faulty")];
    }
}

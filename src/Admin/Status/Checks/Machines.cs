using Massif.Domain;

namespace Massif.Admin;

/// <summary>Nodes that can fail together: those of a machine or of a site.</summary>
internal sealed record FailureGroup(string Name, IReadOnlyList<DomainNode> Nodes)
{
    public IReadOnlyList<DomainNode> Cores { get; } = [.. Nodes.Where(node => node.Role == NodeRole.Core)];
}

/// <summary>Finds the machines and sites of nodes in the domain description.</summary>
internal static class Machines
{
    /// <summary>Groups nodes by <c>host</c>. Nodes without one are grouped by address, and join a host if only one matches.</summary>
    public static List<FailureGroup> Of(IEnumerable<DomainNode> nodes)
    {
        var machines = new List<List<DomainNode>>();
        foreach (var node in nodes.Where(node => NamesOf(node).Any()).OrderBy(node => node.Host is null))
        {
            var same = machines.FindAll(machine => machine.Exists(other => AreTogether(node, other)));
            if (same.Count(HasHost) > 1) same.RemoveAll(HasHost);
            machines.RemoveAll(same.Contains);
            machines.Add([.. same.SelectMany(machine => machine).Append(node).OrderBy(one => one.Index.Value)]);
        }

        return [.. machines.OrderBy(machine => machine[0].Index.Value).Select(machine => new FailureGroup(NameOf(machine), machine))];

        static bool HasHost(List<DomainNode> machine) => machine.Exists(node => node.Host is not null);

        static string NameOf(List<DomainNode> machine) => machine.Find(node => node.Host is not null)?.Host ?? machine[0].Addresses[0].Host;
    }

    /// <summary>Groups nodes by <c>site</c>. A node without one is at the site of its machine, if that is unambiguous.</summary>
    public static List<FailureGroup> SitesOf(DomainDescription domain)
    {
        var machines = Of(domain.Members).FindAll(machine => machine.Nodes.Select(one => one.Site).OfType<string>().Distinct().Count() < 2);
        return
        [
            .. domain.Members.Where(node => node.Site is not null).GroupBy(node => node.Site!).Select(site => new FailureGroup(
                site.Key, [.. machines.Where(machine => machine.Nodes.Any(site.Contains)).SelectMany(one => one.Nodes).Union(site)])),
        ];
    }

    private static bool AreTogether(DomainNode one, DomainNode other) => one.Host is not null && other.Host is not null
        ? one.Host == other.Host
        : NamesOf(one).Intersect(NamesOf(other), StringComparer.OrdinalIgnoreCase).Any();

    private static IEnumerable<string> NamesOf(DomainNode node) =>
        node.Addresses.Select(address => address.Host).Append(node.Host).OfType<string>();
}

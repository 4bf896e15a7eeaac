using Massif.Domain;

namespace Massif.Admin;

/// <summary>Finds nodes that share a machine, by their addresses in the domain description.</summary>
internal static class Machines
{
    /// <summary>Returns each address that several of the nodes have, with their ids.</summary>
    public static IEnumerable<(string Host, string Names)> Shared(IEnumerable<DomainNode> nodes) => nodes
        .SelectMany(node => node.Addresses.Select(address => address.Host).Distinct(), (node, host) => (node.Id, Host: host))
        .GroupBy(node => node.Host, node => node.Id, StringComparer.OrdinalIgnoreCase)
        .Where(machine => machine.Count() > 1)
        .Select(machine => (machine.Key, string.Join(", ", machine)));
}

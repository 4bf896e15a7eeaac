using System.Net;
using Massif.Domain;
using Massif.Mis.Edge.Settings;

namespace Massif.Admin;

/// <summary>Finds a domain in which only some nodes have loopback addresses: these nodes cannot be reached from other machines.</summary>
internal static class AddressWarning
{
    private const int NamesMax = 4;

    /// <summary>Returns the warning, or null if there is none.</summary>
    /// <param name="hosts">The nodes by id, each with a host name or an IP address.</param>
    public static string? Of(IEnumerable<(string Id, string Host)> hosts)
    {
        var nodes = hosts.DistinctBy(node => node.Id).ToLookup(node => IsLoopback(node.Host), node => node.Id);
        if (!nodes[true].Any() || !nodes[false].Any()) return null;
        return $"warning: loopback addresses: {List(nodes[true])}; others: {List(nodes[false])}. This works only if all nodes run on one " +
            "machine. Otherwise give each node an address that the others can reach.";
    }

    /// <summary>Returns the warning for a <c>domain.yaml</c> or a <c>node.yaml</c> without mistakes; null when there is none.</summary>
    public static string? OfFile(string path)
    {
        var node = NodeOptions.Load(path, EdgeOptions.Read).Options;
        if (DomainDescription.Load(node?.DomainFile ?? path).Domain is not { } domain) return null;
        var hosts = domain.Nodes.SelectMany(described => described.Addresses.Select(address => (described.Id, address.Host)));

        // The domain description has no address of an edge. Its listeners show the address, unless they listen on all addresses.
        var listeners = (node?.Edge as EdgeOptions)?.Inputs
            .Where(input => input.Messages.Mode == InputMode.Live)
            .Select(input => input.Listens?.Address.Address)
            .OfType<IPAddress>();
        var outside = listeners?.FirstOrDefault(address => !address.Equals(IPAddress.Any) && !address.Equals(IPAddress.IPv6Any));
        return Of(outside is null ? hosts : hosts.Append((node!.Id, outside.ToString())));
    }

    /// <summary>Returns why a new node at a host could not reach the cores of a domain, and what helps; null if it could.</summary>
    public static string? OfNewNode(DomainDescription domain, string id, string host)
    {
        var cores = domain.Replicas.Where(core => core.Addresses.All(address => IsLoopback(address.Host))).Select(core => core.Id).ToList();
        if (IsLoopback(host) || cores.Count == 0) return null;
        return $"Nothing was changed: {id} at {host} could not reach {List(cores)} on loopback. If {id} runs on the same machine, use " +
            "--address 127.0.0.1. Otherwise first give the cores and relays addresses that other machines can reach: put 0.0.0.0 into " +
            "bus.listen and core.api_listen of their node.yaml, and restart them. Then: massif domain show --yaml > new.yaml, change " +
            "the addresses there, and massif domain apply new.yaml";
    }

    public static bool IsLoopback(string host) =>
        IPAddress.TryParse(host, out var address) ? IPAddress.IsLoopback(address) : host == "localhost";

    private static string List(IEnumerable<string> ids)
    {
        var all = ids.ToArray();
        return all.Length <= NamesMax ? string.Join(", ", all) : $"{string.Join(", ", all[..NamesMax])} and {all.Length - NamesMax} more";
    }
}

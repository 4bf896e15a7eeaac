using System.Net;
using Massif.Configuration;

namespace Massif.Domain;

/// <summary>A network connection of a node's machine, over which the node opens links.</summary>
/// <param name="Name">Its name in logs and metrics.</param>
/// <param name="Address">The local address to which its connections are bound.</param>
/// <param name="Cost">Traffic takes the cheapest uplink that works. An uplink that costs more than 1 is metered.</param>
/// <param name="Neighbours">The ids of the nodes that it serves; empty for all.</param>
public sealed record Uplink(string Name, IPAddress Address, int Cost, IReadOnlyList<string> Neighbours)
{
    /// <summary>The most uplinks of a node.</summary>
    public const int CountMax = 4;

    /// <summary>The highest cost.</summary>
    public const int CostMax = 1_000;

    private const string Key = "uplinks";
    private const int NeighboursMax = 256;

    /// <summary>Returns whether the node connects to a neighbour over this uplink.</summary>
    public bool Serves(string neighbour) => Neighbours.Count == 0 || Neighbours.Contains(neighbour);

    /// <summary>Reads the list in <c>node.yaml</c>.</summary>
    internal static List<Uplink> Read(YamlMap node, NodeRole? role)
    {
        var uplinks = new List<Uplink>();
        if (role == NodeRole.Core)
        {
            node.Refuse(Key, "is only valid for an edge, a relay or a gateway");
            return uplinks;
        }

        foreach (var map in node.Maps(Key, 0, CountMax))
        {
            var name = map.Name("name");
            var address = map.Value("address", ParseAddress, "an IP address of this machine, without a port");
            var cost = (int)map.Integer("cost", 1, CostMax, 1);
            var neighbours = ReadNeighbours(map);
            map.End();
            if (name.Length > 0 && uplinks.Exists(other => other.Name == name)) map.Error("name", $"\"{name}\" is used twice");
            if (address is not null) uplinks.Add(new(name, address, cost, neighbours));
        }

        return uplinks;
    }

    /// <summary>Checks the uplinks of a node against its domain.</summary>
    /// <param name="uplinks">The uplinks.</param>
    /// <param name="domain">The domain.</param>
    /// <param name="self">The node.</param>
    /// <param name="node">Its <c>node.yaml</c>, which receives the errors.</param>
    internal static void Check(IReadOnlyList<Uplink> uplinks, DomainDescription domain, DomainNode self, YamlMap node)
    {
        var dialled = domain.Nodes.Where(peer => domain.Dials(self.Index, peer.Index)).Select(peer => peer.Id).ToList();
        foreach (var uplink in uplinks)
        {
            // The removal of a neighbour from the domain must not stop this node.
            foreach (var id in uplink.Neighbours.Except(dialled).Where(id => domain.Find(id) is not { Role: NodeRole.Retired }))
                node.Error(Key, $"uplink {uplink.Name} lists \"{id}\", which is not a neighbor of {self.Id}", string.Join(", ", dialled));
        }

        if (!domain.Has(Feature.Uplinks) && dialled.Find(id => uplinks.Count(one => one.Serves(id)) > 1) is { } shared)
            node.Error(Key, Feature.Uplinks.UpgradeMessage($"more than one uplink serves {shared}, which requires"));
    }

    private static List<string> ReadNeighbours(YamlMap map)
    {
        var items = map.List("neighbors", 0, NeighboursMax);
        foreach (var item in items.Where(item => item is not YamlScalar)) map.Error(item, $"is {item.Kind}", "the id of a core or relay");
        return [.. items.OfType<YamlScalar>().Select(item => item.Text)];
    }

    // IPAddress also parses forms such as "10" and "[::1]:80", which are mistakes here.
    private static IPAddress? ParseAddress(string text) =>
        IPAddress.TryParse(text, out var address) && !text.StartsWith('[')
        && (text.Contains(':', StringComparison.Ordinal) || address.ToString() == text)
        && !address.Equals(IPAddress.Any) && !address.Equals(IPAddress.IPv6Any) && !address.IsIPv4MappedToIPv6
            ? address
            : null;
}

using System.Net;
using Massif.Configuration;
using Massif.Domain;
using Massif.Mis.Edge.Settings;
using Massif.Provisioning;

namespace Massif.Admin;

/// <summary>A node with a directory on this machine.</summary>
/// <param name="Id">Name of its directory, which is its id.</param>
/// <param name="File">Path of its <c>node.yaml</c>.</param>
/// <param name="Options">The settings in that file; null if it cannot be read. The check of the configuration then reports why.</param>
internal sealed record NodeDirectory(string Id, string File, NodeOptions? Options);

/// <summary>Finds the nodes of a domain that belong to this machine.</summary>
internal static class LocalNodes
{
    /// <summary>Returns the nodes that have a directory in <c>DIR/nodes</c>, ordered by id.</summary>
    public static IReadOnlyList<NodeDirectory> In(string directory)
    {
        var nodes = Path.Combine(directory, "nodes");
        if (!Directory.Exists(nodes)) return [];
        return [.. Directory.GetDirectories(nodes)
            .Select(home => (Id: Path.GetFileName(home), File: Path.Combine(home, "node.yaml")))
            .Concat(Templates(directory)) // A core has no directory if its warden was killed while it switched instances.
            .Where(node => File.Exists(node.File))
            .DistinctBy(node => node.Id)
            .OrderBy(node => node.Id, StringComparer.Ordinal)
            .Select(node => new NodeDirectory(node.Id, node.File, NodeOptions.Load(node.File, EdgeOptions.Read).Options))];
    }

    /// <summary>Returns the nodes of this machine that got a directory since the last call, and remembers them.</summary>
    /// <param name="directory">The directory of the domain.</param>
    /// <param name="known">The ids of those that were there before.</param>
    public static IReadOnlyList<NodeDirectory> Added(string directory, HashSet<string> known)
    {
        var homes = Path.Combine(directory, "nodes");
        if (!Directory.Exists(homes)) return [];
        // Wardens keep hidden directories there, which these options skip.
        if (Directory.GetDirectories(homes, "*", new EnumerationOptions()).All(home => known.Contains(Path.GetFileName(home)))) return [];
        var nodes = In(directory);
        if (DomainDescription.Load(DescriptionIn(directory, nodes)).Domain is not { } domain) return [];
        var added = nodes.Where(node => node.Options is not null && domain.Find(node.Id) is not null && known.Add(node.Id)).ToList();
        return [.. OfThisMachine(domain, nodes, IsThisMachine).Where(added.Contains)];
    }

    /// <summary>Returns the command that starts a node, or its warden if it has one.</summary>
    public static string StartCommand(string directory, DomainNode node) => node.Warden is null
        ? $"massif {YamlMap.Word(node.Role)} -c {Path.Combine(directory, "nodes", node.Id, "node.yaml")}"
        : $"massif warden -c {NewWarden.FileIn(directory, node.Id)}";

    /// <summary>Returns the path of the description: that of the domain, or on a machine of its own that of a node.</summary>
    public static string DescriptionIn(string directory, IReadOnlyList<NodeDirectory> nodes) =>
        Path.Combine(directory, "domain.yaml") is var own && File.Exists(own) || nodes.Count == 0
            ? own
            : Path.Combine(Path.GetDirectoryName(nodes[0].File)!, "domain.yaml");

    /// <summary>Returns the nodes that belong to this machine.</summary>
    /// <remarks>
    /// A relay or a core belongs to this machine if its address in <c>domain.yaml</c> is one of this machine. An edge has no address
    /// there, so the addresses of its syslog listeners are used. An edge that listens on all addresses, and a gateway, which has no
    /// address at all, belong to this machine unless the directory also has nodes of other machines. That is the case where the domain
    /// was created, and two processes must never run as the same node.
    /// </remarks>
    /// <param name="domain">The domain.</param>
    /// <param name="nodes">The nodes that have a directory here.</param>
    /// <param name="isHere">Returns whether a host name or an IP address belongs to this machine.</param>
    public static IReadOnlyList<NodeDirectory> OfThisMachine(
        DomainDescription domain, IReadOnlyList<NodeDirectory> nodes, Func<string, bool> isHere)
    {
        var byAddress = nodes.ToDictionary(node => node.Id, node => IsHere(domain, node, isHere));
        var onlyOurs = !byAddress.ContainsValue(false);
        return [.. nodes.Where(node => byAddress[node.Id] ?? onlyOurs)];
    }

    /// <summary>Returns whether a host name or an IP address is loopback or belongs to this machine.</summary>
    public static bool IsThisMachine(string host) => OwnMachine.Has(host) == true;

    private static IEnumerable<(string Id, string File)> Templates(string directory) =>
        Path.Combine(directory, NewWarden.FolderName) is var wardens && Directory.Exists(wardens)
            ? Directory.GetDirectories(wardens)
                .Select(home => (Path.GetFileName(home), Path.Combine(home, NewWarden.Template, "node.yaml")))
            : [];

    private static bool? IsHere(DomainDescription domain, NodeDirectory node, Func<string, bool> isHere)
    {
        if (node.Options is null || domain.Find(node.Id) is not { } described) return null;
        if (described.Addresses.Count > 0) return described.Addresses.Any(address => isHere(address.Host));
        if (described.Role == NodeRole.Gateway) return null;
        var listeners = node.Options.Edge?.Listens.Select(listener => listener.Address.Address).ToArray() ?? [];
        var outside = listeners.Where(address => !IPAddress.IsLoopback(address)).ToArray();
        if (outside.Any(address => address.Equals(IPAddress.Any) || address.Equals(IPAddress.IPv6Any))) return null;
        return outside.Length == 0 || outside.Any(address => isHere(address.ToString()));
    }
}

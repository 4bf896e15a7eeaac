using Massif.Domain;

namespace Massif.Provisioning;

/// <summary>The hosts and sites of new nodes. Each value is <c>NAME</c> for all nodes, or <c>ID=NAME</c> for one.</summary>
/// <param name="Hosts">The values of <c>--host</c>.</param>
/// <param name="Sites">The values of <c>--site</c>.</param>
public sealed record Placement(IReadOnlyList<string> Hosts, IReadOnlyList<string> Sites)
{
    /// <summary>Gets the placement that changes nothing.</summary>
    public static Placement None { get; } = new([], []);

    /// <summary>Gets the values of <c>--cluster</c>.</summary>
    public IReadOnlyList<string> Clusters { get; init; } = [];

    /// <summary>Returns a node with its host, site and cluster.</summary>
    public DomainNode Place(DomainNode node)
    {
        node = node with { Cluster = NameFor(node.Id, Clusters) ?? node.Cluster };
        return node with { Host = NameFor(node.Id, Hosts) ?? node.Host, Site = NameFor(node.Id, Sites) ?? node.Site };
    }

    /// <summary>Returns why it cannot be applied to the nodes with these IDs, or null.</summary>
    public string? Check(IEnumerable<string> ids) =>
        Hosts.Select(value => Check("--host", value, ids)).Concat(Sites.Select(value => Check("--site", value, ids)))
            .Concat(Clusters.Select(value => Check("--cluster", value, ids))).FirstOrDefault(error => error is not null);

    private static string? Check(string option, string value, IEnumerable<string> ids) => value.Split('=', 2) switch
    {
        [var id, _] when !ids.Contains(id) => $"{option} {value}: unknown node (allowed: {string.Join(", ", ids.Take(12))})",
        [.., var name] when !DomainReader.PlaceName().IsMatch(name) =>
            $"{option} {value}: invalid name (allowed: up to 100 letters, digits, dots, hyphens and underscores)",
        _ => null,
    };

    private static string? NameFor(string id, IReadOnlyList<string> values) =>
        (values.LastOrDefault(value => value.StartsWith($"{id}=", StringComparison.Ordinal))?[(id.Length + 1)..]
            ?? values.LastOrDefault(value => !value.Contains('=', StringComparison.Ordinal)))?.ToLowerInvariant();
}

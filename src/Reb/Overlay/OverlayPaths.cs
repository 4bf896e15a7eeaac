using Massif.Domain;
using Massif.Reb.Protocol;

namespace Massif.Reb.Overlay;

/// <summary>The paths of one node: up to 2t + 1 node-disjoint routes to each destination, with common numbers (rule O2).</summary>
public sealed class OverlayPaths
{
    private readonly ReadOnlyMemory<NodeIndex>?[][] _routes;

    /// <summary>Calculates the routes of a node: those of an edge to the replicas, or those of a replica to the edges.</summary>
    /// <param name="domain">The domain.</param>
    /// <param name="self">This node.</param>
    /// <param name="destinations">The other ends.</param>
    /// <param name="prefersRelays">Whether to add a path if there are enough relays, so that 2t + 1 can do without the direct one.</param>
    public OverlayPaths(DomainDescription domain, NodeIndex self, IReadOnlyList<NodeIndex> destinations, bool prefersRelays = false)
    {
        var needed = (2 * domain.PathFaults) + 1;
        var wanted = Math.Min(needed, ReplayGuard.MaxPaths);
        var links = LinksOf(domain);
        if (prefersRelays && domain.Relays.Count >= wanted && wanted < ReplayGuard.MaxPaths) wanted++;
        AreEncrypted = domain.Has(Feature.SealedEnvelopes);
        var chosen = destinations.ToDictionary(
            to => to,
            to => PathSelection.Choose(links, self.Value, to.Value, wanted, node => domain.Nodes[node].Role == NodeRole.Relay));
        Count = chosen.Values.Max(set => set.Routes.Count);
        AllDisjoint = chosen.Values.All(set => set.Disjoint >= needed);
        _routes = new ReadOnlyMemory<NodeIndex>?[Count][];
        Names = new string[Count];
        var names = new string[Count];
        for (var path = 0; path < Count; path++)
        {
            _routes[path] = new ReadOnlyMemory<NodeIndex>?[domain.Nodes.Count];
            foreach (var (to, set) in chosen)
            {
                if (path >= set.Routes.Count) continue;
                var relays = set.Routes[path].Nodes.Skip(1).SkipLast(1).Select(node => new NodeIndex(node)).ToArray();
                _routes[path][to.Value] = relays;
                names[path] ??= relays.Length == 0 ? "direct" : "via " + string.Join(", ", relays.Select(relay => domain[relay].Id));
            }
        }

        Names = names;
    }

    /// <summary>Gets the number of paths: usually 2t + 1, or fewer if the topology has fewer. The direct one is the first.</summary>
    public int Count { get; }

    /// <summary>
    /// Gets whether every destination has 2t + 1 node-disjoint paths. Otherwise fewer than t faulty paths are tolerated.
    /// </summary>
    public bool AllDisjoint { get; }

    /// <summary>Gets whether envelopes that pass a relay are encrypted.</summary>
    public bool AreEncrypted { get; }

    /// <summary>Gets a name for each path: <c>direct</c> or, for example, <c>via relay-0</c>.</summary>
    public IReadOnlyList<string> Names { get; }

    /// <summary>Returns the relays of a path to a destination, in order; null if the destination has no such path.</summary>
    public ReadOnlyMemory<NodeIndex>? Route(int path, NodeIndex destination) => _routes[path][destination.Value];

    /// <summary>Returns the first node of a path.</summary>
    public NodeIndex? FirstHop(int path, NodeIndex destination) =>
        Route(path, destination) is not { } route ? null : route.IsEmpty ? destination : route.Span[0];

    private static List<OverlayLink> LinksOf(DomainDescription domain)
    {
        var links = new List<OverlayLink>();
        foreach (var from in domain.Nodes)
        {
            foreach (var to in domain.Nodes)
            {
                if (domain.Dials(from.Index, to.Index)) links.Add(new(from.Index.Value, to.Index.Value, 1));
            }
        }

        return links;
    }
}

namespace Massif.Reb.Protocol;

/// <summary>A link of the overlay between two nodes, usable both ways.</summary>
/// <param name="From">Index of a node in the domain description.</param>
/// <param name="To">Index of another node.</param>
/// <param name="Cost">Its cost, at least 1; for example its mean delay in microseconds.</param>
public readonly record struct OverlayLink(ushort From, ushort To, int Cost);

/// <summary>One route through the overlay: the nodes from source to destination, both included.</summary>
/// <param name="Nodes">Node indexes in order.</param>
/// <param name="Cost">Sum of the costs of the links.</param>
public sealed record OverlayRoute(IReadOnlyList<ushort> Nodes, long Cost);

/// <summary>The routes chosen for one destination.</summary>
/// <param name="Routes">At most the requested number, all different, ordered by cost and then by node indexes.</param>
/// <param name="Disjoint">How many of them share no node with a cheaper one, except source and destination.</param>
public sealed record RouteSet(IReadOnlyList<OverlayRoute> Routes, int Disjoint);

/// <summary>Node-disjoint routes by min-cost max-flow on split nodes (O2).</summary>
/// <remarks>
/// Every node between source and destination is an edge of capacity 1 from its entry to its exit. A second unit through it, or over
/// one link, costs more than any route. The algorithm uses successive shortest augmenting paths (Bellman-Ford); for unit capacities
/// this is Suurballe's algorithm. The result depends only on the set of links, not on their order. O(count · nodes · links).
/// </remarks>
public static class PathSelection
{
    /// <summary>
    /// Returns up to <paramref name="count"/> routes (2t + 1). If fewer are disjoint, routes share nodes at a very high cost. Only
    /// nodes accepted by <paramref name="mayForward"/> can be between source and destination.
    /// </summary>
    /// <exception cref="ArgumentException">Source and destination are the same node, or a cost or the count is below 1.</exception>
    public static RouteSet Choose(
        IReadOnlyList<OverlayLink> links, ushort source, ushort destination, int count, Func<ushort, bool> mayForward)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(count, 1);
        ArgumentOutOfRangeException.ThrowIfEqual(source, destination);
        var network = new FlowNetwork(Usable(links, source, destination, mayForward), source, destination, count);
        for (var i = 0; i < count && network.Augment(); i++)
        {
        }

        return Ranked(network.Routes());
    }

    /// <summary>Returns each link once, in index order, at its lowest cost, without links that cannot be used for forwarding.</summary>
    private static List<OverlayLink> Usable(
        IReadOnlyList<OverlayLink> links, ushort source, ushort destination, Func<ushort, bool> mayForward)
    {
        var cheapest = new SortedDictionary<(ushort, ushort), int>();
        foreach (var link in links)
        {
            ArgumentOutOfRangeException.ThrowIfLessThan(link.Cost, 1, nameof(links));
            if (link.From == link.To || !Serves(link.From) || !Serves(link.To)) continue;
            var ends = link.From < link.To ? (link.From, link.To) : (link.To, link.From);
            if (!cheapest.TryGetValue(ends, out var cost) || link.Cost < cost) cheapest[ends] = link.Cost;
        }

        return [.. cheapest.Select(link => new OverlayLink(link.Key.Item1, link.Key.Item2, link.Value))];

        bool Serves(ushort node) => node == source || node == destination || mayForward(node);
    }

    private static RouteSet Ranked(List<OverlayRoute> found)
    {
        found.Sort((left, right) => left.Cost != right.Cost ? left.Cost.CompareTo(right.Cost) : Compare(left.Nodes, right.Nodes));
        var routes = new List<OverlayRoute>(found.Count);
        var passed = new HashSet<ushort>();
        var disjoint = 0;
        foreach (var route in found)
        {
            if (routes.Count > 0 && Compare(routes[^1].Nodes, route.Nodes) == 0) continue;
            routes.Add(route);
            var between = route.Nodes.Skip(1).SkipLast(1).ToList();
            if (!between.Exists(passed.Contains)) disjoint++;
            passed.UnionWith(between);
        }

        return new(routes, disjoint);
    }

    private static int Compare(IReadOnlyList<ushort> left, IReadOnlyList<ushort> right)
    {
        for (var i = 0; i < left.Count && i < right.Count; i++)
            if (left[i] != right[i]) return left[i].CompareTo(right[i]);
        return left.Count.CompareTo(right.Count);
    }
}

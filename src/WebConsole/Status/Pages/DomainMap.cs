using Massif.Client;

namespace Massif.WebConsole.Status.Pages;

/// <summary>A place on the map.</summary>
/// <param name="Id">Id of the node, or name of the host or output.</param>
/// <param name="Role">source, edge, relay, core, gateway or output.</param>
/// <param name="Kind"><c>good</c>, <c>warn</c>, <c>bad</c> or <c>none</c>.</param>
/// <param name="State">Its state in a few words.</param>
public sealed record MapNode(string Id, string Role, string Kind, string State)
{
    /// <summary>Gets whether it is a node of the domain.</summary>
    public bool IsMachine => Role is not ("source" or "output");

    /// <summary>Gets the left side.</summary>
    public double X { get; init; }

    /// <summary>Gets the upper side.</summary>
    public double Y { get; init; }
}

/// <summary>A connection on the map.</summary>
/// <param name="From">The place at its left.</param>
/// <param name="To">The place at its right.</param>
/// <param name="Kind"><c>good</c>, <c>bad</c>, or <c>none</c> if the replicas cannot see it.</param>
public sealed record MapLink(MapNode From, MapNode To, string Kind);

/// <summary>The way of the events from left to right. A pure function of what is known.</summary>
internal sealed class DomainMap
{
    public const int NodeWidth = 150;
    public const int NodeHeight = 40;
    public const int Width = 1200;
    private const int Row = 54;
    private static readonly string[] Columns = ["source", "edge", "relay", "core", "gateway", "output"];

    /// <summary>Arranges what is known.</summary>
    public DomainMap(DomainNow now, IReadOnlyList<SourceCount> sources)
    {
        var peers = PeersOf(now);
        var all = sources.GroupBy(source => source.Host)
            .Select(same => new MapNode(same.Key, "source", "none", Text.Count(same.Sum(one => one.Events), "event", "events")))
            .Concat(now.Replicas.Select(CoreOf))
            .Concat(peers)
            .Concat(OutputsOf(now))
            .ToList();
        Height = Math.Max(2, all.GroupBy(node => node.Role).Max(column => column.Count())) * Row;
        Nodes = [.. Columns.SelectMany(role => Arrange([.. all.Where(node => node.Role == role)]))];
        Links = [.. LinksOf(now, sources)];
    }

    /// <summary>Gets all places, from left to right.</summary>
    public IReadOnlyList<MapNode> Nodes { get; }

    /// <summary>Gets the connections.</summary>
    public IReadOnlyList<MapLink> Links { get; }

    /// <summary>Gets the height.</summary>
    public int Height { get; }

    private static MapNode CoreOf(ReplicaStatus replica) => new(
        replica.Id,
        "core",
        replica.State switch { ReplicaState.Agrees => "good", ReplicaState.Behind => "warn", _ => "bad" },
        replica.State switch
        {
            ReplicaState.Agrees => "agrees",
            ReplicaState.Behind => "behind",
            ReplicaState.Differs => "contradicts others",
            _ => "unresponsive",
        });

    private static IEnumerable<MapNode> OutputsOf(DomainNow now) =>
        from output in now.Status?.Outputs ?? []
        let health = OutputHealth.Of(output)
        orderby output.Gateway
        select new MapNode(output.Name, "output", health.Kind, health.State);

    /// <summary>Returns the nodes that f + 1 replicas know, so that a liar cannot invent one.</summary>
    private static IEnumerable<MapNode> PeersOf(DomainNow now) =>
        from same in new Votes(now.Status?.Faults ?? 0).GroupItems(
            now.Replicas.Select(replica => replica.Report?.Peers.DistinctBy(one => one.Id)), peer => (peer.Id, peer.Role))
        where same.Key.Role != "core"
        orderby same.Key.Id
        let up = same.Count(peer => peer.Up)
        select new MapNode(
            same.Key.Id, same.Key.Role, up == same.Count() ? "good" : up > 0 ? "warn" : "bad",
            up == same.Count() ? "connected" : $"connected to {up} of {same.Count()}");

    private IEnumerable<MapNode> Arrange(IReadOnlyList<MapNode> column)
    {
        var x = Array.IndexOf(Columns, column.Count == 0 ? "" : column[0].Role) * (double)(Width - NodeWidth) / (Columns.Length - 1);
        var top = (Height - (column.Count * Row)) / 2.0;
        return column.Select((node, i) => node with { X = x, Y = top + (i * Row) + ((Row - NodeHeight) / 2.0) });
    }

    private IEnumerable<MapLink> LinksOf(DomainNow now, IReadOnlyList<SourceCount> sources)
    {
        var places = Nodes.ToLookup(node => (node.Role, node.Id));
        MapNode? Find(string role, string id) => places[(role, id)].FirstOrDefault();
        foreach (var source in sources)
            if (Find("source", source.Host) is { } host && Find("edge", source.Edge) is { } edge) yield return new(host, edge, "good");
        foreach (var edge in Nodes.Where(node => node.Role == "edge"))
            foreach (var relay in Nodes.Where(node => node.Role == "relay")) yield return new(edge, relay, "none");
        foreach (var output in now.Status?.Outputs ?? [])
        {
            if (Find("gateway", output.Gateway) is { } gateway && Find("output", output.Name) is { } end)
                yield return new(gateway, end, end.Kind == "warn" ? "good" : end.Kind);
        }

        foreach (var replica in now.Replicas)
        {
            var core = Find("core", replica.Id)!;
            foreach (var peer in replica.Report?.Peers.DistinctBy(one => one.Id) ?? [])
            {
                if (Find(peer.Role, peer.Id) is not { Role: not "core", IsMachine: true } node) continue;
                var kind = peer.Up ? "good" : "bad";
                yield return node.Role == "gateway" ? new(core, node, kind) : new(node, core, kind);
            }
        }
    }
}

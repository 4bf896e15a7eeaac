using Massif.Analysis.Inventory;

namespace Massif.Analysis.Exposure;

/// <summary>What an edge of the attack graph stands for.</summary>
internal enum EdgeKind
{
    /// <summary>Connectivity, or a privilege that includes another.</summary>
    Implied,
    Exploit,
    Escalation,
    Login,
    Trust,

    /// <summary>A vulnerability that a host without a vulnerability scan may have.</summary>
    Unassessed,

    /// <summary>A vulnerability that the scanner missed.</summary>
    ZeroDay,
}

/// <summary>A rule with one precondition: an attacker who holds one node gains another.</summary>
internal sealed record Edge(int From, int To, EdgeKind Kind = EdgeKind.Implied, string Evidence = "", double Weight = 1)
{
    /// <summary>Gets the key of the random draw. Edges with the same key succeed and fail together.</summary>
    public string Draw { get; init; } = "";

    public Finding? Finding { get; init; }

    /// <summary>Gets the index of the fix that removes the edge; 0 if none does.</summary>
    public int Fix { get; init; }

    public bool IsKnown => Kind < EdgeKind.Unassessed;
}

/// <summary>Edges, ordered by their source node. The first nodes are those of the hosts: user, root, and contact with any port.</summary>
internal sealed class AttackGraph
{
    public const int NodesPerHost = 3;

    public AttackGraph(int nodes, IReadOnlyList<Edge> edges)
    {
        (First, Edges) = (new int[nodes + 1], new Edge[edges.Count]);
        foreach (var edge in edges) First[edge.From + 1]++;
        for (var node = 0; node < nodes; node++) First[node + 1] += First[node];
        int[] next = [.. First];
        foreach (var edge in edges) Edges[next[edge.From]++] = edge;
        Arcs = Array.ConvertAll(Edges, edge => (edge.To, edge.Fix));
    }

    public int Nodes => First.Length - 1;

    public Edge[] Edges { get; }

    /// <summary>Gets a compact copy of what inner loops read of each edge.</summary>
    public (int To, int Fix)[] Arcs { get; }

    /// <summary>Gets the index of each node's first edge, followed by the number of edges.</summary>
    public int[] First { get; }

    public static int User(NetworkHost host) => host.Index * NodesPerHost;

    public static int Root(NetworkHost host) => User(host) + 1;

    public static int Contact(NetworkHost host) => User(host) + 2;

    /// <summary>Returns the graph of the edges that pass a test, without those that then lead to a dead end.</summary>
    public AttackGraph Where(Func<Edge, bool> test)
    {
        var kept = Edges.Where(test).ToList();
        var leadsOn = new bool[Nodes];
        foreach (var edge in kept) leadsOn[edge.From] = true;
        return new(Nodes, kept.FindAll(edge => leadsOn[edge.To]));
    }
}

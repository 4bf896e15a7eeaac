namespace Massif.Analysis.Exposure;

/// <summary>The cheapest paths from the starting nodes, by Dijkstra's algorithm.</summary>
internal sealed class PathTree
{
    private const double StepCost = 1e-6; // Of two equally likely paths, the shorter one wins.
    private readonly AttackGraph _graph;
    private readonly int[] _via;

    public PathTree(AttackGraph graph, int[] starts, Func<Edge, double> cost)
        : this(graph, starts, index => cost(graph.Edges[index]), [])
    {
    }

    public PathTree(AttackGraph graph, int[] starts, Func<int, double> costAt, ReadOnlySpan<int> fixes)
    {
        (_graph, _via, Costs) = (graph, new int[graph.Nodes], new double[graph.Nodes]);
        Array.Fill(_via, -1);
        Array.Fill(Costs, double.PositiveInfinity);
        foreach (var start in starts) Costs[start] = 0;
        var queue = new PriorityQueue<int, double>(starts.Select(start => (start, 0.0)));
        var free = new Queue<int>(); // Most edges cost nothing, and their ends can skip the heap.
        var cost = 0.0;
        while (free.TryDequeue(out var node) || queue.TryDequeue(out node, out cost))
        {
            if (cost > Costs[node]) continue;
            Order.Add(node);
            for (var index = graph.First[node]; index < graph.First[node + 1]; index++)
            {
                var (to, fix) = graph.Arcs[index];
                if (cost >= Costs[to]) continue;
                var sum = cost + costAt(index);
                if (sum >= Costs[to] || fixes.Contains(fix)) continue;
                (Costs[to], _via[to]) = (sum, index);
                if (sum == cost) free.Enqueue(to);
                else queue.Enqueue(to, sum);
            }
        }
    }

    public double[] Costs { get; }

    /// <summary>Gets the reached nodes, each after its predecessor.</summary>
    public List<int> Order { get; } = [];

    /// <summary>Returns the cost under which the cheapest path has the highest product of weights.</summary>
    public static double Difficulty(Edge edge) => edge.Kind == EdgeKind.Implied ? 0 : StepCost - Math.Log(edge.Weight);

    public bool Reaches(int node) => double.IsFinite(Costs[node]);

    public Edge? EdgeTo(int node) => _via[node] < 0 ? null : _graph.Edges[_via[node]];

    public Stack<Edge> PathTo(int node)
    {
        var path = new Stack<Edge>();
        for (var edge = EdgeTo(node); edge is not null; edge = EdgeTo(edge.From)) path.Push(edge);
        return path;
    }
}

using Massif.Cep;

namespace Massif.WebConsole.Processes.Pages;

/// <summary>What a node of a drawing stands for. A bend carries an arc through a row.</summary>
internal enum NetShape
{
    Place,
    Activity,
    Silent,
    Bend,
}

/// <summary>A node of a drawing, positioned by its center.</summary>
internal sealed class NetNode(NetShape shape, string name = "")
{
    private const int LabelMax = 32, CharacterWidth = 7;

    public NetShape Shape => shape;

    public string Name => name;

    public string Label { get; } = name.Length <= LabelMax ? name : $"{string.Concat(name.EnumerateRunes().Take(LabelMax - 1))}…";

    public int Width => shape switch { NetShape.Bend => 0, NetShape.Silent => 36, _ => (Label.Length * CharacterWidth) + 24 };

    public int Height => shape switch { NetShape.Silent => 8, NetShape.Place => 24, _ => 28 };

    public int Row { get; set; }

    public int X { get; set; }

    public int Y => 20 + (Row * 56);

    public List<NetNode> Above { get; } = [];

    public List<NetNode> Below { get; } = [];
}

/// <summary>Arranges a Petri net in rows from its start downwards, and orders each row by the barycenters of its neighbors.</summary>
internal sealed class NetLayout
{
    private const int NodesMax = 4_000, Gap = 16, Sweeps = 7;

    public List<NetNode> Nodes { get; } = [];

    /// <summary>Gets the nodes along each arc, from its source to its target, and the number of tokens that it moves.</summary>
    public List<(List<NetNode> Route, int Tokens)> Arcs { get; } = [];

    public int Width { get; private set; }

    public int Height => Nodes.Max(node => node.Y) + 20;

    /// <summary>Returns the layout; null if the net is too large to draw.</summary>
    public static NetLayout? Of(PetriNet net)
    {
        var places = net.Start.Union(net.Transitions.SelectMany(one => one.From.Concat(one.To)))
            .ToDictionary(name => name, name => new NetNode(NetShape.Place, name));
        var (layout, arcs) = (new NetLayout(), new List<(NetNode From, NetNode To)>());
        layout.Nodes.AddRange(places.Values);
        foreach (var (activity, from, to) in net.Transitions)
        {
            var node = new NetNode(activity.Length > 0 ? NetShape.Activity : NetShape.Silent, activity);
            layout.Nodes.Add(node);
            arcs.AddRange([.. from.Select(place => (places[place], node)), .. to.Select(place => (node, places[place]))]);
        }

        if (arcs.Count > NodesMax) return null;
        layout.AssignRows(arcs.ToLookup(arc => arc.From, arc => arc.To), arcs.ToLookup(arc => arc.To, arc => arc.From));
        if (arcs.Sum(arc => Math.Abs(arc.From.Row - arc.To.Row)) > NodesMax) return null;
        foreach (var ((from, to), tokens) in arcs.CountBy(arc => arc)) layout.Arcs.Add((layout.Route(from, to), tokens));
        layout.Arrange();
        return layout;
    }

    /// <summary>Returns the SVG path of an arc.</summary>
    public static string PathOf(List<NetNode> route) => string.Concat(route.Zip(route.Skip(1)).Select((step, index) =>
        $"{(index == 0 ? 'M' : 'L')}{Port(step.First, step.Second)}L{Port(step.Second, step.First)}"));

    private static string Port(NetNode node, NetNode other)
    {
        var reach = Math.Max(0, (node.Width / 2) - 8);
        var x = node.X + Math.Clamp((other.X - node.X) / 6, -reach, reach);
        return FormattableString.Invariant($"{x} {node.Y + (Math.Sign(other.Y - node.Y) * node.Height / 2)}");
    }

    private void AssignRows(ILookup<NetNode, NetNode> next, ILookup<NetNode, NetNode> previous)
    {
        var (order, finished) = (new Dictionary<NetNode, double>(), 0);
        foreach (var node in Nodes) Visit(node);
        // A transition that only leads back belongs between its places, not below both.
        foreach (var node in Nodes.Where(node => node.Shape != NetShape.Place && next.Contains(node)))
            order[node] = Math.Min(order[node], next[node].Max(place => order[place]) + 0.5);
        foreach (var node in Nodes.OrderBy(node => order[node]))
            node.Row = next[node].Concat(previous[node]).Select(other => order[other] < order[node] ? other.Row + 1 : 0).Append(0).Max();

        void Visit(NetNode node)
        {
            if (!order.TryAdd(node, 0)) return;
            foreach (var target in next[node]) Visit(target);
            order[node] = --finished;
        }
    }

    private List<NetNode> Route(NetNode from, NetNode to)
    {
        var (top, bottom) = from.Row < to.Row ? (from, to) : (to, from);
        List<NetNode> route = [top];
        for (var row = top.Row + 1; row <= bottom.Row; row++)
        {
            var node = row == bottom.Row ? bottom : new(NetShape.Bend) { Row = row };
            if (node != bottom) Nodes.Add(node);
            route[^1].Below.Add(node);
            node.Above.Add(route[^1]);
            route.Add(node);
        }

        if (top != from) route.Reverse();
        return route;
    }

    private void Arrange()
    {
        var rows = Nodes.GroupBy(node => node.Row).OrderBy(row => row.Key).ToList();
        Width = rows.Max(row => row.Sum(node => node.Width + Gap));
        for (var sweep = 0; sweep < Sweeps; sweep++, rows.Reverse())
        {
            foreach (var row in rows)
            {
                var left = (Width - row.Sum(node => node.Width + Gap) + Gap) / 2;
                foreach (var node in row.OrderBy(Barycenter).ThenBy(node => node.X))
                    (node.X, left) = (left + (node.Width / 2), left + node.Width + Gap);
            }

            double Barycenter(NetNode node) => (sweep % 2 == 0 ? node.Above : node.Below).DefaultIfEmpty(node).Average(other => other.X);
        }
    }
}

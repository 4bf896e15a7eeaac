namespace Massif.Analysis.Exposure;

/// <summary>Searches for the set of fixes that leaves the least risk. The problem is NP-hard, so this is a beam search.</summary>
/// <remarks>
/// Candidates are the fixes whose edges carry the most risk on the best paths. With redundant vulnerabilities no single fix helps, so each
/// candidate is also tried together with its substitute, the fix that takes over its load, then with that one's substitute, and so on.
/// </remarks>
internal sealed class FixSearch(AttackGraph graph, int[] starts, IReadOnlyList<NetworkHost> targets, Draws draws, CancellationToken cancel)
{
    private const int Effort = 12_000_000; // Edges times mask words times candidates per set size.
    private readonly Sampler _sampler = new(graph, starts, draws);
    private readonly double[] _costs = Array.ConvertAll(graph.Edges, PathTree.Difficulty);
    private readonly Dictionary<string, (int[] Fixes, double Risk)> _tried = [];

    /// <summary>Returns at most so many fixes, none of them superfluous, the most effective first.</summary>
    public List<int> Find(int count)
    {
        var budget = Effort / (graph.Edges.Length + graph.Nodes + 1) / (draws.Trials / 64);
        var (candidates, beam) = (Math.Clamp(budget, 5, 32), Math.Clamp(budget / 32, 1, 8));
        Risk([]);
        for (var size = 0; size < count; size++)
        {
            foreach (var (fixes, _) in _tried.Values.Where(one => one.Fixes.Length == size).OrderBy(one => one.Risk).Take(beam).ToList())
                Extend(fixes, count, candidates);
        }

        var (best, least) = _tried.Values.MinBy(one => (one.Risk, one.Fixes.Length));
        foreach (var fix in best)
        {
            var others = Array.FindAll(best, other => other != fix);
            if (Risk(others) <= least) best = others;
        }

        var ordered = new List<int>();
        while (ordered.Count < best.Length) ordered.Add(best.Except(ordered).MinBy(fix => Risk([.. ordered, fix])));
        return ordered;
    }

    private void Extend(int[] chosen, int count, int candidates)
    {
        _sampler.Run(chosen);
        var stakes = new double[graph.Nodes];
        foreach (var host in targets) stakes[AttackGraph.User(host)] = _sampler.Risk([host]);
        var loads = Loads(chosen, stakes);
        foreach (var (rank, (first, _)) in loads.OrderByDescending(load => load.Value).Take(3 * candidates).Index())
        {
            int[] fixes = [.. chosen, first];
            Risk(fixes);
            for (var before = loads; rank < candidates && fixes.Length < count;)
            {
                var after = Loads(fixes, stakes);
                if (after.Count == 0) break;
                fixes = [.. fixes, after.MaxBy(load => (Math.Round(load.Value - before.GetValueOrDefault(load.Key), 6), load.Value)).Key];
                Risk(fixes);
                before = after;
            }
        }
    }

    /// <summary>Returns for each remaining fix the risk of the targets whose best path it would break.</summary>
    private Dictionary<int, double> Loads(int[] fixes, double[] stakes)
    {
        var tree = new PathTree(graph, starts, index => _costs[index], fixes);
        var (below, loads) = (stakes.ToArray(), new Dictionary<int, double>());
        for (var i = tree.Order.Count - 1; i >= 0; i--)
        {
            if (below[tree.Order[i]] == 0 || tree.EdgeTo(tree.Order[i]) is not { } edge) continue;
            below[edge.From] += below[edge.To];
            if (edge.Fix > 0) loads[edge.Fix] = loads.GetValueOrDefault(edge.Fix) + below[edge.To];
        }

        return loads;
    }

    private double Risk(int[] fixes)
    {
        cancel.ThrowIfCancellationRequested();
        var key = string.Join(',', fixes.Order());
        if (!_tried.TryGetValue(key, out var known)) _tried[key] = known = (fixes, _sampler.Run(fixes).Risk(targets));
        return known.Risk;
    }
}

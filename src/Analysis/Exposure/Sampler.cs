using System.Numerics;
using System.Runtime.InteropServices;

namespace Massif.Analysis.Exposure;

/// <summary>Forward chaining over all trials at once, with one bit per trial and node. Not thread-safe.</summary>
internal sealed class Sampler(AttackGraph graph, int[] starts, Draws draws)
{
    private readonly int _words = draws.Trials / 64;
    private readonly ulong[] _held = new ulong[graph.Nodes * (draws.Trials / 64)];
    private readonly ulong[]?[] _masks = new ulong[graph.Edges.Length][];
    private readonly bool[] _isChanged = new bool[graph.Nodes];

    // Sweeps in the order of the likeliest paths settle most trials in the first pass.
    private readonly List<int> _order = new PathTree(graph, starts, PathTree.Difficulty).Order;

    /// <summary>Runs the trials without the edges that some fixes remove.</summary>
    public Sampler Run(params ReadOnlySpan<int> fixes)
    {
        Array.Clear(_held);
        foreach (var start in starts)
        {
            Held(start).Fill(ulong.MaxValue);
            _isChanged[start] = true;
        }

        while (_isChanged.AsSpan().Contains(true))
        {
            foreach (var node in _order)
                if (_isChanged[node]) Spread(node, fixes);
        }

        return this;
    }

    /// <summary>Returns the share of the last run's trials in which the attacker gained a node.</summary>
    public double Score(int node)
    {
        var count = 0;
        foreach (var word in Held(node)) count += BitOperations.PopCount(word);
        return (double)count / draws.Trials;
    }

    public double Risk(IEnumerable<NetworkHost> targets) => targets.Sum(host => host.Worth * Score(AttackGraph.User(host)));

    private static Span<Vector<ulong>> Vectors(Span<ulong> words) => MemoryMarshal.Cast<ulong, Vector<ulong>>(words);

    private Span<ulong> Held(int node) => _held.AsSpan(node * _words, _words);

    private void Spread(int node, ReadOnlySpan<int> fixes)
    {
        _isChanged[node] = false;
        var from = Vectors(Held(node));
        for (var index = graph.First[node]; index < graph.First[node + 1]; index++)
        {
            var (target, fix) = graph.Arcs[index];
            if (fix > 0 && fixes.Contains(fix)) continue;
            var to = Vectors(Held(target));
            var mask = Vectors(_masks[index] ??= draws.Of(graph.Edges[index]));
            var gained = Vector<ulong>.Zero;
            for (var i = 0; i < from.Length; i++)
            {
                var added = from[i] & mask[i] & ~to[i];
                to[i] |= added;
                gained |= added;
            }

            _isChanged[target] |= gained != Vector<ulong>.Zero;
        }
    }
}

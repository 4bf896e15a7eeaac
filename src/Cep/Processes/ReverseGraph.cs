namespace Massif.Cep;

/// <summary>Finds the distances to target states by searching backward.</summary>
internal sealed class ReverseGraph(int states, ModelBudget budget)
{
    /// <summary>The distance of a state that reaches no target.</summary>
    public const int Unreachable = -1;

    private readonly List<int>?[] _predecessors = new List<int>?[states];
    private int _edges;

    public void Add(int from, int to)
    {
        (_predecessors[to] ??= []).Add(from);
        _edges++;
    }

    public int[] DistancesTo(Func<int, bool> isTarget)
    {
        budget.Spend(states + _edges);
        var distances = new int[states];
        Array.Fill(distances, Unreachable);
        var queue = new Queue<int>(Enumerable.Range(0, states).Where(isTarget));
        foreach (var target in queue) distances[target] = 0;
        while (queue.TryDequeue(out var state))
        {
            foreach (var earlier in _predecessors[state] ?? [])
            {
                if (distances[earlier] != Unreachable) continue;
                distances[earlier] = distances[state] + 1;
                queue.Enqueue(earlier);
            }
        }

        return distances;
    }
}

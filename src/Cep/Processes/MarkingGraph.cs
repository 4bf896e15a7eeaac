using System.Collections.Immutable;

namespace Massif.Cep;

/// <summary>The reachability graph of a Petri net. Marking 0 is the initial one.</summary>
internal sealed class MarkingGraph
{
    /// <summary>The activity of a silent transition.</summary>
    public const int Silent = -1;

    private readonly OrderedDictionary<string, int> _places = new(StringComparer.Ordinal);
    private readonly List<int> _parents = [-1];
    private readonly StateList _markings;
    private readonly ModelBudget _budget;
    private readonly int[] _end;

    /// <summary>Explores a net.</summary>
    /// <exception cref="FormatException">The net is unbounded, too large, or cannot reach its end.</exception>
    public MarkingGraph(PetriNet net, ImmutableArray<string> activities, ModelBudget budget)
    {
        (_budget, _markings, _end) = (budget, new(budget), TokensOf(net.End));
        _markings.Add([.. TokensOf(net.Start)]);
        var transitions = net.Transitions.Select(one => (activities.IndexOf(one.Activity), TokensOf(one.From), TokensOf(one.To))).ToArray();
        var tokens = new List<int>();
        for (var marking = 0; marking < _markings.Count; marking++)
        {
            Moves.Add([]);
            foreach (var (activity, from, to) in transitions)
            {
                if (!TrySubtract(_markings[marking], from, tokens)) continue;
                tokens.AddRange(to);
                var next = _markings.Add(tokens);
                budget.Store(2);
                Moves[marking].Add((activity, next));
                if (next < _parents.Count) continue;
                _parents.Add(marking);
                CheckBounded(next, tokens);
            }
        }

        if (_end.Length > 0 && !Enumerable.Range(0, Moves.Count).Any(IsFinal))
            throw new FormatException($"no sequence of transitions leads from the start to the end [{string.Join(", ", net.End)}]");
    }

    /// <summary>Gets the enabled transitions of each marking.</summary>
    public List<List<(int Activity, int Next)>> Moves { get; } = [];

    public bool IsFinal(int marking) => _end.Length == 0 ? Moves[marking].Count == 0 : _markings[marking].SequenceEqual(_end);

    private int[] TokensOf(IReadOnlyList<string> places)
    {
        foreach (var place in places) _places.TryAdd(place, _places.Count);
        if (_places.Count > ProcessDefinition.PlacesMax)
            throw new FormatException($"the net has more than {ProcessDefinition.PlacesMax} places");
        return [.. places.Select(place => _places[place]).Order()];
    }

    // If a marking strictly covers one on the way to it, the transitions between them can add tokens forever.
    private void CheckBounded(int marking, List<int> surplus)
    {
        for (var earlier = _parents[marking]; earlier >= 0; earlier = _parents[earlier])
        {
            if (!TrySubtract(_markings[marking], _markings[earlier], surplus)) continue;
            throw new FormatException($"the net is unbounded: place '{_places.GetAt(surplus[0]).Key}' can collect any number of tokens");
        }
    }

    private bool TrySubtract(ReadOnlySpan<int> tokens, ReadOnlySpan<int> taken, List<int> rest)
    {
        _budget.Spend(1 + tokens.Length);
        rest.Clear();
        foreach (var token in tokens)
        {
            if (taken.IsEmpty || token < taken[0]) rest.Add(token);
            else if (token == taken[0]) taken = taken[1..];
            else return false;
        }

        return taken.IsEmpty;
    }
}

namespace Massif.Cep;

/// <summary>A Petri net as a deterministic automaton. Silent and equally named transitions make each state a set of markings.</summary>
internal sealed class NetAutomaton
{
    /// <summary>The initial state.</summary>
    public const int Start = 0;

    private const short NotAllowed = -1;

    private readonly List<short> _next = []; // By state and activity. A deviation has the complement of the state where it continues.
    private readonly List<(bool CanEnd, bool HasEnded)> _states = [];
    private readonly bool[] _isOnlyFirst;
    private readonly int[] _stepsToEnd;

    public NetAutomaton(MarkingGraph graph, int activities, bool joinsMidway, ModelBudget budget)
    {
        Activities = activities;
        var sets = new StateList(budget);
        sets.Add(Closure(graph, [0], budget));
        Anywhere = joinsMidway ? sets.Add([.. Enumerable.Range(0, graph.Moves.Count)]) : Start;
        while (Count < sets.Count) AddState(graph, sets, budget);

        var (reverse, isEntered) = (new ReverseGraph(Count, budget), new bool[Count]);
        for (var at = 0; at < _next.Count; at++)
        {
            if (_next[at] == NotAllowed) continue;
            reverse.Add(at / activities, _next[at]);
            isEntered[_next[at]] = true;
        }

        (_stepsToEnd, _isOnlyFirst) = (reverse.DistancesTo(CanEnd), new bool[activities]);
        foreach (var activity in Enumerable.Range(0, activities))
        {
            var isAllowedLater = Enumerable.Range(0, Count).Any(state => isEntered[state] && Allows(state, activity));
            _isOnlyFirst[activity] = Allows(Start, activity) && !isAllowedLater;
            AddDeviations(activity, reverse.DistancesTo(state => Allows(state, activity)), budget);
        }
    }

    public int Activities { get; }

    public int Count => _states.Count;

    /// <summary>Gets the state of a case with an unknown past: all markings if cases can join midway, otherwise the start.</summary>
    public int Anywhere { get; }

    public bool Allows(int state, int activity) => _next[(state * Activities) + activity] >= 0;

    /// <summary>Returns the state after an activity, whether it is allowed or not.</summary>
    public int Next(int state, int activity) => _next[(state * Activities) + activity] is var next and >= 0
        ? next
        : ~_next[(state * Activities) + activity];

    public bool CanEnd(int state) => _states[state].CanEnd;

    /// <summary>Returns whether a state allows no activity.</summary>
    public bool HasEnded(int state) => _states[state].HasEnded;

    public bool ReachesEnd(int state) => _stepsToEnd[state] != ReverseGraph.Unreachable;

    /// <summary>Returns whether an activity proves that its case has just begun.</summary>
    public bool IsOnlyFirst(int activity) => _isOnlyFirst[activity];

    private static List<int> Closure(MarkingGraph graph, HashSet<int> seen, ModelBudget budget)
    {
        List<int> markings = [.. seen];
        for (var i = 0; i < markings.Count; i++)
        {
            budget.Spend(1 + graph.Moves[markings[i]].Count);
            foreach (var (activity, next) in graph.Moves[markings[i]])
                if (activity == MarkingGraph.Silent && seen.Add(next)) markings.Add(next);
        }

        return markings;
    }

    private void AddState(MarkingGraph graph, StateList sets, ModelBudget budget)
    {
        budget.Store(Activities);
        var (targets, isFinal) = (new HashSet<int>?[Activities], false);
        foreach (var marking in sets[Count])
        {
            isFinal |= graph.IsFinal(marking);
            foreach (var (activity, next) in graph.Moves[marking])
                if (activity != MarkingGraph.Silent) (targets[activity] ??= []).Add(next);
        }

        foreach (var target in targets) _next.Add(target is null ? NotAllowed : (short)sets.Add(Closure(graph, target, budget)));
        var hasEnded = Array.TrueForAll(targets, target => target is null);
        _states.Add((isFinal, hasEnded));
    }

    // A deviation skips the fewest activities; among equally short ways it takes the one with the earliest activities.
    private void AddDeviations(int activity, int[] distances, ModelBudget budget)
    {
        foreach (var state in Enumerable.Range(0, Count).Where(state => distances[state] != 0).OrderBy(state => distances[state]))
        {
            var target = state;
            if (distances[state] != ReverseGraph.Unreachable)
            {
                var skipped = 0;
                while (!Allows(state, skipped) || distances[Next(state, skipped)] != distances[state] - 1) skipped++;
                budget.Spend(1 + skipped);
                target = Next(Next(state, skipped), activity);
            }

            _next[(state * Activities) + activity] = (short)~target;
        }
    }
}

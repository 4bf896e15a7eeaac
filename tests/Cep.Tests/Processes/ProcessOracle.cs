namespace Massif.Cep.Tests;

/// <summary>Follows one case without tables: it plays the token game, and evaluates goals on whole traces. Names are characters.</summary>
internal sealed class ProcessOracle(ProcessDefinition process)
{
    private readonly string _alphabet = string.Concat(process.ActivityNames());
    private readonly Dictionary<(string, char), string> _fired = [];
    private readonly List<(char Activity, string Person)> _events = [];
    private readonly HashSet<string> _findings = [];
    private string? _state; // Markings, separated by spaces; empty if there is none.

    public bool HasEnded => Allowed.Length == 0;

    public string Allowed => AllowedIn(State);

    /// <summary>Gets the deviations, violations and predictions that hold.</summary>
    public IEnumerable<string> Findings => _findings;

    private string State => _state ??= Close([string.Concat(process.Net.Start)]);

    private string Trace => string.Concat(_events.Select(one => one.Activity));

    public void Take(char activity, string person)
    {
        if (Fire(State, activity).Length == 0) _findings.Add("deviated ");
        _state = Futures(null).Select(future => Fire(future.State, activity)).FirstOrDefault(next => next.Length > 0) ?? State;
        _events.Add((activity, person));
        foreach (var goal in process.Goals)
        {
            if (Violates(goal, Trace, HasEnded) || SharesPerson(goal)) _findings.Add($"violated {goal.Name}");
            var isOpen = !_findings.Contains($"violated {goal.Name}");
            var isInevitable = isOpen && Futures(null).Any(future => CanEnd(future.State))
                && Futures(goal).Where(future => CanEnd(future.State)).All(future => Violates(goal, future.Trace, isWhole: true));
            Set($"inevitable {goal.Name}", isInevitable);
            if (!isInevitable) Set($"possible {goal.Name}", isOpen && StepsTo(goal) is > 0 and var steps && steps <= process.Horizon);
        }
    }

    public int StepsTo(ProcessGoal goal) => Futures(goal).Where(one => Violates(goal, one.Trace, AllowedIn(one.State).Length == 0))
        .Select(one => one.Trace.Length - _events.Count).FirstOrDefault();

    private static bool Violates(ProcessGoal goal, string trace, bool isWhole)
    {
        static int Last(string text, string activity) => activity.Length == 0 ? -1 : text.LastIndexOf(activity[0]);
        IEnumerable<string> Before(string activity) => trace.Index().Where(at => at.Item == activity[0]).Select(at => trace[..at.Index]);
        return goal.Kind switch
        {
            ProcessGoalKind.Precedes => Before(goal.Other).Any(past => Last(past, goal.Activity) < 0),
            ProcessGoalKind.Responds => isWhole && Last(trace, goal.Other) > Last(trace, goal.Activity),
            ProcessGoalKind.AtMost => Before(goal.Activity).Count() > goal.Count,
            ProcessGoalKind.Never =>
                Before(goal.Activity).Any(past => goal.Other.Length == 0 || Last(past, goal.Other) > Last(past, goal.Until)),
            _ => false,
        };
    }

    private void Set(string finding, bool holds) => _ = holds ? _findings.Add(finding) : _findings.Remove(finding);

    private bool SharesPerson(ProcessGoal goal) => goal.Kind == ProcessGoalKind.DifferentPerson && _events.Index().Any(x =>
        x.Item.Activity == goal.Activity[0] && x.Item.Person.Length > 0
        && _events.Where((_, at) => at != x.Index).Contains((goal.Other[0], x.Item.Person)));

    // All continuations, shortest first. Of those that no suffix can tell apart for a limit of at most 2, one is enough.
    private IEnumerable<(string State, string Trace)> Futures(ProcessGoal? goal)
    {
        string[] suffixes = goal is null ? [] : ["", goal.Other, goal.Activity, goal.Activity + goal.Activity];
        var seen = new HashSet<string>();
        for (var queue = new Queue<(string State, string Trace)>([(State, Trace)]); queue.TryDequeue(out var next);)
        {
            if (!seen.Add(next.State + string.Concat(suffixes.Select(suffix => Violates(goal!, next.Trace + suffix, true))))) continue;
            yield return next;
            foreach (var activity in AllowedIn(next.State)) queue.Enqueue((Fire(next.State, activity), next.Trace + activity));
        }
    }

    private bool CanEnd(string state) => state.Split(' ').Any(marking => process.Net.End.Count > 0
        ? marking == string.Concat(process.Net.End)
        : !process.Net.Transitions.Any(one => After(marking, one.Activity).Any()));

    private string AllowedIn(string state) => string.Concat(_alphabet.Where(activity => Fire(state, activity).Length > 0));

    private string Fire(string state, char activity) => _fired.GetValueOrDefault((state, activity))
        ?? (_fired[(state, activity)] = Close([.. state.Split(' ').SelectMany(marking => After(marking, $"{activity}"))]));

    private string Close(HashSet<string> markings) =>
        markings.Union(markings.SelectMany(marking => After(marking, ""))).ToHashSet() is var more && more.Count > markings.Count
            ? Close(more)
            : string.Join(' ', markings.Order(StringComparer.Ordinal));

    private IEnumerable<string> After(string marking, string activity)
    {
        foreach (var transition in process.Net.Transitions.Where(one => one.Activity == activity))
        {
            var tokens = marking.ToList();
            if (transition.From.All(place => tokens.Remove(place[0])))
                yield return string.Concat(tokens.Concat(string.Concat(transition.To)).Order());
        }
    }
}

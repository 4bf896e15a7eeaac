using System.Collections.Immutable;

namespace Massif.Cep;

/// <summary>The automaton of a goal, and its product with the net, which has the distance to a violation for each state.</summary>
/// <remarks>
/// Goals do not affect each other, so each has its own product. It covers all pairs of states, because deviations reach pairs that fitting
/// cases do not.
/// </remarks>
internal sealed class GoalTable
{
    /// <summary>The states of a goal. It is set when it is met (precedes), waits (responds) or forbids (never). A limit counts.</summary>
    public const byte Clear = 0, Set = 1;

    /// <summary>The state of a goal that is no longer checked, usually because it is violated.</summary>
    public const byte Over = byte.MaxValue;

    private readonly int _until;
    private readonly (short Steps, bool IsInevitable)[] _outlook;

    public GoalTable(ProcessGoal goal, ImmutableArray<string> activities, NetAutomaton net, ModelBudget budget)
    {
        (Goal, Activity, Other) = (goal, activities.IndexOf(goal.Activity), activities.IndexOf(goal.Other));
        _until = activities.IndexOf(goal.Until);
        States = goal.Kind == ProcessGoalKind.AtMost ? goal.Count + 1 : goal.Kind == ProcessGoalKind.DifferentPerson || Other < 0 ? 1 : 2;
        var pairs = net.Count * States;
        ModelBudget.CheckStates(pairs, $"combined with the goal '{goal.Name}', the net");
        budget.Spend((long)pairs * net.Activities);
        var (compliant, canViolate) = (new ReverseGraph(pairs, budget), new bool[pairs]);
        for (var pair = 0; pair < pairs; pair++)
        {
            for (var activity = 0; activity < net.Activities; activity++)
            {
                if (!net.Allows(pair / States, activity)) continue;
                var next = net.Next(pair / States, activity);
                var state = Next((byte)(pair % States), activity, net.HasEnded(next));
                if (state == Over) canViolate[pair] = true;
                else compliant.Add(pair, (next * States) + state);
            }
        }

        var toViolation = compliant.DistancesTo(pair => canViolate[pair]);
        var toEnd = compliant.DistancesTo(pair => net.CanEnd(pair / States) && !IsWaiting((byte)(pair % States)));
        _outlook = new (short, bool)[pairs];
        for (var pair = 0; pair < pairs; pair++)
            _outlook[pair] = ((short)(toViolation[pair] + 1), toEnd[pair] == ReverseGraph.Unreachable && net.ReachesEnd(pair / States));
    }

    public ProcessGoal Goal { get; }

    public int Activity { get; }

    /// <summary>Gets the second activity; -1 if there is none.</summary>
    public int Other { get; }

    /// <summary>Gets the number of states without <see cref="Over"/>.</summary>
    public int States { get; }

    /// <summary>Gets the state that raises no false alarm, whatever happened before.</summary>
    public byte AfterUnknownPast => Goal.Kind == ProcessGoalKind.Precedes ? Set : Clear;

    public bool IsWaiting(byte state) => state == Set && Goal.Kind == ProcessGoalKind.Responds;

    /// <summary>Returns the fewest steps to a violation, 0 if none is reachable, and whether every way to the end has one.</summary>
    public (short Steps, bool IsInevitable) OutlookOf(int netState, byte state) => _outlook[(netState * States) + state];

    public byte Next(byte state, int activity, bool endsInstance)
    {
        var next = Goal.Kind switch
        {
            ProcessGoalKind.Precedes when activity == Activity => Set,
            ProcessGoalKind.Precedes when activity == Other && state == Clear => Over,
            ProcessGoalKind.Responds when activity == Activity => Clear,
            ProcessGoalKind.AtMost when activity == Activity => state == Goal.Count ? Over : (byte)(state + 1),
            ProcessGoalKind.Never when activity == Activity && (Other < 0 || state == Set) => Over,
            ProcessGoalKind.Never when activity == _until => Clear,
            ProcessGoalKind.Responds or ProcessGoalKind.Never when activity == Other => Set,
            _ => state,
        };
        return endsInstance && IsWaiting(next) ? Over : next;
    }
}

using System.Collections.Immutable;
using System.Runtime.CompilerServices;

namespace Massif.Cep;

/// <summary>The states of the goals of a case.</summary>
[InlineArray(ProcessDefinition.GoalsMax)]
internal struct GoalStates
{
    private byte _first;
}

/// <summary>Where a case is in its model.</summary>
internal struct ModelPosition
{
    /// <summary>The net's state before the first activity.</summary>
    public const int New = -1;

    public int Net;
    public GoalStates Goals;
}

/// <summary>The immutable tables of a process.</summary>
internal sealed class ProcessModel
{
    // A rule is compiled again for each of its examples, and for each matcher if it reads indicator lists.
    private static readonly ConditionalWeakTable<ProcessDefinition, ProcessModel> Known = [];

    private ProcessModel(ProcessDefinition definition)
    {
        var budget = new ModelBudget();
        (Definition, Activities, Bytes) = (definition, [.. definition.ActivityNames()], ProcessForm.ToBytes(definition));
        Net = new(new(definition.Net, Activities, budget), Activities.Length, definition.JoinsMidway, budget);
        Goals = [.. definition.Goals.Select(goal => new GoalTable(goal, Activities, Net, budget))];
        var warnings = definition.Goals.Where(goal => goal.Kind == ProcessGoalKind.Responds).Select(goal => goal.Within - goal.Warn);
        FirstTimer = Nanoseconds(warnings.Append(definition.Expires).Min());
    }

    public ProcessDefinition Definition { get; }

    public ImmutableArray<string> Activities { get; }

    /// <summary>Gets the <see cref="ProcessForm"/>, which identifies the model.</summary>
    public byte[] Bytes { get; }

    public NetAutomaton Net { get; }

    public ImmutableArray<GoalTable> Goals { get; }

    public long Grace => Nanoseconds(Definition.Grace);

    public long Expires => Nanoseconds(Definition.Expires);

    /// <summary>Gets the shortest time from an event to a warning or the expiry.</summary>
    public long FirstTimer { get; }

    /// <summary>Gets an upper bound for the memory of the tables.</summary>
    public long MemoryBytes => 4L * Net.Count * (2 + Activities.Length + Goals.Sum(goal => goal.States));

    /// <summary>Builds the tables.</summary>
    /// <exception cref="FormatException">The net is invalid or too large; the message is for the rule's author.</exception>
    public static ProcessModel Of(ProcessDefinition definition) => Known.GetValue(definition, static one => new(one));

    public static long Nanoseconds(TimeSpan time) => time.Ticks * TimeSpan.NanosecondsPerTick;

    /// <summary>Returns the position of a case whose earlier events are unknown.</summary>
    public ModelPosition AfterUnknownPast()
    {
        var position = new ModelPosition { Net = Net.Anywhere };
        for (var goal = 0; goal < Goals.Length; goal++) position.Goals[goal] = Goals[goal].AfterUnknownPast;
        return position;
    }

    public bool HasEnded(in ModelPosition position) => position.Net != ModelPosition.New && Net.HasEnded(position.Net);

    /// <summary>Moves a case by one activity, and returns whether the net allows it, and a bit for each goal that it violates.</summary>
    public (bool Fits, int Violated) Step(ref ModelPosition position, int activity)
    {
        if (position.Net == ModelPosition.New)
            position = Definition.JoinsMidway && !Net.IsOnlyFirst(activity) ? AfterUnknownPast() : default;
        var (fits, violated) = (Net.Allows(position.Net, activity), 0);
        position.Net = Net.Next(position.Net, activity);
        var hasEnded = Net.HasEnded(position.Net);
        for (var goal = 0; goal < Goals.Length; goal++)
        {
            if (position.Goals[goal] == GoalTable.Over) continue;
            position.Goals[goal] = Goals[goal].Next(position.Goals[goal], activity, hasEnded);
            if (position.Goals[goal] == GoalTable.Over) violated |= 1 << goal;
        }

        return (fits, violated);
    }
}

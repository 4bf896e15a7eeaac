using Massif.Events;

namespace Massif.Cep;

/// <summary>The <c>process</c> of a rule (docs/detect/processes.md). The rule's key holds the fields that identify a case.</summary>
/// <param name="Net">The allowed steps.</param>
public sealed record ProcessDefinition(PetriNet Net)
{
    /// <summary>Maximum number of states of a net, alone or combined with one goal.</summary>
    public const int StatesMax = 20_000;

    /// <summary>Limits on the size of a definition.</summary>
    public const int ActivitiesMax = 250, PlacesMax = 1_000, TransitionsMax = 1_000, GoalsMax = 16, HorizonMax = 16, NameMax = 200;

    /// <summary>Maximum number of processes in a rule set.</summary>
    public const int ProcessesMax = 32;

    /// <summary>Maximum number of versions of a process that its cases can follow.</summary>
    public const int VersionsMax = 4;

    /// <summary>Gets the field that names who performs an activity.</summary>
    public string Person { get; init; } = "user.name";

    /// <summary>Gets the activities that have their own condition.</summary>
    public IReadOnlyList<ProcessActivity> Activities { get; init; } = [];

    /// <summary>Gets the security goals.</summary>
    public IReadOnlyList<ProcessGoal> Goals { get; init; } = [];

    /// <summary>Gets how many steps ahead possible violations are reported.</summary>
    public int Horizon { get; init; } = 1;

    /// <summary>Gets how far apart the events of two edges can be and still count in either order.</summary>
    public TimeSpan Grace { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>Gets how long a case is kept after its last event.</summary>
    public TimeSpan Expires { get; init; } = TimeSpan.FromDays(30);

    /// <summary>Gets whether a case can be first seen at any point of the net.</summary>
    public bool JoinsMidway { get; init; }

    /// <summary>Gets whether a deviation raises an alarm.</summary>
    public bool ReportsDeviations { get; init; } = true;

    /// <summary>Returns the names of all activities, in the order in which an event is tested against them.</summary>
    public IReadOnlyList<string> ActivityNames() =>
        [.. Activities.Select(one => one.Name).Union(Net.Transitions.Select(one => one.Activity).Where(name => name.Length > 0))];

    /// <summary>Returns the condition of an activity. By default, a name that cannot be an action is looked for in a label.</summary>
    public string ConditionOf(string activity) => Activities.FirstOrDefault(one => one.Name == activity)?.Where
        ?? $"{(EventWord.TryCreate(activity, out _) ? "event.action" : "labels.activity")} == \"{Escape(activity)}\"";

    private static string Escape(string text) =>
        text.Replace("\\", "\\\\", StringComparison.Ordinal).Replace("\"", "\\\"", StringComparison.Ordinal);
}

/// <summary>An activity and the condition for its events.</summary>
/// <param name="Name">Its name in the net and in goals.</param>
/// <param name="Where">The condition.</param>
public sealed record ProcessActivity(string Name, string Where);

/// <summary>What a goal demands of its activity.</summary>
public enum ProcessGoalKind : byte
{
    /// <summary>It occurs before the other activity does.</summary>
    Precedes,

    /// <summary>It follows the other activity in time.</summary>
    Responds,

    /// <summary>It occurs a limited number of times.</summary>
    AtMost,

    /// <summary>Nobody performs both it and the other activity.</summary>
    DifferentPerson,

    /// <summary>It does not occur, or not after the other activity if there is one.</summary>
    Never,
}

/// <summary>A security goal of a process.</summary>
/// <param name="Name">Its name in alarms.</param>
/// <param name="Kind">What it demands.</param>
/// <param name="Activity">The activity that it constrains.</param>
/// <param name="Other">The second activity; empty if there is none.</param>
public sealed record ProcessGoal(string Name, ProcessGoalKind Kind, string Activity, string Other = "")
{
    /// <summary>Maximum of <see cref="Count"/>.</summary>
    public const int CountMax = 100;

    /// <summary>Gets the limit of <see cref="ProcessGoalKind.AtMost"/>.</summary>
    public int Count { get; init; }

    /// <summary>Gets the activity that lifts <see cref="ProcessGoalKind.Never"/>; empty if none does.</summary>
    public string Until { get; init; } = "";

    /// <summary>Gets the time allowed for a response.</summary>
    public TimeSpan Within { get; init; }

    /// <summary>Gets how long before the deadline a response is due soon; zero for no warning.</summary>
    public TimeSpan Warn { get; init; }

    /// <summary>Gets the severity of a violation; null for that of the rule.</summary>
    public AlarmSeverity? Severity { get; init; }

    /// <summary>Returns the activities that it names.</summary>
    public IEnumerable<string> ActivityNames() => new[] { Activity, Other, Until }.Where(name => name.Length > 0);
}

using Massif.Cep;
using Massif.Contracts;
using Massif.Replicated.Decisions;

namespace Massif.Replicated.Alarms;

/// <summary>Carries the triage of alarms over to the cases of their incidents.</summary>
internal interface ICasework
{
    /// <summary>Returns why the action's note cannot be stored; null if it can.</summary>
    string? Validate(AlarmAction action, DecisionContext context);

    /// <summary>Returns the lines for the history, with a comment once for each incident.</summary>
    IReadOnlyList<Change> Describe(AlarmAction action);

    /// <summary>Records an action that has been applied to its alarms.</summary>
    void Apply(AlarmAction action, DecisionContext context);

    /// <summary>Reopens the case of an alarm that is new or has fired again.</summary>
    void OnAlarm(Alarm alarm);

    /// <summary>Closes the case of an alarm that the cores have closed at an agreed time, unless it has another open one.</summary>
    void OnClosed(AlarmId alarm, long time, string reason);
}

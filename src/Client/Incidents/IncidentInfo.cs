using Massif.Cep;
using Massif.Contracts;
using Massif.Query;

namespace Massif.Client;

/// <summary>An incident, and how far the work on its alarms is.</summary>
/// <param name="Incident">The incident.</param>
/// <param name="State">
/// Open if one of its alarms is; otherwise acknowledged if one of them is, then snoozed; closed if all are closed.
/// </param>
/// <param name="Assignees">Who works on its alarms, ordered by name.</param>
public sealed record IncidentInfo(Incident Incident, AlarmState State, IReadOnlyList<string> Assignees)
{
    /// <summary>Gets whether somebody has to do something.</summary>
    public bool NeedsWork => State is AlarmState.Open or AlarmState.Acknowledged;

    /// <summary>Joins alarms that f + 1 replicas report identically, without withdrawn predictions.</summary>
    /// <param name="alarms">The latest revisions.</param>
    /// <param name="rules">What the rules find.</param>
    /// <param name="assets">What the machines are worth.</param>
    /// <param name="mergesFloods">Whether many sources that do the same to one target are one incident.</param>
    public static IReadOnlyList<Incident> Join(IEnumerable<AlarmInfo> alarms, RuleFacts rules, Assets assets, bool mergesFloods = true) =>
        Incidents.Join(
            alarms.Where(alarm => alarm.Process?.IsWithdrawn != true).Select(alarm => AlarmOf(alarm, rules)), assets, mergesFloods);

    /// <summary>Returns how far the work on an incident is.</summary>
    public static IncidentInfo Of(Incident incident, AlarmWork work, DateTimeOffset now)
    {
        var (state, assignees) = (AlarmState.Closed, (SortedSet<string>?)null); // Most incidents are of nobody.
        foreach (var alarm in incident.Alarms)
        {
            var one = work.Triage.GetValueOrDefault(alarm.Id);
            if (one?.Assignee is { } name) (assignees ??= new(StringComparer.Ordinal)).Add(name);
            var its = one?.StateAt(now) ?? AlarmState.Open;
            if (Urgency(its) > Urgency(state)) state = its;
        }

        return new(incident, state, assignees is null ? [] : [.. assignees]);
    }

    /// <summary>
    /// Returns the alarms on which an action on the whole incident works: those that are not closed. If all are, and to open them again, it
    /// is all of them.
    /// </summary>
    public static IReadOnlyList<string> AlarmsFor(AlarmVerb verb, Incident incident, AlarmWork work, DateTimeOffset now)
    {
        string[] all = [.. incident.Alarms.Select(alarm => alarm.Id)];
        string[] some = verb == AlarmVerb.Reopen ? all : [.. all.Where(id => work.StateOf(id, now) != AlarmState.Closed)];
        var isNote = verb == AlarmVerb.Comment && incident.Alarms is [{ Incident: not null }, ..]; // The case keeps it: one decision.
        return [.. (some.Length == 0 ? all : some).Take(isNote ? AlarmAction.AlarmsMax : all.Length)];
    }

    /// <summary>Returns the part of a flood that has the source of one alarm, given by a prefix. Any other incident stays whole.</summary>
    public static Incident SourceIn(Incident incident, string alarm)
    {
        HashSet<string>? Around(bool mergesFloods) =>
            Incidents.Join(incident.Alarms, Assets.None, mergesFloods)
                .FirstOrDefault(part => part.Alarms.Any(one => one.Id.StartsWith(alarm, StringComparison.Ordinal)))
                ?.Alarms.Select(one => one.Id).ToHashSet();
        return Around(false) is { } own && own.Count < Around(true)!.Count
            ? incident with { Alarms = [.. incident.Alarms.Where(one => own.Contains(one.Id))] }
            : incident;
    }

    private static int Urgency(AlarmState state) => state switch
    {
        AlarmState.Open => 3,
        AlarmState.Acknowledged => 2,
        AlarmState.Snoozed => 1,
        _ => 0,
    };

    private static IncidentAlarm AlarmOf(AlarmInfo alarm, RuleFacts rules)
    {
        var severity = Enum.TryParse<AlarmSeverity>(alarm.Severity, ignoreCase: true, out var known) ? known : AlarmSeverity.Medium;
        AlarmKeyField[] key = [.. alarm.Key.Select(field => new AlarmKeyField(field.Key, field.Value))];
        var (first, last) = (AlarmInfo.TimeOf(alarm.First), AlarmInfo.TimeOf(alarm.Last));
        return new(alarm.Id, alarm.Rule, alarm.Title, severity, key, first, last, alarm.Count)
        {
            Techniques = rules.Of(alarm.Rule).Techniques,
            Target = alarm.Target,
            Account = AlarmRoles.EnteredAccountOf(severity, key, alarm.Related),
            Incident = alarm.Incident,
            Links = alarm.Links,
            Timing = alarm.Timing,
        };
    }
}

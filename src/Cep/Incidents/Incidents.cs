using Massif.Query;

namespace Massif.Cep;

/// <summary>Joins alarms into incidents. A pure function: the same alarms in any order give the same incidents.</summary>
public static class Incidents
{
    /// <summary>Most alarms of an incident, unless it is a flood. Further ones begin another one.</summary>
    public const int AlarmsMax = 1_000;

    /// <summary>Most entities that an incident names.</summary>
    public const int EntitiesMax = 50;

    /// <summary>How much time may be between two alarms of one entity, in nanoseconds: a day.</summary>
    internal const long Near = 24 * Hour;

    internal const long Hour = 3600 * 1_000_000_000L;

    /// <summary>How long an incident takes new alarms, in nanoseconds: a week. Otherwise a daily false alarm would never end it.</summary>
    internal const long Longest = 7 * Near;

    /// <summary>Groups alarms by their incident. Those without one join if they share an entity, at most a day apart.</summary>
    /// <param name="alarms">The alarms. Of several revisions of one, the last one counts.</param>
    /// <param name="assets">What the machines are worth.</param>
    /// <param name="mergesFloods">Whether many sources that attack one target are one incident; null to leave it to the cores.</param>
    /// <returns>The incidents, highest risk first, then the latest first. Each alarm is in one of them.</returns>
    public static IReadOnlyList<Incident> Join(IEnumerable<IncidentAlarm> alarms, Assets assets, bool? mergesFloods = null)
    {
        var ordered = alarms
            .GroupBy(alarm => alarm.Id, StringComparer.Ordinal)
            .Select(same => same.MaxBy(alarm => (alarm.Last, alarm.Count))!)
            .OrderBy(alarm => alarm.First).ThenBy(alarm => alarm.Id, StringComparer.Ordinal)
            .ToList();
        var table = new EntityTable();
        var groups = new IncidentGroups(ordered.FindAll(alarm => alarm.Incident is null), table).Make();
        // A client that runs through the upgrade has alarms of both kinds in one incident.
        var computed = (mergesFloods == true ? IncidentFloods.Merge(groups) : groups)
            .SelectMany(timeline => timeline, (timeline, alarm) => (alarm.Id, timeline[0].Id)).ToDictionary();
        var sources = ordered.Where(alarm => mergesFloods == false && alarm.Incident is not null).GroupBy(alarm => alarm.Incident)
            .Where(same => same.All(alarm => alarm.Severity != AlarmSeverity.Critical && AlarmRoles.SourceOf(alarm.Key) is not null))
            .Select(same => same.ToLookup(alarm => AlarmRoles.SourceOf(alarm.Key))).Where(flood => flood.Count > IncidentLinks.PartnersMax);
        foreach (var source in sources.SelectMany(flood => flood))
            foreach (var alarm in source) computed[alarm.Id] = source.First().Id;
        return
        [
            .. ordered.GroupBy(alarm => computed.GetValueOrDefault(alarm.Id) ?? alarm.Incident!)
                .Select(same => Describe(same.Key, [.. same], table, assets))
                .OrderByDescending(one => one.Risk).ThenByDescending(one => one.Last).ThenBy(one => one.Id, StringComparer.Ordinal),
        ];
    }

    private static Incident Describe(string id, IReadOnlyList<IncidentAlarm> timeline, EntityTable table, Assets assets)
    {
        var counts = timeline.SelectMany(alarm => alarm.Fields).Where(field => field.Value.Length > 0).CountBy(field => field).ToList();
        var details = counts.Where(one => table.Of(one.Key) is null).OrderByDescending(one => one.Value).Select(one => one.Key);
        var entities = counts.Where(one => table.Of(one.Key) is not null)
            .Select(one => (Field: one.Key, Alarms: one.Value, Named: table.Of(one.Key)!))
            .OrderByDescending(one => one.Alarms).ThenByDescending(one => one.Named.Joins).ThenBy(one => one.Named.Role)
            .ThenBy(one => one.Field.Value, StringComparer.Ordinal).ThenBy(one => one.Field.Field, StringComparer.Ordinal)
            .ToList();
        return new(
            id,
            IncidentTitle.Of(timeline, [.. entities.Select(one => (one.Named.Role, one.Field.Value))]),
            timeline.Max(alarm => alarm.Severity),
            IncidentRisk.Of(timeline, assets).Sum,
            [.. entities.Select(one => one.Field).Concat(details).Take(EntitiesMax)],
            timeline,
            timeline[0].First,
            timeline.Max(alarm => alarm.Last),
            timeline.Aggregate(0L, (sum, alarm) => sum > long.MaxValue - alarm.Count ? long.MaxValue : sum + alarm.Count));
    }
}

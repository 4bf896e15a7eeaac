namespace Massif.Cep;

/// <summary>Joins alarms into incidents. A pure function: the same alarms in any order give the same incidents.</summary>
public static class Incidents
{
    /// <summary>Most alarms of an incident, unless it is a flood. Further ones begin another one.</summary>
    public const int AlarmsMax = 1_000;

    /// <summary>Most entities that an incident names.</summary>
    public const int EntitiesMax = 50;

    private const int NameLengthMax = 40; // Characters, in a title.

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
        var counts = new Dictionary<AlarmKeyField, int>();
        foreach (var field in timeline.SelectMany(alarm => alarm.Fields))
            if (table.Of(field) is not null) counts[field] = counts.GetValueOrDefault(field) + 1;
        var entities = counts.Select(one => (Field: one.Key, Alarms: one.Value, Named: table.Of(one.Key)!))
            .OrderByDescending(one => one.Alarms).ThenByDescending(one => one.Named.Joins).ThenBy(one => one.Named.Role)
            .ThenBy(one => one.Field.Value, StringComparer.Ordinal).ThenBy(one => one.Field.Field, StringComparer.Ordinal)
            .ToList();
        return new(
            id,
            TitleOf(timeline, [.. entities.Select(one => (one.Named.Role, one.Field.Value))]),
            timeline.Max(alarm => alarm.Severity),
            IncidentRisk.Of(timeline, assets).Sum,
            [.. entities.Take(EntitiesMax).Select(one => one.Field)],
            timeline,
            timeline[0].First,
            timeline.Max(alarm => alarm.Last),
            timeline.Aggregate(0L, (sum, alarm) => sum > long.MaxValue - alarm.Count ? long.MaxValue : sum + alarm.Count));
    }

    // Who, where, and the worst that happened; of several equally bad things the latest, because an attack goes on step by step.
    private static string TitleOf(IReadOnlyList<IncidentAlarm> timeline, IReadOnlyList<(EntityRole Role, string Value)> entities)
    {
        var worst = timeline.MaxBy(alarm => (alarm.Severity, alarm.First, alarm.Id))!;
        var few = timeline[0].Incident is null ? IncidentGroups.SubjectsMax : IncidentLinks.PartnersMax;
        var hasMany = entities.Count(one => one.Role == EntityRole.Source) > few;
        var target = entities.Where(one => one.Role >= EntityRole.Destination).Select(one => one.Value).FirstOrDefault();
        var sources = hasMany ? FloodSources(timeline, worst, target) : 0;
        // The worst alarm's own names come first. One from another alarm is used only if no other name could take its place.
        var named = sources > few ? entities : entities.Where(one => worst.Fields.Any(part => part.Value == one.Value)).Concat(
            entities.GroupBy(one => one.Role).Where(same => !hasMany && same.Distinct().Count() == 1).Select(same => same.First()));
        var who = named.Where(one => one.Role < EntityRole.Destination).Select(one => one.Value).Take(1);
        var where = named.Where(one => one.Role >= EntityRole.Destination).Select(one => one.Value).Take(1);
        var names = sources > few
            ? string.Join(" against ", where.Select(Short).Prepend(FormattableString.Invariant($"{sources:N0} sources")))
            : string.Join(" and ", who.Concat(where).Select(Short));
        var others = timeline.Select(alarm => alarm.Rule).Distinct(StringComparer.Ordinal).Count() - 1;
        var more = others switch { 0 => "", 1 => " (and another kind of alarm)", _ => $" (and {others} other kinds of alarms)" };
        return $"{(names.Length > 0 ? names + ": " : "")}{worst.Title}{more}";
    }

    /// <summary>Counts the sources that attacked a target; 0 if the worst alarm is not such an attack.</summary>
    private static int FloodSources(IReadOnlyList<IncidentAlarm> timeline, IncidentAlarm worst, string? target)
    {
        // A source that got in did not do the same as those that only tried.
        var alike = timeline.Where(alarm => Attacks(alarm) && (worst.Severity != AlarmSeverity.Critical || alarm.Rule == worst.Rule));
        return Attacks(worst) ? alike.DistinctBy(alarm => AlarmRoles.SourceOf(alarm.Key)).Count() : 0;

        bool Attacks(IncidentAlarm alarm) => AlarmRoles.SourceOf(alarm.Key) is not null && (AlarmRoles.TargetOf(alarm.Fields) is null
            || alarm.Fields.Any(part => part.Value.Equals(target, StringComparison.OrdinalIgnoreCase)));
    }

    // An attacker can choose a name. It must not take the place of what happened.
    private static string Short(string name) => name.Length <= NameLengthMax
        ? name
        : $"{name[..(char.IsHighSurrogate(name[NameLengthMax - 4]) ? NameLengthMax - 4 : NameLengthMax - 3)]}...";
}

using Massif.Query;

namespace Massif.Cep;

/// <summary>Words the title of an incident: the whole key of its worst alarm, where that happened, and the title of its rule.</summary>
public static class IncidentTitle
{
    // An attacker can choose the names. They must not take the place of what happened in a subject of 120 characters.
    private const int NamesLengthMax = 80, NameLengthMax = 40, NameLengthMin = 10;

    /// <summary>Returns a key field that is no address, host or account with a short label, such as <c>port=22</c>.</summary>
    public static string DetailOf(AlarmKeyField field) => DetailOf(field, NameLengthMax);

    /// <summary>Returns the title. Of several equally bad alarms it names the latest, because an attack goes on step by step.</summary>
    internal static string Of(IReadOnlyList<IncidentAlarm> timeline, IReadOnlyList<(EntityRole Role, string Value)> entities)
    {
        var worst = timeline.MaxBy(alarm => (alarm.Severity, alarm.First, alarm.Id))!;
        var few = timeline[0].Incident is null ? IncidentGroups.SubjectsMax : IncidentLinks.PartnersMax;
        var hasMany = entities.Count(one => one.Role == EntityRole.Source) > few;
        var target = entities.Where(one => one.Role >= EntityRole.Destination).Select(one => one.Value).FirstOrDefault();
        var sources = hasMany ? FloodSources(timeline, worst, target) : 0;
        var names = sources > few ? NamesOfFlood(timeline, worst, sources, target) : NamesOf(worst, entities, hasMany);
        var others = timeline.Select(alarm => alarm.Rule).Distinct(StringComparer.Ordinal).Count() - 1;
        var more = others switch { 0 => "", 1 => " (and another kind of alarm)", _ => $" (and {others} other kinds of alarms)" };
        return $"{(names.Length > 0 ? names + ": " : "")}{worst.Title}{more}";
    }

    private static string NamesOf(IncidentAlarm worst, IReadOnlyList<(EntityRole Role, string Value)> entities, bool hasMany)
    {
        var own = entities.Where(one => worst.Fields.Any(part => part.Value == one.Value)).OrderBy(one => one.Role).ToList();
        // A name from another alarm is used only if the worst one has none, and no other name could take its place.
        var sole = entities.GroupBy(one => one.Role).Where(same => !hasMany && same.Distinct().Count() == 1).Select(same => same.First());
        var details = DetailsOf(worst);
        var (who, where) = (Choose(role => role < EntityRole.Destination), Choose(role => role >= EntityRole.Destination));
        var names = who.Concat(where).Distinct().ToList();
        var isAboutDetails = details.Count > 0 && !worst.Key.Any(KeyParts.IsEntity);
        return Fit(length =>
        {
            var (listed, detailed) = (Listed(names.ConvertAll(name => Short(name, length))), Detailed(details, length));
            if (listed.Length == 0 || detailed.Length == 0) return listed + detailed;
            return isAboutDetails ? $"{detailed} on {listed}" : $"{listed} ({detailed})";
        });

        IEnumerable<string> Choose(Func<EntityRole, bool> fits) =>
            (own.Exists(one => fits(one.Role)) ? own.Where(one => fits(one.Role)) : sole.Where(one => fits(one.Role)).Take(1))
                .Select(one => one.Value);
    }

    /// <summary>Names how many sources there are, their target, and the other key fields that all of them share.</summary>
    private static string NamesOfFlood(IReadOnlyList<IncidentAlarm> timeline, IncidentAlarm worst, int sources, string? target)
    {
        var shared = DetailsOf(worst).FindAll(field => timeline.All(alarm => alarm.Rule != worst.Rule || alarm.Key.Contains(field)));
        return Fit(length => FormattableString.Invariant($"{sources:N0} sources")
            + (target is null ? "" : $" against {Short(target, length)}")
            + (shared.Count == 0 ? "" : $" ({Detailed(shared, length)})"));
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

    private static List<AlarmKeyField> DetailsOf(IncidentAlarm alarm) => [.. KeyParts.DetailsOf(alarm.Key)];

    /// <summary>Returns the wording with the longest names that fits.</summary>
    private static string Fit(Func<int, string> withNamesOf)
    {
        for (var length = NameLengthMax; ; length -= 5)
            if (withNamesOf(length) is var names && (names.Length <= NamesLengthMax || length <= NameLengthMin)) return names;
    }

    private static string Listed(List<string> names) =>
        names.Count < 2 ? string.Concat(names) : $"{string.Join(", ", names[..^1])} and {names[^1]}";

    private static string Detailed(List<AlarmKeyField> fields, int length) =>
        string.Join(", ", fields.Select(field => DetailOf(field, length)));

    private static string DetailOf(AlarmKeyField field, int length)
    {
        var label = field.Field.Split('.') switch
        {
            [.., not "labels" and var thing, "name"] => thing,
            [.., not "labels" and var thing, ("id" or "code" or "type" or "path" or "original") and var part] => $"{thing}_{part}",
            var parts => parts[^1],
        };
        return $"{label}={Short(field.Value, length)}";
    }

    /// <summary>Leaves out the middle, because paths and numbered names differ at their end.</summary>
    private static string Short(string name, int length)
    {
        if (name.Length <= length) return name;
        var (head, tail) = ((length - 2) / 2, name.Length - ((length - 3) / 2));
        if (char.IsHighSurrogate(name[head - 1])) head--;
        if (char.IsLowSurrogate(name[tail])) tail++;
        return $"{name[..head]}...{name[tail..]}";
    }
}

using Massif.Cep;
using Massif.Client;
using Massif.Query;

namespace Massif.WebConsole;

/// <summary>An alarm with the values by which lists filter, group and sort it, computed once.</summary>
public sealed class AlarmEntry
{
    /// <summary>Creates the entry of an alarm.</summary>
    public AlarmEntry(AlarmInfo alarm)
    {
        (Alarm, Id, Rule) = (alarm, alarm.Id, string.Intern(alarm.Rule));
        AlarmKeyField[] key = [.. alarm.Key.Select(one => new AlarmKeyField(one.Key, one.Value))];
        Fields = alarm.Target is { } target ? [.. key, target] : key;
        (Source, Target) = (AlarmRoles.SourceOf(key) ?? AlarmRoles.ActorOf(key), AlarmRoles.TargetOf(Fields));
        SourceHash = Source?.Value.GetHashCode(StringComparison.Ordinal) ?? 0;
        Severity = Enum.TryParse<AlarmSeverity>(alarm.Severity, ignoreCase: true, out var severity) ? severity : AlarmSeverity.Medium;
        Last = Text.TryTime(alarm.Last, out var last) ? last : DateTimeOffset.UnixEpoch;
        Reported = alarm.Timing.LateSeconds > 0 && Text.TryTime(alarm.Reported, out var reported) ? reported : Last;
    }

    /// <summary>Gets the alarm.</summary>
    public AlarmInfo Alarm { get; }

    /// <summary>Gets the ID. It is repeated here, like the rule, so that a scan of all entries follows fewer references.</summary>
    public string Id { get; }

    /// <summary>Gets the ID of the rule.</summary>
    public string Rule { get; }

    /// <summary>Gets the hash code of the source's value.</summary>
    internal int SourceHash { get; }

    /// <summary>Gets the key and the target.</summary>
    public IReadOnlyList<AlarmKeyField> Fields { get; }

    /// <summary>Gets the address or host from which the activity came, or else the account that acted.</summary>
    public AlarmKeyField? Source { get; }

    /// <summary>Gets the affected machine.</summary>
    public AlarmKeyField? Target { get; }

    /// <summary>Gets the severity.</summary>
    public AlarmSeverity Severity { get; }

    /// <summary>Gets the time of the last event.</summary>
    public DateTimeOffset Last { get; }

    /// <summary>Gets when the rules got that event.</summary>
    public DateTimeOffset Reported { get; }
}

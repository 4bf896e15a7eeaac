using Massif.Cep;

namespace Massif.Client;

/// <summary>Selects incidents by text, time and owner. Without any of them, it selects all.</summary>
public sealed record IncidentFilter
{
    /// <summary>The <see cref="Owner"/> of incidents on which nobody works.</summary>
    public const string Nobody = "";

    /// <summary>Gets the words that they must mention.</summary>
    public AlarmFilter? About { get; init; }

    /// <summary>Gets the time at or after which they were active.</summary>
    public DateTimeOffset Since { get; init; } = DateTimeOffset.MinValue;

    /// <summary>Gets the time before which they began.</summary>
    public DateTimeOffset Until { get; init; } = DateTimeOffset.MaxValue;

    /// <summary>Gets to whom at least one of their alarms is assigned; null for anybody or nobody.</summary>
    public string? Owner { get; init; }

    /// <summary>Returns whether a wrong clock has dated an incident. Ordinary differences between clocks are far below an hour.</summary>
    public static bool IsInFuture(Incident incident, DateTimeOffset now) => TimeOf(incident.Last) > now.AddHours(1);

    /// <summary>Returns what orders a list: the highest risk first, and of equal ones not those that only seem to be the latest.</summary>
    public static (int, bool) RankOf(Incident incident, DateTimeOffset now) => (-incident.Risk, IsInFuture(incident, now));

    /// <summary>Returns whether an incident is selected.</summary>
    public bool Holds(IncidentInfo info)
    {
        var isOwned = Owner is null || (Owner == Nobody ? info.Assignees.Count == 0 : info.Assignees.Contains(Owner));
        var isInRange = TimeOf(info.Incident.Last) >= Since && TimeOf(info.Incident.First) < Until;
        isInRange = isInRange || info.Incident.Alarms.Any(alarm =>
            alarm.Timing.LateSeconds > 0 && TimeOf(alarm.Timing.ReportedAt(alarm.Last)) is var time && time >= Since && time < Until);
        return isOwned && isInRange && About?.Holds(info.Incident) != false;
    }

    private static DateTimeOffset TimeOf(long nanoseconds) => DateTimeOffset.UnixEpoch.AddTicks(nanoseconds / 100);
}

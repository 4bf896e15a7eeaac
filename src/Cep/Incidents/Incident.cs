using System.Text.Json.Serialization;
using Massif.Query;

namespace Massif.Cep;

/// <summary>What <see cref="Incidents"/> has to know of an alarm. Times are nanoseconds since 1970 UTC.</summary>
/// <param name="Id">The id of the alarm, 32 hex digits.</param>
/// <param name="Rule">The id of its rule.</param>
/// <param name="Title">The title of its rule.</param>
/// <param name="Severity">The severity.</param>
/// <param name="Key">The key: who or what the alarm is about.</param>
/// <param name="First">The time of the first event.</param>
/// <param name="Last">The time of the last event so far.</param>
/// <param name="Count">What the rule measured.</param>
public sealed record IncidentAlarm(
    string Id, string Rule, string Title, AlarmSeverity Severity, IReadOnlyList<AlarmKeyField> Key, long First, long Last, long Count)
{
    /// <summary>Gets the techniques of ATT&amp;CK that the rule finds, such as <c>T1110.001</c>; empty if they are not known.</summary>
    public IReadOnlyList<string> Techniques { get; init; } = [];

    /// <summary>Gets what the alarm means, and what to do about it, as the rule says it; null or empty if that is not known.</summary>
    public string? Description { get; init; }

    /// <summary>Gets who wrote the rule; null if that is not known.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Author { get; init; }

    /// <summary>Gets the attacked machine, if the key names none. It does not link alarms.</summary>
    [JsonIgnore] // The notifier stores this record, and uses only the key.
    public AlarmKeyField? Target { get; init; }

    /// <summary>Gets the account of a break-in; see <see cref="AlarmRoles.EnteredAccountOf"/>.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public AlarmKeyField? Account { get; init; }

    /// <summary>Gets the ID of the incident into which the cores have put it; null below feature level 3.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Incident { get; init; }

    /// <inheritdoc cref="Alarm.Timing"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public AlarmTiming Timing { get; init; }

    /// <inheritdoc cref="Alarm.Links"/>
    [JsonIgnore]
    public IReadOnlyList<EntityLink> Links { get; init; } = [];

    /// <summary>Gets the key, the account and the target.</summary>
    [JsonIgnore]
    public IReadOnlyList<AlarmKeyField> Fields => (Account, Target) switch
    {
        ({ } account, { } target) => [.. Key, account, target],
        ({ } account, null) => [.. Key, account],
        (null, { } target) => [.. Key, target],
        _ => Key,
    };
}

/// <summary>Alarms that probably belong to one attack. Times are nanoseconds since 1970 UTC.</summary>
/// <param name="Id">The id of the alarm that opened it.</param>
/// <param name="Title">Who or what it is about, and the worst that happened.</param>
/// <param name="Severity">The highest severity of its alarms.</param>
/// <param name="Risk">How urgent it is, 0 to 100 (<see cref="IncidentRisk"/>).</param>
/// <param name="Entities">
/// The addresses, hosts and accounts of its alarms, and then their other key fields, each with those of the most alarms first; at most
/// <see cref="Incidents.EntitiesMax"/>.
/// </param>
/// <param name="Alarms">The timeline: its alarms by their first event and id.</param>
/// <param name="First">The time of the first event.</param>
/// <param name="Last">The time of the last event so far.</param>
/// <param name="Count">The sum of what the rules measured.</param>
public sealed record Incident(
    string Id,
    string Title,
    AlarmSeverity Severity,
    int Risk,
    IReadOnlyList<AlarmKeyField> Entities,
    IReadOnlyList<IncidentAlarm> Alarms,
    long First,
    long Last,
    long Count)
{
    /// <summary>Gets how late the least late of its alarms is.</summary>
    [JsonIgnore]
    public AlarmTiming Delay => new(Alarms.Min(alarm => (long?)alarm.Timing.LateSeconds) ?? 0);

    /// <summary>Returns the links of its alarms' entities, each once, with its latest period.</summary>
    public IReadOnlyList<EntityLink> Links() =>
    [
        .. Alarms.SelectMany(alarm => alarm.Links).GroupBy(link => link with { Last = 0 })
            .Select(same => same.MaxBy(link => link.Last)!).Take(Incidents.EntitiesMax),
    ];

    /// <summary>
    /// Returns the most severe alarms, of equal ones the latest, in the order of the timeline. So harmless ones hide none of these.
    /// </summary>
    /// <param name="most">Most alarms.</param>
    public IEnumerable<IncidentAlarm> Worst(int most) =>
        Alarms.Index().OrderByDescending(one => one.Item.Severity).ThenByDescending(one => one.Index).Take(most)
            .OrderBy(one => one.Index).Select(one => one.Item);
}

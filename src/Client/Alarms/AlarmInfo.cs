using System.Globalization;
using System.Text;
using Massif.Cep;
using Massif.Contracts;
using Massif.Events;
using Massif.Query;

namespace Massif.Client;

/// <summary>One alarm as JSON, and its most important fields.</summary>
public sealed record AlarmInfo
{
    /// <summary>Gets the id, 32 hex digits.</summary>
    public required string Id { get; init; }

    /// <summary>Gets the number of the revision, from 1. Each has the whole count, and the events since the one before it.</summary>
    public int Revision { get; init; } = 1;

    /// <summary>Gets the id and the number of the revision.</summary>
    public string RevisionId => NameOf(Id, Revision, Moves);

    /// <summary>Gets the ID of its current incident; null if the cores have assigned none.</summary>
    public string? Incident { get; init; }

    /// <inheritdoc cref="Alarm.Moves"/>
    public int Moves { get; init; }

    /// <inheritdoc cref="Alarm.Links"/>
    public IReadOnlyList<EntityLink> Links { get; init; } = [];

    /// <summary>Gets the id of the rule.</summary>
    public required string Rule { get; init; }

    /// <summary>Gets the title of the rule.</summary>
    public required string Title { get; init; }

    /// <summary>Gets the severity: low, medium, high or critical.</summary>
    public required string Severity { get; init; }

    /// <summary>Gets the edge.</summary>
    public required string Edge { get; init; }

    /// <summary>Gets the channels of its events, ordered by name.</summary>
    public required IReadOnlyList<string> Channels { get; init; }

    /// <summary>Gets the key: field and value.</summary>
    public required IReadOnlyList<KeyValuePair<string, string>> Key { get; init; }

    /// <summary>Gets the attacked machine, if the key names none.</summary>
    public AlarmKeyField? Target { get; init; }

    /// <inheritdoc cref="Alarm.Related"/>
    public IReadOnlyList<AlarmKeyField> Related { get; init; } = [];

    /// <summary>Gets the indicator lists that matched, separated by commas; empty if none did.</summary>
    public string Lists { get; init; } = "";

    /// <summary>Gets the finding, if the rule is a process.</summary>
    public ProcessFinding? Process { get; init; }

    /// <summary>Gets whether the events were replayed from old log files.</summary>
    public bool Replayed { get; init; }

    /// <inheritdoc cref="Alarm.Timing"/>
    public AlarmTiming Timing { get; init; }

    /// <summary>Gets when the rules got the last event, RFC 3339. It differs from <see cref="Last"/> if the alarm is late.</summary>
    public string Reported => Timing.LateSeconds == 0 ? Last : Rfc3339.ToString(Timing.ReportedAt(TimeOf(Last)));

    /// <summary>Gets the event time of the first event, RFC 3339.</summary>
    public required string First { get; init; }

    /// <summary>Gets the event time of the last event, RFC 3339.</summary>
    public required string Last { get; init; }

    /// <summary>Gets when the alarm closes if no further event comes, RFC 3339.</summary>
    public string Closes { get; init; } = "";

    /// <summary>Gets what the rule measured.</summary>
    public required long Count { get; init; }

    /// <summary>Gets the ids of the events.</summary>
    public required IReadOnlyList<string> Events { get; init; }

    /// <summary>Gets how many further events are not listed.</summary>
    public required int EventsOmitted { get; init; }

    /// <summary>Gets the JSON that f+1 replicas sent, byte for byte.</summary>
    public required string Json { get; init; }

    /// <summary>Returns the id and the number of a revision.</summary>
    internal static string NameOf(string id, int revision, int moves = 0) =>
        string.Create(CultureInfo.InvariantCulture, $"{id}/{revision}{(moves == 0 ? "" : ".")}{moves:#}");

    internal static long TimeOf(string? text) => Rfc3339.TryParse(text ?? "", out var time) ? time : 0;

    /// <summary>Reads an alarm.</summary>
    /// <exception cref="FormatException">The text is not an alarm. This cannot happen if f+1 replicas have sent it.</exception>
    public static AlarmInfo Parse(string json)
    {
        var alarm = ApiJson.TryRead<AlarmRecord>(Encoding.UTF8.GetBytes(json)) ?? throw new FormatException("This is not an alarm.");
        return new()
        {
            Id = alarm.Id,
            Revision = alarm.Revision,
            Incident = alarm.Incident,
            Moves = alarm.Moves ?? 0,
            Links = [.. from link in alarm.Links ?? []
                        select new EntityLink(
                            link.Name, link.Address, link.Source, link.Channel ?? "", TimeOf(link.First), TimeOf(link.Last))],
            Rule = alarm.Rule,
            Title = alarm.Title,
            Severity = alarm.Severity,
            Edge = alarm.Edge,
            Channels = alarm.Channels,
            Key = [.. alarm.Key],
            Target = alarm.Target is { } target ? new(target.Field, target.Value) : null,
            Related = [.. (alarm.Related ?? []).Select(field => new AlarmKeyField(field.Key, field.Value))],
            Process = alarm.Process is { } found && ProcessFinding.KindOf(found.Kind) is { } kind
                ? new(kind, found.Goal, found.Steps, found.Withdrawn, found.CameTrue, found.Activity)
                : null,
            Lists = string.Join(", ", alarm.Lists ?? []),
            Replayed = alarm.Replayed,
            Timing = new(
                alarm.LateSeconds ?? 0,
                Enum.GetValues<AlarmWithdrawal>().FirstOrDefault(one => TimingWording.WordOf(one) == alarm.Withdrawn)),
            First = alarm.First,
            Last = alarm.Last,
            Closes = alarm.Closes,
            Count = alarm.Count,
            Events = alarm.Events,
            EventsOmitted = alarm.EventsOmitted,
            Json = json,
        };
    }
}

/// <summary>The alarms of the domain.</summary>
/// <param name="Alarms">The latest revisions that f+1 replicas report identically, ordered by last event time and id.</param>
/// <param name="Unconfirmed">
/// Ids that fewer than f+1 replicas report, with these replicas. The alarms are not complete yet, or false.
/// </param>
/// <param name="Replicas">The state of each replica compared with the confirmed alarms.</param>
/// <param name="Answered">Whether f+1 replicas answered. Otherwise the list has no meaning.</param>
/// <param name="Dropped">How many alarms f+1 replicas no longer keep, at least.</param>
public sealed record AlarmList(
    IReadOnlyList<AlarmInfo> Alarms,
    IReadOnlyDictionary<string, IReadOnlyList<string>> Unconfirmed,
    IReadOnlyList<ReplicaStatus> Replicas,
    bool Answered,
    long Dropped)
{
    /// <summary>
    /// Gets the revisions (<see cref="AlarmInfo.RevisionId"/>) that an earlier answer had, and that the replicas have deleted since.
    /// </summary>
    public IReadOnlySet<string> Gone { get; init; } = new HashSet<string>();
}

namespace Massif.Contracts;

/// <summary>The operations on alarms.</summary>
public static class AlarmApi
{
    /// <summary>Gets <c>GET /v1/alarms</c>.</summary>
    public static ApiEndpoint<AlarmsRequest, AlarmsResponse> List { get; } =
        new("listAlarms", "/v1/alarms", "List the alarms that this core retains")
        {
            Errors = [400],
            AllowsRestrictedReaders = true,
        };

    /// <summary>Gets <c>GET /v1/alarms/{id}</c>.</summary>
    public static ApiEndpoint<AlarmRequest, RawJson<AlarmRecord>> Get { get; } =
        new("getAlarm", "/v1/alarms/{id}", "Get one alarm")
        {
            Errors = [400, 404],
            AllowsRestrictedReaders = true,
        };

    /// <summary>Gets <c>GET /v1/alarms/{id}/events</c>.</summary>
    public static ApiEndpoint<AlarmRequest, AlarmEventsResponse> Events { get; } =
        new("getAlarmEvents", "/v1/alarms/{id}/events", "Get the events that caused an alarm")
        {
            Errors = [400, 404],
            AllowsRestrictedReaders = true,
        };

    /// <summary>Gets <c>GET /v1/alarm-cases</c>.</summary>
    public static ApiEndpoint<ChangesRequest, AlarmCasesResponse> Cases { get; } =
        new("getAlarmCases", "/v1/alarm-cases", "Get alarm triage state and exceptions")
        {
            Description = "Cases and exceptions are byte-identical on all cores at the same position. `held` changes often, so a client "
                + "should use the count that f + 1 cores have reached.",
            Errors = [400],
        };
}

/// <summary>Selects a page of alarms.</summary>
/// <param name="After">Start after this ordinal.</param>
/// <param name="Limit">Maximum number of alarms.</param>
/// <param name="Dropped">
/// The <c>dropped</c> value of an earlier response. The page after the last alarm then lists newer drops in <c>gone</c>.
/// </param>
public sealed record AlarmsRequest(long After = 0, long Limit = 100, long? Dropped = null);

/// <summary>Names an alarm.</summary>
/// <param name="Id">ID of the alarm: 32 hex digits.</param>
public sealed record AlarmRequest(string Id);

/// <summary>A page of alarms.</summary>
/// <param name="Next">Pass it as <c>after</c> for the next page.</param>
/// <param name="Oldest">Ordinal of the oldest retained alarm.</param>
/// <param name="Dropped">Number of alarms no longer retained.</param>
/// <param name="Alarms">The alarms.</param>
/// <param name="Gone">
/// Ordinals of the alarms dropped since the given <c>dropped</c> value, in the order they were dropped. Absent if not requested, if the
/// page contains alarms, or if this core no longer knows them.
/// </param>
public sealed record AlarmsResponse(long Next, long Oldest, long Dropped, IReadOnlyList<ListedAlarm> Alarms, IReadOnlyList<long>? Gone);

/// <summary>A revision of an alarm in the list.</summary>
/// <param name="Ordinal">Its position, equal on all correct cores.</param>
/// <param name="Alarm">The revision.</param>
public sealed record ListedAlarm(long Ordinal, RawJson<AlarmRecord> Alarm);

/// <summary>A revision of an alarm. An alarm represents one attack, and gets new revisions while the attack continues.</summary>
/// <param name="Id">32 hex digits, equal for all revisions.</param>
/// <param name="Revision">Number of the revision, from 1.</param>
/// <param name="Rule">ID of the rule.</param>
/// <param name="Version">Version of the rule.</param>
/// <param name="Title">Title of the rule.</param>
/// <param name="Severity"><c>low</c>, <c>medium</c>, <c>high</c> or <c>critical</c>.</param>
/// <param name="Edge">The edge of the last event; empty for an alarm without events.</param>
/// <param name="Class"><c>bulk</c> or <c>urgent</c>.</param>
/// <param name="Edges">All edges that contributed events.</param>
/// <param name="Channels">All channels that contributed events.</param>
/// <param name="Replayed">Whether the events were replayed from old log files.</param>
/// <param name="Key">The fields that all events have in common.</param>
/// <param name="First">Time of the first event: RFC 3339, UTC, with nanoseconds.</param>
/// <param name="Last">Time of the last event.</param>
/// <param name="Closes">When the alarm closes unless another event arrives.</param>
/// <param name="Count">The cumulative value that the rule measures: a number of events or distinct values, or a sum.</param>
/// <param name="Events">IDs of the events since the previous revision.</param>
/// <param name="EventsOmitted">Number of additional events not listed.</param>
/// <param name="Target">The attacked machine, if the key names none. Absent if unknown, and at feature level 1.</param>
/// <param name="Process">The finding, if the rule is a process.</param>
public sealed record AlarmRecord(
    string Id,
    int Revision,
    string Rule,
    int Version,
    string Title,
    string Severity,
    string Edge,
    string Class,
    IReadOnlyList<string> Edges,
    IReadOnlyList<string> Channels,
    bool Replayed,
    OrderedDictionary<string, string> Key,
    string First,
    string Last,
    string Closes,
    long Count,
    IReadOnlyList<string> Events,
    int EventsOmitted,
    AlarmTarget? Target = null,
    AlarmFinding? Process = null);

/// <summary>What a process found in a case.</summary>
/// <param name="Kind"><c>deviated</c>, <c>violated</c>, <c>inevitable</c>, <c>possible</c> or <c>due_soon</c>.</param>
/// <param name="Goal">Name of the goal; empty for a deviation.</param>
/// <param name="Activity">The latest activity of the case.</param>
/// <param name="Steps">The fewest activities to the violation when it was predicted; 0 if that does not apply.</param>
/// <param name="Withdrawn">Whether the prediction no longer holds.</param>
/// <param name="CameTrue">Whether the predicted violation occurred.</param>
public sealed record AlarmFinding(string Kind, string Goal, string Activity, int Steps, bool Withdrawn, bool CameTrue);

/// <summary>The destination, or else the host, of the event that raised an alarm.</summary>
/// <param name="Field"><c>destination.ip</c> or <c>host.name</c>.</param>
/// <param name="Value">The value of that field.</param>
public sealed record AlarmTarget(string Field, string Value);

/// <summary>The events of an alarm.</summary>
/// <param name="Alarm">ID of the alarm.</param>
/// <param name="Events">The events.</param>
/// <param name="Missing">IDs of events that retention has deleted, or that exceed the response size limit.</param>
/// <param name="Omitted">Number of additional contributing events that the alarm does not list.</param>
public sealed record AlarmEventsResponse(
    string Alarm, IReadOnlyList<RawJson<EventRecord>> Events, IReadOnlyList<string> Missing, int Omitted);

/// <summary>What users did with alarms.</summary>
/// <param name="Change">Number of the last change.</param>
/// <param name="Cases">The cases, sorted by last change.</param>
/// <param name="Exceptions">All exceptions, oldest first.</param>
/// <param name="Held">What the exceptions suppressed.</param>
public sealed record AlarmCasesResponse(
    long Change,
    IReadOnlyList<RawJson<AlarmCase>> Cases,
    IReadOnlyList<RawJson<AlarmException>> Exceptions,
    IReadOnlyList<SuppressedAlarms> Held);

/// <summary>What an exception suppressed.</summary>
/// <param name="Number">Number of the exception.</param>
/// <param name="Alarms">Number of alarms.</param>
/// <param name="Last">When it last suppressed an alarm.</param>
public sealed record SuppressedAlarms(long Number, long Alarms, DateTimeOffset Last);

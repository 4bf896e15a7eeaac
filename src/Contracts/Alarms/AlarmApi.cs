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
            Tenancy = Tenancy.PerTenant,
        };

    /// <summary>Gets <c>GET /v1/alarms/{id}</c>.</summary>
    public static ApiEndpoint<AlarmRequest, RawJson<AlarmRecord>> Get { get; } =
        new("getAlarm", "/v1/alarms/{id}", "Get one alarm")
        {
            Errors = [400, 404],
            AllowsRestrictedReaders = true,
            Tenancy = Tenancy.PerTenant,
        };

    /// <summary>Gets <c>GET /v1/alarms/{id}/events</c>.</summary>
    public static ApiEndpoint<AlarmRequest, AlarmEventsResponse> Events { get; } =
        new("getAlarmEvents", "/v1/alarms/{id}/events", "Get the events that caused an alarm")
        {
            Errors = [400, 404],
            AllowsRestrictedReaders = true,
            Tenancy = Tenancy.PerTenant,
        };

    /// <summary>Gets <c>GET /v1/alarm-cases</c>.</summary>
    public static ApiEndpoint<ChangesRequest, AlarmCasesResponse> Cases { get; } =
        new("getAlarmCases", "/v1/alarm-cases", "Get alarm triage state and exceptions")
        {
            Description = "Cases and exceptions are byte-identical on all cores at the same position. `held` changes often, so a client "
                + "should use the count that f + 1 cores have reached.",
            Errors = [400],
            Tenancy = Tenancy.PerTenant,
        };
}

/// <summary>Selects a page of alarms.</summary>
/// <param name="After">Start after this ordinal.</param>
/// <param name="Limit">Maximum number of alarms.</param>
/// <param name="Dropped">
/// The <c>dropped</c> value of an earlier response. The page after the last alarm then lists newer drops in <c>gone</c>.
/// </param>
/// <param name="Moves">
/// 1 lists a revision again whenever it changes its incident or links. With 0, that happens only if its earlier entry was dropped.
/// </param>
public sealed record AlarmsRequest(long After = 0, long Limit = 100, long? Dropped = null, long Moves = 0);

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

/// <summary>The events of an alarm.</summary>
/// <param name="Alarm">ID of the alarm.</param>
/// <param name="Events">The events.</param>
/// <param name="Missing">IDs of events that retention has deleted, or that exceed the response size limit.</param>
/// <param name="Omitted">Number of additional contributing events that the alarm does not list.</param>
/// <param name="Unavailable">True if missing events may still exist, as during an outage of the cold store. Otherwise absent.</param>
public sealed record AlarmEventsResponse(
    string Alarm, IReadOnlyList<RawJson<EventRecord>> Events, IReadOnlyList<string> Missing, int Omitted, bool? Unavailable = null);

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
/// <param name="Alarms">Number of alarms, or of events if the exception has a condition.</param>
/// <param name="Last">When it last suppressed an alarm.</param>
public sealed record SuppressedAlarms(long Number, long Alarms, DateTimeOffset Last);

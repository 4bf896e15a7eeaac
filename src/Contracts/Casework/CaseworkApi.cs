using System.ComponentModel.DataAnnotations;

namespace Massif.Contracts;

/// <summary>The route of cases: the incidents on which analysts have worked.</summary>
public static class CaseworkApi
{
    /// <summary>The <c>include</c> that selects every case.</summary>
    public const string All = "all";

    /// <summary>Gets <c>GET /v1/casework</c>.</summary>
    public static ApiEndpoint<CaseworkRequest, CaseworkResponse> Get { get; } =
        new("getCasework", "/v1/casework", "Get the notes and attachments of incidents")
        {
            Errors = [400],
            VersionOf = all => all.Version,
            Tenancy = Tenancy.PerTenant,
        };
}

/// <summary>Selects cases.</summary>
/// <param name="Id">An incident or alarm ID, or a prefix. If absent, the cases whose alarms are all evicted, without entries.</param>
/// <param name="Include">With <c>all</c>, every case with its entries. Requires feature level 5.</param>
public sealed record CaseworkRequest([MaxLength(32)] string? Id = null, [AllowedValues(CaseworkApi.All)] string? Include = null);

/// <summary>The selected cases.</summary>
/// <param name="Version">Rises with every change of a case.</param>
/// <param name="Dropped">How many cases were evicted from the full store.</param>
/// <param name="Cases">The cases.</param>
public sealed record CaseworkResponse(long Version, long Dropped, IReadOnlyList<CaseFile> Cases);

/// <summary>The work on one incident.</summary>
/// <param name="Incident">The current ID of the incident.</param>
/// <param name="Alarms">Copies of its most severe alarms, which outlast their eviction.</param>
/// <param name="Entries">What was done, oldest first.</param>
/// <param name="Owner">Who is responsible. Absent if unassigned.</param>
/// <param name="Closed">Whether all its alarms are closed.</param>
/// <param name="Omitted">How many actions have no entry because of a size limit.</param>
public sealed record CaseFile(
    string Incident, IReadOnlyList<CaseAlarm> Alarms, IReadOnlyList<CaseEntry> Entries, string? Owner = null, bool Closed = false,
    long Omitted = 0)
{
    /// <summary>Returns what was attached and not detached since.</summary>
    public IReadOnlyList<CaseAttachment> Attachments() =>
    [
        .. Entries.SelectMany(entry => entry.Attachments ?? [], (entry, item) => (entry.Action.Code, Item: item))
            .GroupBy(one => one.Item).Where(same => same.Last().Code != "case.detach").Select(same => same.Last().Item),
    ];
}

/// <summary>The summary of an alarm.</summary>
/// <param name="Id">Its ID.</param>
/// <param name="Rule">The ID of its rule.</param>
/// <param name="Title">The title of its rule.</param>
/// <param name="Severity">Its severity as a number; higher is worse.</param>
/// <param name="Key">Its key.</param>
/// <param name="First">The time of its first event, in nanoseconds since 1970 UTC.</param>
/// <param name="Last">The time of its last event.</param>
/// <param name="Count">What the rule measured.</param>
public sealed record CaseAlarm(
    string Id, string Rule, string Title, int Severity, OrderedDictionary<string, string> Key, long First, long Last, long Count);

/// <summary>One decision about an incident.</summary>
/// <param name="Time">Agreed time.</param>
/// <param name="By">Who signed it.</param>
/// <param name="Action">What was done.</param>
/// <param name="Text">The note.</param>
/// <param name="Alarm">The first alarm that was triaged.</param>
/// <param name="Alarms">How many alarms were triaged.</param>
/// <param name="Ledger">The index of the decision in the ledger.</param>
/// <param name="Attachments">What was attached or detached.</param>
public sealed record CaseEntry(
    DateTimeOffset Time, string By, Change Action, string? Text = null, string? Alarm = null, int Alarms = 0, long? Ledger = null,
    IReadOnlyList<CaseAttachment>? Attachments = null)
{
    /// <summary>Returns whether it applies the previous entry's action to further alarms. One decision holds only 100.</summary>
    public bool Continues(CaseEntry? previous) => previous is not null && Alarm != previous.Alarm
        && (By, Text, Action.Code) == (previous.By, previous.Text, previous.Action.Code)
        && Action.Args.SequenceEqual(previous.Action.Args) && (Time - previous.Time).Duration() <= TimeSpan.FromMinutes(1);
}

/// <summary>An event, or a search with a fixed time range.</summary>
/// <param name="Event">The ID of the event.</param>
/// <param name="Query">The query of the search.</param>
/// <param name="Since">The start of its range.</param>
/// <param name="Until">The end of its range.</param>
/// <param name="Count">How many events it found when it was attached.</param>
public sealed record CaseAttachment(
    string? Event = null, string? Query = null, DateTimeOffset? Since = null, DateTimeOffset? Until = null, int? Count = null)
{
    /// <summary>Gets when its earliest event arrived, in nanoseconds since 1970 UTC. Absent before feature level 5.</summary>
    public long? First { get; init; }

    /// <summary>Gets when its latest event arrived. While the case is open, the archives keep that period.</summary>
    public long? Last { get; init; }

    /// <summary>Gets whether the range selects by when events happened, and not by arrival. Absent before feature level 5.</summary>
    public bool? ByEventTime { get; init; }

    /// <summary>Gets the result of a search with stages, whose <see cref="Count"/> is the number of its listed events.</summary>
    public CaseResult? Result { get; init; }

    /// <summary>Returns the IDs of the events that it names itself.</summary>
    public IEnumerable<string> ListedEvents() => Event is null ? Result?.Events ?? [] : [Event];

    /// <summary>Returns whether both name the same event or search. Its times of arrival and its result only describe it.</summary>
    public bool Equals(CaseAttachment? other) =>
        other is not null && (Event, Query, Since, Until, Count) == (other.Event, other.Query, other.Since, other.Until, other.Count)
        && ByEventTime == other.ByEventTime;

    /// <inheritdoc />
    public override int GetHashCode() => HashCode.Combine(Event, Query, Since, Until, Count);

    /// <summary>Describes it in one line.</summary>
    public override string ToString() => Event is not null
        ? $"event {Event}"
        : FormattableString.Invariant($"search {Query} from {Since:u} to {Until:u} ({DescribeRows()}events: {Count:N0})");

    private string DescribeRows() =>
        Result is null ? "" : FormattableString.Invariant($"{(Result.More ? "first rows" : "rows")}: {Result.Rows.Count}; ");
}

using System.ComponentModel.DataAnnotations;
using System.Text.Json;

namespace Massif.Contracts;

/// <summary>The operations on the archive.</summary>
public static class SearchApi
{
    /// <summary>The number of searches that a core runs concurrently for one client.</summary>
    public const int SearchesPerClient = 16;

    /// <summary>The number of those that can be for one user.</summary>
    public const int SearchesPerUser = 6;

    /// <summary>The <c>slice</c> that returns the ordinary response.</summary>
    public const string WholeSlice = "all";

    /// <summary>The <c>clock</c> for when an event happened.</summary>
    public const string EventClock = "event";

    /// <summary>The <c>clock</c> for when it arrived.</summary>
    public const string ArrivalClock = "arrival";

    /// <summary>The maximum length of <c>pass</c>.</summary>
    public const int MaxPassLength = 8_192;

    /// <summary>The maximum length of <c>expired</c>, which is enough for about 1,000 ranges.</summary>
    public const int MaxExpiredLength = 24 * 1024;

    /// <summary>The error for a stage that reads what its reader may not.</summary>
    public const string LookupIsRestricted = "a reader who is limited to channels cannot read assets or indicator lists in a stage";

    /// <summary>Gets <c>GET /v1/archive</c>.</summary>
    public static ApiEndpoint<ArchiveRequest, ArchiveResponse> Archive { get; } =
        new("readArchive", "/v1/archive", "Get the searchable range")
        {
            Description = "Returns 404 if the core keeps no archive.",
            Errors = [404],
            AllowsRestrictedReaders = true,
            Tenancy = Tenancy.PerTenant,
        };

    /// <summary>Gets <c>GET /v1/archive/copy</c>.</summary>
    public static ApiEndpoint<CopyRequest, Empty> Copy { get; } =
        new("copyArchive", "/v1/archive/copy", "Copy batches from the archive")
        {
            Description = "Returns the newest batches of a range, about 2 MiB at a time, for back-fill and backups "
                + "(docs/internals/archive-repair.md). Returns 404 if the archive lacks the position `last`, and 503 if it has not "
                + "reached it yet.",
            MediaType = "application/octet-stream",
            Errors = [400, 404, 500],
            Tenancy = Tenancy.PerTenant,
        };

    /// <summary>Gets <c>GET /v1/search</c>.</summary>
    public static ApiEndpoint<SearchParameters, SearchResponse> Search { get; } =
        new("search", "/v1/search", "Search the archive")
        {
            Description = "All cores that have the positions `first` to `last` return byte-identical responses; others return 409. A "
                + "search without `slice` times out after 30 s with 422, and 500 means that stored events cannot be read. Each client "
                + "can run 16 searches at a time, 6 for each user, and further searches wait. A core's certificate cannot search.",
            Errors = [400, 404, 409, 422, 500],
            AllowsRestrictedReaders = true,
            Tenancy = Tenancy.PerTenant,
        };

    /// <summary>Gets <c>POST /v1/search/merge</c>.</summary>
    public static ApiEndpoint<SearchParameters, SearchResponse> Merge { get; } =
        new("mergeSearch", "/v1/search/merge", "Merge the slices of a SQL search")
        {
            Description = "Takes the parameters of a search with `result=rows`, and reads the body instead of events. With `slice=all` it "
                + "returns the rows of the statement, and with positions one `part` for all those in the body.",
            Body = "The rows in the parts of its slices, oldest first, at most 8 MiB.",
            Errors = [400, 404, 409, 422, 500],
            AllowsRestrictedReaders = true,
            Tenancy = Tenancy.PerTenant,
        };
}

/// <summary>A search.</summary>
/// <param name="First">First feed position to search. Must not be less than <c>first</c> in <c>/v1/archive</c>.</param>
/// <param name="Last">Last feed position to search. Must not be greater than <c>last</c> in <c>/v1/archive</c>.</param>
/// <param name="Channels">First positions for individual channels, such as <c>debug:8000,payments:1</c>.</param>
/// <param name="Where">An event filter in the rule language (docs/detect/rules.md).</param>
/// <param name="Since">Only events at or after this RFC 3339 time, on <c>clock</c>.</param>
/// <param name="Until">Only events before this time.</param>
/// <param name="Result">
/// <c>events</c> returns the matching events; <c>count</c> their number; <c>values</c> the values of <c>field</c>, most frequent first;
/// <c>times</c> the number of events per <c>step</c>; and <c>rows</c> the result of <c>sql</c>. <c>table</c>
/// returns the result of <c>stages</c>, and <c>fields</c> the fields that the events have.
/// </param>
/// <param name="Field">ECS name of the field for <c>values</c>, or <c>labels.NAME</c>.</param>
/// <param name="Step">Length of an interval for <c>times</c>, in seconds.</param>
/// <param name="Sql">One SELECT on the table <c>events</c>. Each field is a column, with <c>_</c> in place of dots.</param>
/// <param name="Order">Sort order of the events.</param>
/// <param name="From">The <c>next</c> value of the previous page.</param>
/// <param name="Limit">Maximum number of events, values or rows.</param>
/// <param name="SplitBy">A field by whose <c>limit</c> most frequent values <c>times</c> are split.</param>
/// <param name="SortBy">
/// A field by which <c>events</c> are sorted, descending if <c>order</c> is <c>newest</c>. Events without it come last, and there is no
/// next page.
/// </param>
/// <param name="Accuracy">
/// <c>exact</c>, the default, fails above 1,000,000 distinct values. <c>bounded</c> counts only the likely top values if there are more
/// than 50,000; see <c>uncounted_max</c>. Ignored at feature level 1.
/// </param>
/// <param name="Intel">The version of the indicator lists that <c>listed_in</c> must use. A core with another one returns 409.</param>
/// <param name="Stages">The stages for <c>table</c>, such as <c>stats count() by host.name | head 5</c> (docs/detect/stages.md).</param>
/// <param name="Now">The RFC 3339 time that <c>now()</c> returns in stages, and that <c>now-15m</c> counts from.</param>
/// <param name="Assets">The revision of the assets that <c>lookup</c> must use. A core with another one returns 409.</param>
/// <param name="Sample">The number of the newest events that <c>fields</c> reads. Default: all.</param>
/// <param name="Slice">
/// Lifts the time limit (docs/internals/protocols/slices.md). <c>all</c> returns the ordinary response, and
/// positions such as <c>100-199</c> return their <c>part</c>. While it works, the core sends status 200 and a line feed every second. A
/// later error is a JSON array of its status and its text.
/// </param>
/// <param name="Pass">What a slice counts in a further pass, in base64url.</param>
/// <param name="SearchId">A random number that the slices of one search share, so that they get one audit record.</param>
/// <param name="Clock">
/// The clock of <c>since</c>, <c>until</c>, <c>times</c> and the order of events. <c>event</c> is <c>@timestamp</c>, or the arrival if that
/// lies in the future. It is the default from feature level 5. At lower levels, events are always in the order of <c>arrival</c>.
/// </param>
/// <param name="Zone">
/// The time zone of days, weeks and times without one, in minutes joined by underscores: the offset from UTC, then each change since 1970
/// and the offset after it, as in <c>60_29579100_120</c>.
/// </param>
/// <param name="Tables">
/// The tables that <c>lookup</c> must use, as <c>NAME:REVISION</c>, separated by commas. A core that lacks one returns 409. Default: the
/// current ones.
/// </param>
/// <param name="Purpose">
/// With <c>erasure</c>, each result has its ID, its arrival, its channel, <c>massif.position</c> and, from feature level 5,
/// <c>event</c>. The audit record omits <c>where</c>. Requires the role admin, and <c>result=events</c> without <c>sort_by</c>.
/// </param>
/// <param name="Expired">
/// Positions to leave out, in the format of <c>expired</c> in <c>/v1/archive</c>. A core with further holes returns 409. Default:
/// each core searches what it has.
/// </param>
/// <param name="Within">
/// Narrows a slice to the event times that can still change a page: the first and the last in nanoseconds since 1970, joined by an
/// underscore. Requires feature level 5.
/// </param>
public sealed record SearchParameters(
    [Range(1, int.MaxValue)] long First,
    [Range(1, int.MaxValue)] long Last,
    string? Channels = null,
    [MaxLength(4_096)] string? Where = null,
    string? Since = null,
    string? Until = null,
    [AllowedValues("events", "count", "values", "times", "rows", "table", "fields")] string Result = "events",
    string? Field = null,
    long? Step = null,
    [MaxLength(4_096)] string? Sql = null,
    [AllowedValues("oldest", "newest")] string Order = "oldest",
    string? From = null,
    [Range(1, 10_000)] int Limit = 100,
    [MaxLength(300)] string? SplitBy = null,
    [MaxLength(300)] string? SortBy = null,
    [AllowedValues("exact", "bounded")] string? Accuracy = null,
    long? Intel = null,
    [MaxLength(4_096)] string? Stages = null,
    string? Now = null,
    long? Assets = null,
    [Range(1, 100_000)] int? Sample = null,
    [MaxLength(40)] string? Slice = null,
    [MaxLength(SearchApi.MaxPassLength)] string? Pass = null,
    long? SearchId = null,
    [AllowedValues("arrival", "event")] string? Clock = null,
    [MaxLength(8_192)] string? Zone = null,
    [MaxLength(4_096)] string? Tables = null,
    [AllowedValues(ErasureApi.Purpose)] string? Purpose = null,
    [MaxLength(SearchApi.MaxExpiredLength)] string? Expired = null,
    [MaxLength(41)] string? Within = null);

/// <summary>Asks for hints on where to cut a search.</summary>
/// <param name="Shares">The number of shares in <c>cuts</c>.</param>
/// <param name="Since">The RFC 3339 start of the search's time range.</param>
/// <param name="Until">Its end.</param>
/// <param name="Clock">Its clock.</param>
/// <param name="Include">A member of the response that is otherwise left out.</param>
public sealed record ArchiveRequest(
    [Range(1, 1_024)] int? Shares = null,
    string? Since = null,
    string? Until = null,
    [AllowedValues("arrival", "event")] string? Clock = null,
    [AllowedValues("withheld")] string? Include = null);

/// <summary>Where the events of a time range are stored. Cores can differ in it.</summary>
/// <param name="Events">Number of events in the blocks that overlap the range.</param>
/// <param name="Positions">Descending positions that bound about equal shares of them. Empty if there are none.</param>
/// <param name="AllResults">Whether <c>rows</c>, <c>fields</c> and lookups have slices too.</param>
public sealed record ArchiveCuts(long Events, IReadOnlyList<ulong> Positions, bool? AllResults = null);

/// <summary>The range of feed positions in this core's archive.</summary>
/// <param name="First">First position from which the archive is complete.</param>
/// <param name="Last">Last position. Less than <c>first</c> if the archive is empty.</param>
/// <param name="Events">Number of events.</param>
/// <param name="Bytes">Size on disk.</param>
/// <param name="Channels">The first position for each channel where it differs from <c>first</c>.</param>
/// <param name="SingleCoreUntil">The position up to which only one core vouches for the events. Absent if there is none.</param>
/// <param name="Evicted">The last position that a size limit deleted, by channel. The empty name stands for all other channels.</param>
/// <param name="Cuts">Present if the request has <c>shares</c>.</param>
public sealed record ArchiveResponse(
    ulong First, ulong Last, long Events = 0, long Bytes = 0, IReadOnlyDictionary<string, ulong>? Channels = null,
    ulong? SingleCoreUntil = null, IReadOnlyDictionary<string, ulong>? Evicted = null, ArchiveCuts? Cuts = null)
{
    /// <summary>Gets whether parts of the history have been written off, so that the range may have holes. Absent if not.</summary>
    public bool? HasWriteOffs { get; init; }

    /// <summary>
    /// Gets the positions that have expired after the end of a legal hold, by channel, such as <c>:10-19_40-49,audit:</c>. The
    /// empty name stands for the channels that are not listed. Absent if there are none.
    /// </summary>
    public string? Expired { get; init; }

    /// <summary>Gets the events that a restore hides until they are erased again, in an internal form. Absent if none.</summary>
    public string? Withheld { get; init; }
}

/// <summary>Selects the batches to copy.</summary>
/// <param name="First">The first position.</param>
/// <param name="Last">The last position.</param>
/// <param name="Only">Only the events of this channel.</param>
/// <param name="Except">All events except those of these channels, separated by commas.</param>
public sealed record CopyRequest(
    [Range(1, int.MaxValue)] long First,
    [Range(1, int.MaxValue)] long Last,
    [MaxLength(64)] string? Only = null,
    [MaxLength(16_384)] string? Except = null);

/// <summary>The result of a search. Which fields it has depends on <c>result</c>.</summary>
/// <param name="Events">The events.</param>
/// <param name="Next">The cursor of the next page. Absent on the last one.</param>
/// <param name="Count">Number of events.</param>
/// <param name="Values">The values of <c>field</c> or <c>split_by</c>, most frequent first.</param>
/// <param name="Different">Number of distinct values.</param>
/// <param name="Times">The intervals that have events.</param>
/// <param name="Rows">The rows, each an object with one field per column.</param>
/// <param name="More">Whether there are more rows, or more events than <c>sort_by</c> returned.</param>
/// <param name="UncountedMax">
/// Present if only some values were counted: none of the others occurs more often than this. The listed counts are exact, but
/// <c>different</c> is an estimate.
/// </param>
/// <param name="Columns">The columns that <c>stages</c> select or compute, in order.</param>
/// <param name="HasEvents">True if each row also has the fields of its event.</param>
/// <param name="Span">The interval of a timechart, in seconds.</param>
/// <param name="Notes">What is estimated or was left out.</param>
/// <param name="Fields">The fields that occur, ordered by name.</param>
/// <param name="Part">The mergeable state of a slice, in base64. Empty if it is too large.</param>
public sealed record SearchResponse(
    IReadOnlyList<RawJson<EventRecord>>? Events,
    string? Next,
    long? Count,
    IReadOnlyList<ValueCount>? Values,
    long? Different,
    IReadOnlyList<IntervalCount>? Times,
    IReadOnlyList<JsonElement>? Rows,
    bool? More,
    long? UncountedMax = null,
    IReadOnlyList<SearchColumn>? Columns = null,
    bool? HasEvents = null,
    double? Span = null,
    IReadOnlyList<SearchNote>? Notes = null,
    IReadOnlyList<FieldSummary>? Fields = null,
    string? Part = null);

/// <summary>How often a value occurs.</summary>
/// <param name="Value">The value.</param>
/// <param name="Count">Number of events.</param>
public sealed record ValueCount(string Value, long Count);

/// <summary>The number of events in an interval.</summary>
/// <param name="Time">Start of the interval.</param>
/// <param name="Count">Number of events.</param>
/// <param name="Values">With <c>split_by</c>: those of the response's <c>values</c> that occur in this interval, in that order.</param>
public sealed record IntervalCount(DateTimeOffset Time, long Count, IReadOnlyList<ValueCount>? Values = null);

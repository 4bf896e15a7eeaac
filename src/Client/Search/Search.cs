using System.Collections.Immutable;
using System.Globalization;
using System.Text.Json;
using Massif.Contracts;
using Massif.Events;
using Massif.Query;
using Massif.Query.Results;
using Massif.Query.Stages;
using Massif.Query.Tables;

namespace Massif.Client;

/// <summary>What a search returns.</summary>
public enum SearchKind
{
    /// <summary>The events: <c>{"events": [...], "next": CURSOR}</c>; without <c>next</c> there are no more.</summary>
    Events,

    /// <summary>How many there are: <c>{"count": N}</c>.</summary>
    Count,

    /// <summary>
    /// The values of <see cref="SearchRequest.Field"/>, the most frequent first:
    /// <c>{"values": [{"value": V, "count": N}], "different": N}</c>.
    /// </summary>
    Values,

    /// <summary>How many there are in each part of the time, if any: <c>{"times": [{"time": T, "count": N}]}</c>.</summary>
    Times,

    /// <summary>The rows of <see cref="SearchRequest.Sql"/>: <c>{"rows": [{COLUMN: VALUE}], "more": false}</c>.</summary>
    Rows,

    /// <summary>The rows of <see cref="SearchRequest.Stages"/>, with their columns and notes, and a cursor if there are more.</summary>
    Table,

    /// <summary>The fields that occur, each with up to <see cref="SearchRequest.Limit"/> top values.</summary>
    Fields,
}

/// <summary>The positions of the feed that a search looks at. All pages of one search have the same.</summary>
/// <param name="First">The first position; 0 if no events are there.</param>
/// <param name="Last">The last position.</param>
public sealed record SearchScope(ulong First, ulong Last)
{
    /// <summary>Gets the first position for channels whose events are kept for another time than the others.</summary>
    public ImmutableSortedDictionary<string, ulong> Channels { get; init; } = ImmutableSortedDictionary<string, ulong>.Empty;

    /// <summary>Gets the positions that have expired after the end of a legal hold; null if no core reports any.</summary>
    internal ExpiredRanges? Expired { get; init; }

    /// <summary>Gets the position up to which a core claims that only one core vouches for the events. Equality ignores it.</summary>
    internal ulong SingleCoreUntil { get; init; }

    /// <summary>Gets the positions up to which a core claims that a size limit deleted events. Equality ignores them.</summary>
    internal IReadOnlyDictionary<string, ulong>? Evicted { get; init; }

    /// <summary>Gets whether a core claims that parts of the history are written off. Equality ignores it.</summary>
    internal bool HasWriteOffs { get; init; }

    /// <summary>Gets the version of the indicator lists that the first page used, if any. Equality ignores it.</summary>
    internal long? Intel { get; init; }

    /// <summary>Gets the revision of the assets that the first page used, if any. Equality ignores it.</summary>
    internal long? Assets { get; init; }

    /// <summary>Gets the lookup tables that the first page used, if any. Equality ignores them.</summary>
    internal IReadOnlyList<TableInfo>? Tables { get; init; }

    /// <summary>Gets the time of the first page, if it had stages. Equality ignores it.</summary>
    internal DateTimeOffset? Now { get; init; }

    /// <summary>Gets the values of each subsearch that the first page ran. Equality ignores them.</summary>
    internal ImmutableDictionary<string, IReadOnlyList<string>>? SubsearchValues { get; init; }

    /// <summary>Gets where a core suggests to cut the search. Equality ignores it.</summary>
    internal ArchiveCuts? Cuts { get; init; }

    /// <summary>Gets how to cut searches. Equality ignores it.</summary>
    internal SlicePlan Plan { get; init; } = SlicePlan.Unknown;

    /// <summary>Gets why each core was named on an earlier page, if it was. Equality ignores it.</summary>
    internal IReadOnlyList<SearchReply?> Faulted { get; init; } = [];

    /// <summary>Gets where the search stands in each of several domains; empty for a search in one.</summary>
    internal IReadOnlyList<DomainScope> Domains { get; init; } = [];

    /// <summary>Returns the first position for the events of a channel.</summary>
    public ulong FirstOf(string channel) => Channels.GetValueOrDefault(channel, First);

    /// <inheritdoc />
    public bool Equals(SearchScope? other) =>
        other is not null && (First, Last) == (other.First, other.Last) && Channels.SequenceEqual(other.Channels)
        && Equals(Expired, other.Expired)
        && Domains.Select(one => (one.Name, one.Answer.Scope)).SequenceEqual(other.Domains.Select(one => (one.Name, one.Answer.Scope)));

    /// <inheritdoc />
    public override int GetHashCode() => HashCode.Combine(First, Last, Channels.Count);
}

/// <summary>A search in the events that the replicas keep.</summary>
public sealed record SearchRequest
{
    /// <summary>Gets what it returns.</summary>
    public SearchKind Kind { get; init; }

    /// <summary>Gets the condition in the language of rules; null for all events.</summary>
    public string? Where { get; init; }

    /// <summary>Gets the clock of <see cref="Since"/>, <see cref="Until"/>, <see cref="SearchKind.Times"/> and the order.</summary>
    public SearchClock Clock { get; init; }

    /// <summary>Gets the earliest time of an event; null for no limit.</summary>
    public DateTimeOffset? Since { get; init; }

    /// <summary>Gets the time before which events are; null for no limit.</summary>
    public DateTimeOffset? Until { get; init; }

    /// <summary>Gets the time zone of days, weeks and times in <see cref="Stages"/>; null for UTC.</summary>
    public TimeZoneInfo? Zone { get; init; }

    /// <summary>Gets the field for <see cref="SearchKind.Values"/>. It may be <c>labels.NAME</c>.</summary>
    public string? Field { get; init; }

    /// <summary>Gets the field by which <see cref="SearchKind.Times"/> are split.</summary>
    /// <remarks>
    /// <see cref="SearchResponse.Values"/> lists its <see cref="Limit"/> most frequent values, and <see cref="IntervalCount.Values"/> has
    /// their nonzero counts. <see cref="IntervalCount.Count"/> includes the events with other values and those without the field.
    /// </remarks>
    public string? SplitBy { get; init; }

    /// <summary>Gets the field by which <see cref="SearchKind.Events"/> are sorted.</summary>
    /// <remarks>
    /// The result has the first <see cref="Limit"/> of all matches, descending with <see cref="NewestFirst"/>, and no next page. Events
    /// without the field come last.
    /// </remarks>
    public string? SortBy { get; init; }

    /// <summary>Gets whether to count every distinct value or fail. Otherwise see <see cref="SearchResponse.UncountedMax"/>.</summary>
    public bool IsExact { get; init; }

    /// <summary>Gets the length of the parts for <see cref="SearchKind.Times"/>, in seconds.</summary>
    public long Step { get; init; } = 3600;

    /// <summary>Gets the SELECT for <see cref="SearchKind.Rows"/>. It reads the table <c>events</c>.</summary>
    public string? Sql { get; init; }

    /// <summary>Gets the stages for <see cref="SearchKind.Table"/>.</summary>
    public string? Stages { get; init; }

    /// <summary>Gets how many of the newest events <see cref="SearchKind.Fields"/> reads, up to 100,000; null for all.</summary>
    public int? Sample { get; init; }

    /// <summary>Gets whether the newest events come first.</summary>
    public bool NewestFirst { get; init; }

    /// <summary>Gets how many events, values or rows are returned at most, 1 to 10,000.</summary>
    public int Limit { get; init; } = 100;

    /// <summary>Gets the cursor of the next page, as the answer before has it; null for the first page.</summary>
    public string? From { get; init; }

    /// <summary>Gets the positions to look at, as the answer to the first page has them; null for everything.</summary>
    public SearchScope? Scope { get; init; }

    /// <summary>
    /// Gets whether to return as soon as f + 1 replicas say the same. The others stop to search then, and a liar among them is not named.
    /// </summary>
    public bool IsUrgent { get; init; }

    /// <summary>
    /// Gets whether the events have only their places, and the audit omits the condition. Requires the role admin.
    /// </summary>
    public bool IsForErasure { get; init; }

    /// <summary>Gets the callback for the progress of a search with several slices. The search waits for it.</summary>
    public Action<SearchProgress>? OnProgress { get; init; }

    /// <summary>Gets a condition that limits the subsearches in <see cref="Where"/>; null for none.</summary>
    public string? SubsearchLimit { get; init; }

    /// <summary>Gets the column of each subsearch in the query as it was typed, for errors; null if that is unknown.</summary>
    public IReadOnlyDictionary<string, int>? SubsearchColumns { get; init; }

    /// <summary>Gets the version of the indicator lists, if the condition reads any.</summary>
    internal long? Intel { get; init; }

    /// <summary>Gets the revision of the assets, if the stages read them.</summary>
    internal long? Assets { get; init; }

    /// <summary>Gets the lookup tables that the stages read; null while they are unknown.</summary>
    internal IReadOnlyList<TableInfo>? Tables { get; init; }

    /// <summary>Gets the time for the stages.</summary>
    internal DateTimeOffset? Now { get; init; }

    /// <summary>Gets whether the domain has <c>Feature.ExactStages</c>.</summary>
    internal bool HasExactStages { get; init; }

    /// <summary>Gets whether the cores take a request without a clock for one by arrival, as they do below feature level 5.</summary>
    internal bool OmitsArrival { get; init; }

    /// <summary>Gets the zone that the cores need to know.</summary>
    internal ZoneOffsets StageZone => ZoneOffsets.Of(Kind == SearchKind.Table ? Zone : null);

    /// <summary>Gets the context in which the cores read the stages, without the assets, the lists and the rows of tables.</summary>
    internal StageContext StageContext
    {
        get
        {
            var sent = ParametersFor(new(1, 1));
            var until = Math.Min(Nanoseconds(sent.Until) ?? long.MaxValue, Nanoseconds(sent.Now) ?? long.MaxValue);
            var filter = Where is not null && EventFilter.TryParseSearch(Where, out var parsed, out _) ? parsed : null;
            var span = StageSyntax.SpanFor(Nanoseconds(sent.Since) ?? long.MinValue, until, filter);
            var headers = Tables?.Select(table => LookupTable.Create(table.Name, table.Columns, [])).ToImmutableArray();
            return new(Nanoseconds(sent.Now) ?? 0, span)
            {
                IsExact = HasExactStages,
                IsByEventTime = HasExactStages && Clock == SearchClock.Event, // Both came with one level.
                Range = StageSyntax.RangeFor(Nanoseconds(sent.Since) ?? long.MinValue, until, filter),
                Zone = StageZone,
                Tables = headers,
                Lists = HasExactStages ? [.. (headers ?? []).Select(table => table.AsList())] : [],
            };

            static long? Nanoseconds(string? text) => text is not null && Rfc3339.TryParse(text, out var time) ? time : null;
        }
    }

    /// <summary>Returns the parameters of the request.</summary>
    internal SearchParameters ParametersFor(SearchScope scope)
    {
        scope = Rest(scope);
        var channels = scope.Channels.Select(one => string.Create(CultureInfo.InvariantCulture, $"{one.Key}:{one.Value}"));
        return new((long)scope.First, (long)scope.Last)
        {
            Channels = scope.Channels.IsEmpty ? null : string.Join(',', channels),
            Expired = scope.Expired?.ToString(),
            Where = Where,
            Since = Since is { } since ? TimeOf(since) : null,
            Until = Until is { } until ? TimeOf(until) : null,
            Clock = Clock == SearchClock.Event ? SearchApi.EventClock : OmitsArrival ? null : SearchApi.ArrivalClock,
            Zone = StageZone.IsUtc ? null : StageZone.ToString(),
            Result = Word(Kind),
            Field = Kind == SearchKind.Values ? Field : null,
            Step = Kind == SearchKind.Times ? Step : null,
            Sql = Kind == SearchKind.Rows ? Sql : null,
            Order = NewestFirst ? "newest" : "oldest",
            From = From,
            Intel = Intel,
            Assets = Assets,
            Tables = Tables is [_, ..] ? string.Join(',', Tables.Select(table => $"{table.Name}:{table.Revision}")) : null,
            Now = Now is { } now ? TimeOf(now) : null,
            Stages = Kind == SearchKind.Table ? Stages : null,
            Sample = Kind == SearchKind.Fields ? Sample : null,
            Limit = Limit,
            Purpose = IsForErasure ? ErasureApi.Purpose : null,
            SplitBy = Kind == SearchKind.Times ? SplitBy : null,
            SortBy = Kind == SearchKind.Events ? SortBy : null,
            Accuracy = !IsExact && (Kind == SearchKind.Values || SplitBy is not null) ? "bounded" : null,
        };
    }

    /// <summary>Returns the positions that this page can have.</summary>
    internal SearchScope Rest(SearchScope scope) => FeedPlace.TryParse(From, out var from) ? Rest(scope, from.Position) : scope;

    /// <summary>Returns the positions that are left from a place on, so that no replica reads the others again.</summary>
    private SearchScope Rest(SearchScope scope, ulong position) => NewestFirst
        ? scope with { Last = Math.Min(scope.Last, position) }
        : scope with
        {
            First = Math.Max(scope.First, position),
            Channels = scope.Channels.ToImmutableSortedDictionary(one => one.Key, one => Math.Max(one.Value, position)),
        };

    private static string Word(SearchKind kind) => kind.ToString().ToLowerInvariant();

    private static string TimeOf(DateTimeOffset time) =>
        time.UtcDateTime.ToString("yyyy-MM-ddTHH:mm:ss.fffffffZ", CultureInfo.InvariantCulture);
}

/// <summary>What f + 1 replicas answered identically.</summary>
/// <param name="Json">The answer, as <see cref="SearchKind"/> describes it; null if there is none.</param>
/// <param name="Scope">The positions that were looked at.</param>
/// <param name="Replicas">The state of each replica compared with the answer.</param>
/// <param name="Error">Why there is no answer; null if there is one.</param>
public sealed record SearchAnswer(JsonElement? Json, SearchScope Scope, IReadOnlyList<ReplicaStatus> Replicas, string? Error)
{
    /// <summary>Returns <see cref="Json"/> as a record; null if there is no answer.</summary>
    public SearchResponse? Read() => ApiJson.TryRead<SearchResponse>(Json);

    /// <summary>Gets whether the query itself was rejected, so that repeating it does not help.</summary>
    public bool IsInvalid { get; init; }

    /// <summary>Gets whether f + 1 cores ended the search at their time limit.</summary>
    public bool IsTimedOut { get; init; }

    /// <summary>Gets the domains that a <c>DomainSet</c> has searched, each with its own scope and cores.</summary>
    public IReadOnlyList<DomainAnswer> Domains { get; init; } = [];

    /// <summary>Gets the domains that it could not search. <see cref="Json"/> lacks their events.</summary>
    public IReadOnlyList<MissingDomain> Missing { get; init; } = [];

    /// <summary>Gets one domain's partial state for the result of several, which <see cref="Json"/> then does not have.</summary>
    internal PartialResult? Share { get; init; }

    /// <summary>Gets whether the same question about fewer positions has no better answer.</summary>
    internal bool IsFinal { get; init; }

    /// <summary>Gets the positions that each replica with an archive claimed to have. Empty if the request named positions.</summary>
    internal IReadOnlyList<SearchScope> Ranges { get; init; } = [];

    /// <inheritdoc cref="SearchRequest.Since"/>
    internal DateTimeOffset? Since { get; init; }

    /// <inheritdoc cref="SearchRequest.Clock"/>
    internal SearchClock Clock { get; init; }

    /// <summary>Gets the time before which its events arrived; null if any may match, as late ones do on the event's clock.</summary>
    internal DateTimeOffset? Until { get; init; }

    /// <summary>Gets when the search chose its scope.</summary>
    internal DateTimeOffset? Began { get; init; }

    /// <summary>Gets how many replicas did not say what they have.</summary>
    internal int Silent { get; init; }

    /// <summary>Gets the IDs of the cores that sent no response at all when asked for their range.</summary>
    internal IReadOnlyList<string> Unresponsive { get; init; } = [];

    /// <summary>Returns the answer for one domain's share of a result.</summary>
    internal static SearchAnswer Of(PartialResult share, SearchScope scope, IReadOnlyList<ReplicaStatus> replicas) =>
        new(JsonElement.Parse("{}"), scope, replicas, null) { IsFinal = true, Share = share };

    /// <summary>Returns it with the reasons for its scope, if an earlier search has chosen that.</summary>
    internal SearchAnswer WithRangesOf(SearchAnswer chooser) => Ranges.Count > 0
        ? this
        : this with { Ranges = chooser.Ranges, Silent = chooser.Silent, Unresponsive = chooser.Unresponsive, Began = chooser.Began };
}

using System.ComponentModel.DataAnnotations;

namespace Massif.Contracts;

/// <summary>The operations that read the feed: everything that the cores have agreed on, in total order.</summary>
public static class FeedApi
{
    /// <summary>Gets <c>GET /v1/feed</c>.</summary>
    public static ApiEndpoint<FeedRequest, FeedPage> Page { get; } =
        new("readFeed", "/v1/feed", "Read a page of the feed")
        {
            Description = "A cursor from one core is valid on all others, and across restarts. To continue, pass `next` as `from`. An "
                + "empty page can have `more: true` if the core reached the scan limit for one request without finding a match.",
            Errors = [400],
            AllowsRestrictedReaders = true,
            Tenancy = Tenancy.PerTenant,
        };

    /// <summary>Gets <c>GET /v1/feed/head</c>.</summary>
    public static ApiEndpoint<Empty, FeedHead> Head { get; } =
        new("getFeedHead", "/v1/feed/head", "Get the last position of the feed on this core")
        {
            Description = "Before a core deletes events, it compares its own position with those of the others.",
        };

    /// <summary>Gets <c>GET /v1/stream/feed</c>.</summary>
    public static ApiEndpoint<FollowRequest, Empty> Follow { get; } =
        new("followFeed", "/v1/stream/feed", "Follow the feed")
        {
            Description = "An endless stream of server-sent events. The core sends as fast as the client reads, skips nothing, and "
                + "closes the connection if the client reads nothing for 10 s. The `id` of each message is the cursor that "
                + "follows it; to resume, pass it as `from`. The message type determines the schema of its data: `event` "
                + "(EventRecord), `alarm` (AlarmRecord), `change` (PastDecision) or `gap` (FeedGap). After each second without "
                + "an item, a message with only an `id` reports the core's progress.",
            MediaType = "text/event-stream",
            Errors = [400],
            AllowsRestrictedReaders = true,
            Tenancy = Tenancy.PerTenant,
        };

    /// <summary>Gets <c>GET /v1/events/{edge}/{incarnation}/{seq}/{index}</c>.</summary>
    public static ApiEndpoint<EventRequest, RawJson<EventRecord>> Event { get; } =
        new("getEvent", "/v1/events/{edge}/{incarnation}/{seq}/{index}", "Get one event by ID")
        {
            Errors = [400, 404],
            AllowsRestrictedReaders = true,
            Tenancy = Tenancy.PerTenant,
        };

    /// <summary>Gets <c>GET /v1/batches/{edge}/{incarnation}</c>.</summary>
    public static ApiEndpoint<BatchesRequest, Empty> Batches { get; } =
        new("getBatches", "/v1/batches/{edge}/{incarnation}", "Get whole batches for archiving or auditing")
        {
            Description = "Each batch consists of its sequence number (8 bytes), its compressed and uncompressed lengths (4 bytes "
                + "each), and its data (one LZ4 block, or uncompressed if the two lengths are equal). Numbers are little- "
                + "endian. The response ends at the first batch that this core does not have.",
            MediaType = "application/octet-stream",
            Errors = [400],
            Tenancy = Tenancy.PerTenant,
        };
}

/// <summary>How far a core has applied the total order.</summary>
/// <param name="Position">The position of its last entry; 0 if there is none.</param>
public sealed record FeedHead(ulong Position);

/// <summary>Selects a page of the feed.</summary>
/// <param name="From">
/// The starting point: a cursor, an RFC 3339 time (compared with the agreed time), <c>beginning</c> or <c>now</c>.
/// </param>
/// <param name="What">The kind of items.</param>
/// <param name="Where">An event filter in the rule language (docs/detect/rules.md).</param>
/// <param name="Limit">Maximum number of items. With 0, the response only resolves <c>from</c> to a cursor.</param>
public sealed record FeedRequest(
    string From = "now",
    [AllowedValues("events", "alarms", "changes")] string What = "events",
    [MaxLength(4_096)] string? Where = null,
    [Range(0, 10_000)] int Limit = 100);

/// <summary>Selects the items of a stream.</summary>
/// <param name="From">
/// The starting point: a cursor, an RFC 3339 time (compared with the agreed time), <c>beginning</c> or <c>now</c>.
/// </param>
/// <param name="What">The kind of items.</param>
/// <param name="Where">An event filter in the rule language (docs/detect/rules.md).</param>
public sealed record FollowRequest(
    string From = "now", [AllowedValues("events", "alarms", "changes")] string What = "events", [MaxLength(4_096)] string? Where = null);

/// <summary>The ID of an event.</summary>
/// <param name="Edge">ID of the edge.</param>
/// <param name="Incarnation">Incarnation of the edge's spool.</param>
/// <param name="Seq">Sequence number of the batch.</param>
/// <param name="Index">Index in the batch.</param>
public sealed record EventRequest(string Edge, ulong Incarnation, ulong Seq, int Index);

/// <summary>Selects consecutive batches.</summary>
/// <param name="Edge">ID of the edge.</param>
/// <param name="Incarnation">Incarnation of the edge's spool.</param>
/// <param name="After">Start after this sequence number.</param>
public sealed record BatchesRequest(string Edge, ulong Incarnation, ulong After = 0);

/// <summary>A page of the feed.</summary>
/// <param name="Gap">What this core lacks before the items.</param>
/// <param name="Items">The items.</param>
/// <param name="Next">
/// The cursor after the page, such as <c>1234.17</c>: the position of an entry, and the number of its items that precede it.
/// </param>
/// <param name="More">Whether the core has more entries after the page.</param>
/// <param name="EventsBefore">
/// Number of events before <c>next</c> since the domain was created. Absent if the core no longer knows it, and for a tenant.
/// </param>
public sealed record FeedPage(FeedGap? Gap, IReadOnlyList<FeedItem> Items, string Next, bool More, long? EventsBefore);

/// <summary>An event, alarm or change, depending on <c>what</c>.</summary>
/// <param name="Next">The cursor after this item.</param>
/// <param name="Event">The event.</param>
/// <param name="Alarm">The first revision of the alarm.</param>
/// <param name="Change">The decision.</param>
public sealed record FeedItem(string Next, RawJson<EventRecord>? Event, RawJson<AlarmRecord>? Alarm, RawJson<PastDecision>? Change);

/// <summary>A range that this core lacks because retention deleted it or the core was offline. Others may still have it.</summary>
/// <param name="From">The cursor at its start. Absent if unknown.</param>
/// <param name="To">The cursor at its end.</param>
/// <param name="Events">Number of events in it, even if the request was for alarms. Absent if unknown.</param>
public sealed record FeedGap(string? From, string To, long? Events);

using System.Text.Json;
using Massif.Client.Queries;
using Massif.Query.Stages;

namespace Massif.Client;

/// <summary>How much a source has sent in a time range, and when it last did.</summary>
/// <param name="Row">The row of the result, with the columns that name the source.</param>
public sealed record SourceTotals(JsonElement Row)
{
    /// <summary>The column with the file from which the lines were read, if any.</summary>
    public const string File = "file";

    /// <summary>The column with the edge that received them.</summary>
    public const string Edge = "edge";

    /// <summary>Gets the number of events.</summary>
    public long Events => CountOf("events");

    /// <summary>Gets the number of those that are <see cref="SourceEvents.Unparsed"/>.</summary>
    public long Unparsed => CountOf("unparsed");

    /// <summary>Gets the size of their lines as received.</summary>
    public long Bytes => CountOf("bytes");

    /// <summary>Gets when the last one arrived.</summary>
    public DateTimeOffset LastSeen => Row.GetProperty("last_seen").GetDateTimeOffset();

    /// <summary>Gets when the last one happened.</summary>
    public DateTimeOffset LastEvent =>
        Row.TryGetProperty("last_event", out var time) && time.ValueKind == JsonValueKind.String ? time.GetDateTimeOffset() : LastSeen;

    /// <summary>Gets the error of its clock and its learned or assumed zone, in words; null if there is neither.</summary>
    public string? Clock => ClockOf(CountOf("clock_offset_s"), this["clock_zone"]);

    /// <summary>Gets a column as text; null if it has no value.</summary>
    public string? this[string column] => Row.TryGetProperty(column, out var value) ? TextOf(value) : null;

    /// <summary>Returns the error of a clock and its zone in words; null if there is neither.</summary>
    public static string? ClockOf(long secondsAhead, string? zone)
    {
        if (secondsAhead == 0) return zone;
        var distance = SourceNotices.QuietFor(TimeSpan.FromSeconds(Math.Min(Math.Abs((double)secondsAhead), 1e11)));
        return $"{distance} {(secondsAhead < 0 ? "behind" : "ahead")}{(zone is null ? "" : ", ")}{zone}";
    }

    /// <summary>Returns the request for a row per source.</summary>
    /// <param name="events">The request that selects the events.</param>
    /// <param name="keys">What tells sources apart: fields, <see cref="File"/> or <see cref="Edge"/>.</param>
    /// <param name="then">Further stages, such as the order.</param>
    public static SearchRequest Request(SearchRequest events, IReadOnlyList<string> keys, string then)
    {
        var stages = new List<string>();
        if (keys.Contains(Edge)) stages.Add($"rex field=event.id \"^(?<{Edge}>[^/]+)\"");
        if (keys.Contains(File)) stages.Add($"eval {File} = if({SourceEvents.FromFile}, labels.file, null())");
        stages.Add("eval clock_offset = coalesce(tonumber(labels.clock_offset_s), 0)");
        stages.Add($"""
            stats values(event.dataset) as datasets, count() as events, count(event.dataset == "generic") as generic_events,
              max(event.created) as last_seen, count({SourceEvents.Unparsed}) as unparsed,
              sum(octet_length(event.original)) as bytes, max(@timestamp) as last_event,
              latest(clock_offset) as clock_offset_s, latest(labels.clock_zone) as clock_zone
              by {string.Join(", ", keys.Select(StageSyntax.KeepingNull))}
            """);
        var query = UserQuery.Parse($"* | {string.Join(" | ", stages)} | {then}", new(Statistics: null));
        var plan = query.Plan ?? throw new ArgumentException(query.Error, nameof(then));
        return events with { Kind = SearchKind.Table, Stages = plan.Text };
    }

    private static string? TextOf(JsonElement value) => value.ValueKind switch
    {
        JsonValueKind.Null => null,
        JsonValueKind.Array => string.Join(", ", value.EnumerateArray().Select(TextOf)),
        JsonValueKind.String => value.GetString(),
        _ => value.GetRawText(),
    };

    private long CountOf(string column) =>
        Row.TryGetProperty(column, out var value) && value.ValueKind == JsonValueKind.Number && value.TryGetInt64(out var number)
            ? number
            : 0;
}

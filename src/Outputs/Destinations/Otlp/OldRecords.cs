using System.Globalization;
using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Massif.Events;
using Massif.Outputs.Destinations.Http;

namespace Massif.Outputs.Destinations.Otlp;

/// <summary>Gets late records past Loki, which rejects those that are an hour behind the newest one, or a week old.</summary>
internal static partial class OldRecords
{
    /// <summary>The attribute with the time that a record has lost.</summary>
    public const string Attribute = "massif.time.event";

    private const long Second = 1_000_000_000, ReorderedFrom = 600 * Second;

    /// <summary>Returns the time before which a response rejects records; null if it names none.</summary>
    public static long? LimitIn(HttpAnswer answer) => answer.BlamesContents
        ? Limit().Matches(Encoding.UTF8.GetString(answer.Body.Span)).Max(match =>
            DateTimeOffset.TryParse(match.Groups[1].Value, CultureInfo.InvariantCulture, out var time)
                ? NanosecondsOf(time) + Second // Loki has rounded it down.
                : default(long?))
        : null;

    /// <summary>Returns a LogRecord with a time that a limit allows, and its own in an attribute; null if it needs no other.</summary>
    /// <remarks>Loki ignores a record with the time and body of another, so the record's number is added in nanoseconds.</remarks>
    public static string? Redate(ReadOnlySpan<byte> logRecord, int number, long limit, DateTimeOffset now)
    {
        var record = JsonNode.Parse(logRecord)!.AsObject();
        if ((TimeOf("timeUnixNano") ?? TimeOf("observedTimeUnixNano")) is not { } time || time >= limit) return null;
        var sent = TimeOf("observedTimeUnixNano") is { } arrival && arrival >= limit ? arrival : NanosecondsOf(now);
        record["timeUnixNano"] = (sent + number).ToString(CultureInfo.InvariantCulture);
        if (record["attributes"] is not JsonArray attributes) record["attributes"] = attributes = [];
        JsonNode value = new JsonObject { ["stringValue"] = Rfc3339.ToString(time) };
        attributes.Add((JsonNode)new JsonObject { ["key"] = Attribute, ["value"] = value });
        return record.ToJsonString();

        long? TimeOf(string name) => long.TryParse(record[name]?.ToString(), CultureInfo.InvariantCulture, out var own) ? own : null;
    }

    /// <summary>Returns the record to send first. Loki's limit follows the newest one, and must not move past a stored record.</summary>
    public static int FirstOf(IReadOnlyList<OutputRecord> records, int from, int to)
    {
        var newest = from;
        for (var index = from; index < to; index++)
            if (records[index].Time > records[newest].Time) newest = index;
        for (var index = from; index < newest; index++)
            if (records[index].Time < records[newest].Time - ReorderedFrom) return newest;
        return from;
    }

    private static long NanosecondsOf(DateTimeOffset time) =>
        unchecked((time - DateTimeOffset.UnixEpoch).Ticks * TimeSpan.NanosecondsPerTick);

    [GeneratedRegex(@"oldest acceptable timestamp is: (\d{4}-\d\d-\d\dT[\d:.]{8,18}(?:Z|[+-]\d\d:\d\d))")]
    private static partial Regex Limit();
}

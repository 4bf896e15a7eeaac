using System.Text.Json;
using System.Text.Json.Serialization;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Collectors.Http;

/// <summary>The positions of all feeds of a collector. They share one file, and one limit of remembered IDs.</summary>
internal sealed class PollerPosition
{
    private const int Version = 1;

    // Without new records, an older position only costs a longer first request after a restart.
    private static readonly TimeSpan IdleSaveInterval = TimeSpan.FromMinutes(5);

    // A position that was lost can be older than the usual history. Microsoft 365 keeps a week, and longer outages are rare.
    private static readonly TimeSpan HistoryAfterLoss = TimeSpan.FromDays(7);

    private static readonly JsonSerializerOptions Json = new(JsonSerializerOptions.Strict)
    {
        PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower,
        UnmappedMemberHandling = JsonUnmappedMemberHandling.Skip,
    };

    private readonly Dictionary<string, FeedPosition> _feeds;
    private readonly SeenIds[] _seen;
    private readonly TimeProvider _time;
    private long _savedAt;
    private bool _hasChanged;

    /// <summary>Reads the saved position. If it is lost, that is reported, and reading begins far back.</summary>
    public PollerPosition(PollerOptions options, ICollectorSink sink, TimeProvider time)
    {
        var bytes = sink.ReadPosition();
        var saved = bytes is null ? null : Parse(bytes);
        History = options.History;
        if (saved is null && (bytes is not null || sink.HasLostPosition))
        {
            History = History > HistoryAfterLoss ? History : HistoryAfterLoss;
            sink.ReportGap($"its position is {(bytes is null ? "missing" : "corrupt")}, so it reads the last {History.Days} days again: "
                + "records may be repeated, and older ones that it had not read are lost");
        }

        _feeds = options.Feeds.ToDictionary(feed => feed.Name, feed => saved?.Feeds.GetValueOrDefault(feed.Name) ?? new());
        _seen = [.. _feeds.Values.SelectMany(feed => (SeenIds[])[feed.Items, feed.ContentRecords])];
        (_time, _savedAt) = (time, time.GetTimestamp());
    }

    /// <summary>Gets how far back a feed without a position begins.</summary>
    public TimeSpan History { get; }

    /// <summary>Gets the most IDs that all feeds remember together.</summary>
    public int IdsMax { get; init; } = PollerOptions.RememberedIdsMax;

    public FeedPosition this[FeedOptions feed] => _feeds[feed.Name];

    /// <summary>Notes a change that a restart must not undo.</summary>
    public void MarkChanged() => _hasChanged = true;

    /// <summary>Remembers a record that was passed on. At the limit, the feed with the most IDs forgets its oldest.</summary>
    public void Remember(SeenIds seen, RecordId id, long time)
    {
        _hasChanged |= !seen.Contains(id);
        seen.Add(id, time);
        if (_seen.Sum(one => one.Count) > IdsMax) _seen.MaxBy(one => one.Count)!.MakeRoom();
    }

    /// <summary>Saves the positions once the records before them are durable, unless only time has passed.</summary>
    public async Task SaveAsync(ICollectorSink sink, CancellationToken cancel)
    {
        if (!_hasChanged && _time.GetElapsedTime(_savedAt) < IdleSaveInterval) return;
        await sink.CommitAsync(JsonSerializer.SerializeToUtf8Bytes(new Saved(Version, _feeds), Json), cancel);
        (_hasChanged, _savedAt) = (false, _time.GetTimestamp());
    }

    private static Saved? Parse(byte[] bytes)
    {
        try
        {
            return JsonSerializer.Deserialize<Saved>(bytes, Json) is { Version: Version } saved ? saved : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private sealed record Saved(int Version, Dictionary<string, FeedPosition> Feeds);
}

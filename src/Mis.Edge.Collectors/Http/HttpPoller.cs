using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Collectors.Http;

/// <summary>
/// The collector of all HTTP services. In a round each feed has a turn, so that one that fails does not hold up the others.
/// </summary>
internal sealed class HttpPoller(PollerOptions options, TimeProvider time) : ICollector
{
    private readonly ServiceClient _client = new(options, time);
    private readonly Dictionary<FeedReader, long> _caughtUpAt = []; // These rest while other feeds work off a backlog.
    private FeedReader[]? _feeds;
    private int _first;

    /// <inheritdoc cref="PollerPosition.IdsMax" />
    public int IdsMax { get; init; } = PollerOptions.RememberedIdsMax;

    public async Task<bool> CollectAsync(ICollectorSink sink, CancellationToken cancel)
    {
        var feeds = _feeds ??= OpenFeeds(sink);
        CollectorException? firstFailure = null;
        var isCaughtUp = true;
        for (var turn = 0; turn < feeds.Length; turn++)
        {
            var number = (_first + turn) % feeds.Length;
            try
            {
                isCaughtUp &= await ReadAsync(feeds[number], sink, cancel);
            }
            catch (CollectorException failure) when (ConcernsAllFeeds(failure))
            {
                _first = number + 1; // Otherwise one busy feed could use every quota.
                _caughtUpAt.Clear();
                throw;
            }
            catch (CollectorException failure) when (!sink.IsTrial)
            {
                firstFailure ??= failure;
            }
        }

        if (isCaughtUp || firstFailure is not null) _caughtUpAt.Clear();
        return firstFailure is null ? isCaughtUp : throw firstFailure;
    }

    public void Dispose() => _client.Dispose();

    private static bool ConcernsAllFeeds(CollectorException failure) =>
        failure.Reason is CollectorFailure.Throttled or CollectorFailure.Disk || failure.RetryAfter is not null;

    private FeedReader[] OpenFeeds(ICollectorSink sink)
    {
        var positions = new PollerPosition(options, sink, time) { IdsMax = IdsMax };
        return [.. options.Feeds.Select(feed => new FeedReader(options, feed, _client, positions))];
    }

    private async Task<bool> ReadAsync(FeedReader feed, ICollectorSink sink, CancellationToken cancel)
    {
        if (_caughtUpAt.TryGetValue(feed, out var last) && time.GetElapsedTime(last) < options.Every) return true;
        if (!await feed.ReadAsync(sink, cancel)) return false;
        _caughtUpAt[feed] = time.GetTimestamp();
        return true;
    }
}

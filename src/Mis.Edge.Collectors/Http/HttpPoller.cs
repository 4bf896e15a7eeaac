using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Collectors.Http;

/// <summary>
/// The collector of all HTTP services. In a round each feed has a turn, so that one that fails does not hold up the others.
/// New records come first. Once all feeds have caught up, they look back for late records during the pause before the next poll.
/// </summary>
internal sealed class HttpPoller(PollerOptions options, TimeProvider time) : ICollector
{
    private static readonly TimeSpan ThrottledPauseDefault = TimeSpan.FromSeconds(10);

    private readonly ServiceClient _client = new(options, time);
    private readonly Dictionary<FeedReader, long> _caughtUpAt = []; // These rest while other feeds work off a backlog.
    private FeedReader[]? _feeds;
    private int _first;
    private int _firstToLookBack;

    /// <inheritdoc cref="PollerPosition.IdsMax" />
    public int IdsMax { get; init; } = PollerOptions.RememberedIdsMax;

    public TimeSpan PauseUsed { get; private set; }

    public bool IsOnTime { get; private set; }

    private LookBackBudget Budget => field ??= new(options.Every, _client, time);

    public async Task<bool> CollectAsync(ICollectorSink sink, CancellationToken cancel)
    {
        IsOnTime = false;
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
                if (failure.Reason == CollectorFailure.Throttled) Budget.NoteThrottled(failure.RetryAfter);
                throw;
            }
            catch (CollectorException failure) when (!sink.IsTrial)
            {
                firstFailure ??= failure;
            }
        }

        if (isCaughtUp || firstFailure is not null) _caughtUpAt.Clear();
        var lateFailure = isCaughtUp && !sink.IsTrial ? await LookBackAsync(feeds, sink, cancel) : null;
        IsOnTime = isCaughtUp && firstFailure is null;
        return (firstFailure ?? lateFailure) is { } first ? throw first : isCaughtUp;
    }

    public void Dispose() => _client.Dispose();

    private static bool ConcernsAllFeeds(CollectorException failure) =>
        failure.Reason is CollectorFailure.Throttled or CollectorFailure.Disk || failure.RetryAfter is not null;

    private FeedReader[] OpenFeeds(ICollectorSink sink)
    {
        var positions = new PollerPosition(options, sink, time) { IdsMax = IdsMax };
        return [.. options.Feeds.Select(feed => new FeedReader(options, feed, _client, positions))];
    }

    /// <summary>Returns the first failure. Throttling is none, because new records are on time.</summary>
    private async Task<CollectorException?> LookBackAsync(FeedReader[] feeds, ICollectorSink sink, CancellationToken cancel)
    {
        CollectorException? firstFailure = null;
        Budget.Begin();
        for (var (turn, isDone) = (0, true); turn < feeds.Length && isDone; turn++)
        {
            var feed = feeds[_firstToLookBack];
            _firstToLookBack = (_firstToLookBack + 1) % feeds.Length; // Behind a feed that uses up the budget, the others come first.
            try
            {
                isDone = await LookBackAsync(feed, sink, cancel);
            }
            catch (CollectorException failure) when (!ConcernsAllFeeds(failure))
            {
                firstFailure ??= failure;
            }
        }

        PauseUsed = Budget.Spent;
        return firstFailure;
    }

    private async Task<bool> LookBackAsync(FeedReader feed, ICollectorSink sink, CancellationToken cancel)
    {
        while (true)
        {
            try
            {
                return await feed.LookBackAsync(Budget, sink, cancel);
            }
            catch (CollectorException failure) when (failure.Reason == CollectorFailure.Throttled)
            {
                Budget.NoteThrottled(failure.RetryAfter);
                var wait = failure.RetryAfter ?? ThrottledPauseDefault;
                if (wait >= Budget.TimeLeft)
                {
                    _client.Postpone(wait);
                    return false;
                }

                await Task.Delay(wait, time, cancel);
            }
        }
    }

    private async Task<bool> ReadAsync(FeedReader feed, ICollectorSink sink, CancellationToken cancel)
    {
        if (_caughtUpAt.TryGetValue(feed, out var last) && time.GetElapsedTime(last) < options.Every) return true;
        if (!await feed.ReadAsync(sink, cancel)) return false;
        _caughtUpAt[feed] = time.GetTimestamp();
        return true;
    }
}

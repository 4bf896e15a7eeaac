using System.Net;
using System.Text;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Collectors.Http;

/// <summary>Reads the pages of one feed, and passes on the records that it has not seen.</summary>
internal sealed class FeedReader
{
    private const int PagesPerRound = 50; // Then the other feeds have their turn.
    private const int CaughtUpSeconds = 60;
    private const int RefusedPauseSeconds = 15 * 60;
    private const int ThrottledPollsMax = 3; // In a row, before a feed with a quota of its own counts as failing.

    private readonly FeedOptions _feed;
    private readonly ServiceClient _client;
    private readonly PollerPosition _positions;
    private readonly FeedPosition _position;
    private readonly FeedPlanner _planner;
    private readonly FeedRecords _records;
    private readonly ContentReader? _content; // Null if the items are the records.
    private readonly PageLoopGuard _guard = new();
    private readonly HashSet<GapKind> _reported = []; // A cause that lasts is reported once.
    private readonly double _lagSecondsMax;
    private long? _lastLag; // Of the previous pass, if that has not caught up.
    private long _shortenedAt; // When the look-back was last too short.
    private long? _refusedAt; // When the service last refused an optional feed.
    private int _throttledPolls;

    public FeedReader(PollerOptions options, FeedOptions feed, ServiceClient client, PollerPosition positions)
    {
        (_feed, _client, _positions, _position) = (feed, client, positions, positions[feed]);
        _planner = new(feed, _position, positions.History, options.Every);
        _lagSecondsMax = options.BehindAfter.TotalSeconds / 3;
        _records = new(options, feed);
        _content = feed.Content is null ? null : new(feed, client, positions, _records);
        var request = RecordId.Of(Encoding.UTF8.GetBytes(feed.Request), []).Digest;
        if (_position.Request != request) (_position.Request, _position.Pass) = (request, null);
    }

    private enum GapKind
    {
        Retention,
        Cursor,
        LookBack,
    }

    /// <summary>Gets whether the last <see cref="ReadAsync"/> reached the newest record, even if some content is missing.</summary>
    public bool IsCaughtUp { get; private set; }

    /// <summary>Reads some pages of new records, and returns whether there are no more.</summary>
    /// <exception cref="CollectorException">A page or some content could not be read.</exception>
    public async Task<bool> ReadAsync(ICollectorSink sink, CancellationToken cancel)
    {
        IsCaughtUp = false;
        if (_position.Start is null && _client.Clock.Now - _refusedAt is >= 0 and < RefusedPauseSeconds) return true;
        try
        {
            if (_content is not null) await _content.RetryAsync(sink, cancel);
            var pages = 0;
            await ReadPagesAsync(async () => !(IsCaughtUp = await ReadPageAsync(sink, cancel)) && ++pages < PagesPerRound, sink, cancel);
        }
        catch (CollectorException failure) when (_feed.Needs is { } needs && IsRefused(failure))
        {
            // A feed that has worked before is no longer optional, because its records would be missed.
            if (!_feed.IsOptional || _position.Start is not null)
                throw new CollectorException(failure.Reason, $"{_feed.Name} needs {needs}: {failure.Message}") { Status = failure.Status };
            if (_refusedAt is null) sink.Warn($"{_feed.Name} is not collected until it has {needs}: {failure.Message}");
            _refusedAt = _client.Clock.Now;
            return true;
        }
        catch (CollectorException failure) when (failure is { Reason: CollectorFailure.Throttled, RetryAfter: null } && _feed.HasOwnQuota)
        {
            if (++_throttledPolls > ThrottledPollsMax) throw;
            return true;
        }

        _throttledPolls = 0;
        if (IsCaughtUp) _reported.ExceptWith([GapKind.Retention, GapKind.Cursor]);
        return _content?.Failure is { } missing ? throw missing : IsCaughtUp;
    }

    /// <summary>Reads pages of the look-backs that are due, and returns whether all are done.</summary>
    /// <exception cref="CollectorException">A page could not be read.</exception>
    public async Task<bool> LookBackAsync(LookBackBudget budget, ICollectorSink sink, CancellationToken cancel)
    {
        var isDone = true;
        if (IsCaughtUp && _position.Start is not null) await ReadPagesAsync(TryReadAsync, sink, cancel);
        return isDone;

        async Task<bool> TryReadAsync()
        {
            if (_planner.NextLookBack(_client.Clock.Now) is not { } lookBack) return false;
            isDone = budget.TryTake();
            if (isDone) await ReadPageAsync(lookBack, sink, cancel);
            return isDone;
        }
    }

    private static bool IsRefused(CollectorException failure) =>
        failure is { Status: >= 400 and < 500, Reason: not CollectorFailure.Throttled };

    /// <summary>Returns whether the service objects to the request itself, such as to its times or its cursor.</summary>
    private static bool IsRejected(CollectorException failure) => (HttpStatusCode?)failure.Status
        is HttpStatusCode.BadRequest or HttpStatusCode.NotFound or HttpStatusCode.Gone or HttpStatusCode.UnprocessableEntity;

    /// <summary>Calls a function that reads a page for as long as it returns true, and saves the position.</summary>
    private async Task ReadPagesAsync(Func<Task<bool>> readPage, ICollectorSink sink, CancellationToken cancel)
    {
        try
        {
            while (await readPage())
                if (!_records.AwaitOlder) await SaveAsync(sink, cancel);
            await SaveAsync(sink, cancel);
        }
        catch (CollectorException failure) when (failure.Reason != CollectorFailure.Disk)
        {
            await SaveAsync(sink, cancel); // The records of a page can be good although its link is not.
            throw;
        }
    }

    private async Task SaveAsync(ICollectorSink sink, CancellationToken cancel)
    {
        await _records.ReleaseAsync(sink, cancel);
        await _positions.SaveAsync(sink, cancel);
    }

    private async Task<bool> ReadPageAsync(ICollectorSink sink, CancellationToken cancel)
    {
        var (pass, response) = _position.Pass is { } open
            ? (open, await ContinueAsync(open, sink, cancel))
            : await RequestFirstAsync(sink, cancel);
        if (response is null) return true;
        var items = ItemsOf(response);
        if (_position.Pass is null) pass = Begin(pass, sink);
        else if (_feed.HasCursor) Report(GapKind.Retention, _planner.DescribeExpired(_client.Clock.Now), sink);
        var (fingerprint, newest) = await TakeItemsAsync(items, pass, sink, cancel);
        var next = NextLinkOf(response);
        var isAtEnd = next is null || (_feed.HasCursor && fingerprint is null);
        _position.Pass = pass with { Link = next ?? pass.Link };
        if (_feed.HasCursor) _planner.Follow(newest, isAtEnd, _client.Clock.Now);
        else if (isAtEnd) _planner.Complete(pass, _client.Clock.Now);
        if (isAtEnd) _guard.Reset();
        else CheckForLoop(next!, fingerprint);
        return isAtEnd && (_feed.HasCursor || HasCaughtUp(_client.Clock.Now - pass.Until));
    }

    /// <summary>With a slow service or a tight quota, every pass takes long. So a small lag that no longer shrinks will do.</summary>
    private bool HasCaughtUp(long lag)
    {
        var hasCaughtUp = lag < CaughtUpSeconds || (lag < _lagSecondsMax && lag >= _lastLag);
        _lastLag = hasCaughtUp ? null : lag;
        return hasCaughtUp;
    }

    private async Task ReadPageAsync(LookBack lookBack, ICollectorSink sink, CancellationToken cancel)
    {
        var pass = lookBack.Pass!;
        try
        {
            var response = await _client.SendAsync(HttpMethod.Get, pass.Link, cancel);
            var items = ItemsOf(response).Where(item => !MayBeForgotten(item, pass, sink));
            var (fingerprint, _) = await TakeItemsAsync(items, pass, sink, cancel);
            var next = NextLinkOf(response);
            lookBack.Pass = next is null ? null : pass with { Link = next };
            if (next is null)
            {
                _planner.MarkChecked(pass, _client.Clock.Now);
            }
            else if (lookBack.Guard.Take(next, fingerprint) is { } problem)
            {
                lookBack.Pass = null;
                throw new CollectorException(CollectorFailure.Response, $"{_feed.Name}: {problem}");
            }
        }
        catch (CollectorException failure) when (IsRejected(failure))
        {
            lookBack.Pass = null;
            if (!_planner.TryAdoptStart(pass, failure, _client.Clock.Now)) throw;
        }
    }

    /// <summary>New records can displace IDs while a look-back is under way, which must not pass those records on again.</summary>
    private bool MayBeForgotten(ReadOnlyMemory<byte> item, FeedPass pass, ICollectorSink sink)
    {
        var complete = _position.Items.CompleteSince;
        if (pass.Since >= complete || JsonSlices.TimeOf(item, _feed.Time) >= complete) return false;
        Report(GapKind.LookBack, _planner.DescribeShortened(), sink);
        return true;
    }

    private IEnumerable<ReadOnlyMemory<byte>> ItemsOf(ServiceResponse response) =>
        FeedPage.ItemsOf(response, _feed.Records, _feed.MayOmitRecords, _client.Secrets);

    /// <summary>Requests the first page of the next pass. A trial gets no response from a feed that has no subscription yet.</summary>
    private async Task<(FeedPass Pass, ServiceResponse? Response)> RequestFirstAsync(ICollectorSink sink, CancellationToken cancel)
    {
        var (mayCorrect, maySubscribe, mayShorten) = (true, true, true);
        while (true)
        {
            var (pass, corrections) = (_planner.Plan(_client.Clock.Now), _client.Clock.Corrections);
            try
            {
                var response = await _client.SendAsync(HttpMethod.Get, pass.Link, cancel);
                if (!mayCorrect || _client.Clock.Corrections == corrections) return (pass, response);
                mayCorrect = false;
            }
            catch (CollectorException failure) when (mayCorrect && _client.Clock.Corrections != corrections && IsRejected(failure))
            {
                mayCorrect = false;
            }
            catch (CollectorException failure) when (maySubscribe && _content?.NeedsSubscription(failure) == true)
            {
                if (sink.IsTrial) return (pass, null);
                await _content.SubscribeAsync(sink, cancel);
                maySubscribe = false;
            }
            catch (CollectorException failure) when (mayShorten && IsRejected(failure))
            {
                if (!_planner.TryAdoptStart(pass, failure, _client.Clock.Now)) throw;
                mayShorten = false;
            }
        }
    }

    private FeedPass Begin(FeedPass pass, ICollectorSink sink)
    {
        if (!_feed.HasCursor && !_client.Clock.IsKnown)
            throw new CollectorException(
                CollectorFailure.Response, "the service sends no Date header, so it is unknown how far it was read");
        var now = _client.Clock.Now;
        if (_position.Start is null || _feed.HasCursor) _positions.MarkChanged();
        Report(GapKind.Retention, _planner.DescribeExpired(now), sink);
        var shortened = _planner.DescribeShortened();
        Report(GapKind.LookBack, shortened, sink);
        if (shortened is not null) _shortenedAt = now;
        if (shortened is null && now - _shortenedAt > _feed.LookBack.TotalSeconds) _reported.Remove(GapKind.LookBack);
        _planner.Begin(pass, now);
        return _position.Pass!;
    }

    /// <summary>Requests a later page. If the service rejects its link, the next round begins again by time.</summary>
    private async Task<ServiceResponse?> ContinueAsync(FeedPass pass, ICollectorSink sink, CancellationToken cancel)
    {
        try
        {
            return await _client.SendAsync(HttpMethod.Get, pass.Link, cancel);
        }
        catch (CollectorException failure) when (IsRejected(failure))
        {
            _position.Pass = null;
            _guard.Reset();
            if (!_feed.HasCursor) throw;
            var since = FeedPlanner.Text(_planner.Plan(_client.Clock.Now).Since);
            Report(GapKind.Cursor, $"the cursor has expired, so reading resumes at {since}; older unread records would be lost", sink);
            throw;
        }
    }

    /// <summary>Returns a hash of the IDs of the items, and the time of the newest; both are null for an empty page.</summary>
    private async Task<(ulong? Fingerprint, long? Newest)> TakeItemsAsync(
        IEnumerable<ReadOnlyMemory<byte>> items, FeedPass pass, ICollectorSink sink, CancellationToken cancel)
    {
        (ulong? fingerprint, long? newest) = (null, null);
        foreach (var item in items)
        {
            var (id, time) = (RecordId.Of(item, _feed.Ids), JsonSlices.TimeOf(item, _feed.Time));

            // An ID is kept as long as a request can return it, even if the record's own time says otherwise.
            var keptFrom = _feed.HasCursor ? _client.Clock.Now : time >= pass.Since && time <= pass.Until ? time.Value : pass.Until;
            var found = new FoundRecord(item, id);
            if (!_position.Items.Contains(id))
                await (_content is null ? _records.AddAsync(found, sink, cancel) : _content.ReadAsync(found, keptFrom, sink, cancel));
            _positions.Remember(_position.Items, id, keptFrom);
            fingerprint = unchecked((fingerprint ?? 0) + id.Key);
            newest = Math.Max(newest ?? 0, time ?? 0);
        }

        return (fingerprint, newest);
    }

    private string? NextLinkOf(ServiceResponse response) => FeedPage.NextLink(response, _feed.Next) is { } link
        ? _client.Resolve(response.Url, link, "the next-page link").AbsoluteUri
        : null;

    private void CheckForLoop(string next, ulong? fingerprint)
    {
        if (_guard.Take(next, fingerprint) is not { } problem) return;
        _guard.Reset();
        if (!_feed.HasCursor) _position.Pass = null;
        throw new CollectorException(CollectorFailure.Response, $"{_feed.Name}: {problem}");
    }

    private void Report(GapKind kind, string? text, ICollectorSink sink)
    {
        if (text is not null && _reported.Add(kind)) sink.ReportGap($"{_feed.Name}: {text}");
    }
}

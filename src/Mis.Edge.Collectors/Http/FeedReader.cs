using System.Net;
using System.Text;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Collectors.Http;

/// <summary>Reads the pages of one feed, and passes on the records that it has not seen.</summary>
internal sealed class FeedReader
{
    private const int PagesPerRound = 50; // Then the other feeds have their turn.
    private const int CaughtUpSeconds = 60;

    private readonly FeedOptions _feed;
    private readonly ServiceClient _client;
    private readonly PollerPosition _positions;
    private readonly FeedPosition _position;
    private readonly FeedPlanner _planner;
    private readonly FeedRecords _records;
    private readonly ContentReader? _content; // Null if the items are the records.
    private readonly PageLoopGuard _guard = new();
    private readonly HashSet<GapKind> _reported = []; // A cause that lasts is reported once.

    public FeedReader(PollerOptions options, FeedOptions feed, ServiceClient client, PollerPosition positions)
    {
        (_feed, _client, _positions, _position) = (feed, client, positions, positions[feed]);
        _planner = new(feed, _position, positions.History);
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

    /// <summary>Reads some pages, and returns whether the feed has reached the newest record.</summary>
    /// <exception cref="CollectorException">A page or some content could not be read.</exception>
    public async Task<bool> ReadAsync(ICollectorSink sink, CancellationToken cancel)
    {
        var isCaughtUp = false;
        try
        {
            if (_content is not null) await _content.RetryAsync(sink, cancel);
            for (var page = 0; page < PagesPerRound && !isCaughtUp; page++)
            {
                isCaughtUp = await ReadPageAsync(sink, cancel);
                if (!_records.AwaitOlder) await SaveAsync(sink, cancel);
            }

            await SaveAsync(sink, cancel);
        }
        catch (CollectorException failure) when (failure.Reason != CollectorFailure.Disk)
        {
            await SaveAsync(sink, cancel); // The records of a page can be good although its link is not.
            throw;
        }

        if (isCaughtUp) _reported.ExceptWith([GapKind.Retention, GapKind.Cursor]);
        return _content?.Failure is { } missing ? throw missing : isCaughtUp;
    }

    /// <summary>Returns whether the service objects to the request itself, such as to its times or its cursor.</summary>
    private static bool IsRejected(CollectorException failure) => (HttpStatusCode?)failure.Status
        is HttpStatusCode.BadRequest or HttpStatusCode.NotFound or HttpStatusCode.Gone or HttpStatusCode.UnprocessableEntity;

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
        var items = FeedPage.ItemsOf(response, _feed.Records, _feed.MayOmitRecords, _client.Secrets);
        if (_position.Pass is null) pass = Begin(pass, sink);
        else if (_feed.HasCursor) Report(GapKind.Retention, _planner.DescribeExpired(_client.Clock.Now), sink);
        var (fingerprint, newest) = await TakeItemsAsync(items, pass, sink, cancel);
        var next = NextLinkOf(response);
        var isAtEnd = next is null || (_feed.HasCursor && fingerprint is null);
        _position.Pass = pass with { Link = next ?? pass.Link };
        if (_feed.HasCursor) _planner.Follow(newest, isAtEnd, _client.Clock.Now);
        else if (isAtEnd) _planner.Complete(pass);
        if (isAtEnd) _guard.Reset();
        else CheckForLoop(next!, fingerprint);
        return isAtEnd && (_feed.HasCursor || _client.Clock.Now - pass.Until < CaughtUpSeconds);
    }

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
        var shortened = _planner.DescribeShortened(pass);
        Report(GapKind.LookBack, shortened, sink);
        if (shortened is null && pass.LooksBackFully) _reported.Remove(GapKind.LookBack);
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

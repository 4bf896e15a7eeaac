using System.Net;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Collectors.Http;

/// <summary>
/// Fetches the content that the items of a feed name. Content that fails is deferred, so that it does not hold up the rest.
/// </summary>
internal sealed class ContentReader(FeedOptions feed, ServiceClient client, PollerPosition positions, FeedRecords records)
{
    private const int DeferredMax = 50; // So many failures are an outage, during which the feed waits.
    private const int RetriesPerRound = 5;
    private const int MissesMax = 10; // Content can be listed some minutes before it exists, or never come.
    private const int LinkLengthMax = 2 * 1024;

    private readonly FeedContent _content = feed.Content!;
    private readonly FeedPosition _position = positions[feed];

    /// <summary>Gets why deferred content is still missing; null if none is.</summary>
    public CollectorException? Failure { get => _position.Deferred.Count > 0 ? field : null; private set; }

    /// <summary>Returns whether an error says that the feed has no subscription.</summary>
    public bool NeedsSubscription(CollectorException failure) =>
        _content.NotSubscribedCodes.Any(code => failure.Message.Contains(code, StringComparison.Ordinal));

    public async Task SubscribeAsync(ICollectorSink sink, CancellationToken cancel)
    {
        await client.SendAsync(HttpMethod.Post, _content.Subscribe, cancel);
        if (_position.Start is null) return;
        var since = FeedPlanner.Text(_position.ReadUntil);
        sink.ReportGap($"{feed.Name}: records since {since} may be lost: the subscription had been stopped, and was started again");
    }

    /// <summary>Passes on the records of an item, or defers it, or reports that they are lost.</summary>
    public async Task ReadAsync(FoundRecord item, long created, ICollectorSink sink, CancellationToken cancel)
    {
        if (JsonSlices.TextOf(item.Text, _content.UrlField) is not { Length: > 0 and <= LinkLengthMax } link)
        {
            ReportLoss(created, "it has no usable URL", sink);
            return;
        }

        var content = new DeferredContent(link, created);
        if (await TryFetchAsync(content, sink, cancel) is not { } failure) return;
        Defer(content, failure);
        if (_position.Deferred.Count > DeferredMax) MakeRoom(failure, sink);
        Failure = failure;
    }

    /// <summary>Tries some of the deferred content again, in turns.</summary>
    public async Task RetryAsync(ICollectorSink sink, CancellationToken cancel)
    {
        foreach (var content in _position.Deferred.Take(RetriesPerRound).ToList())
        {
            var failure = await TryFetchAsync(content, sink, cancel);
            _position.Deferred.Remove(content);
            if (failure is null) positions.MarkChanged();
            else Defer(content, failure);
            Failure = failure ?? Failure;
        }
    }

    private bool IsMissing(CollectorException failure) =>
        failure.Status == (int)HttpStatusCode.NotFound || failure.Message.Contains(_content.MissingCode, StringComparison.Ordinal);

    private void Defer(DeferredContent content, CollectorException failure) =>
        _position.Deferred.Add(IsMissing(failure) ? content with { Misses = content.Misses + 1 } : content);

    /// <summary>Gives up the content that was missing most often. Without any, the last is left to the next listing.</summary>
    private void MakeRoom(CollectorException failure, ICollectorSink sink)
    {
        var missing = _position.Deferred.Where(one => one.Misses > 0).MaxBy(one => one.Misses);
        _position.Deferred.Remove(missing ?? _position.Deferred[^1]);
        if (missing is null) throw failure;
        ReportLoss(missing.Created, $"{missing.Link} does not exist, and too much other content waits", sink);
    }

    private void ReportLoss(long created, string cause, ICollectorSink sink) =>
        sink.ReportGap($"{feed.Name}: the records of content from {FeedPlanner.Text(created)} are lost: {cause}");

    /// <summary>Returns null if the content was passed on or is gone, and otherwise why it must be tried again.</summary>
    private async Task<CollectorException?> TryFetchAsync(DeferredContent content, ICollectorSink sink, CancellationToken cancel)
    {
        IEnumerable<ReadOnlyMemory<byte>> items;
        try
        {
            var response = await client.SendAsync(HttpMethod.Get, content.Link, cancel);
            items = FeedPage.ItemsOf(response, field: "", mayBeMissing: false, client.Secrets);
        }
        catch (CollectorException failure) when (failure.Reason is CollectorFailure.Response or CollectorFailure.Connection)
        {
            if (!IsGone(content, failure)) return failure;
            ReportLoss(content.Created, failure.Message, sink);
            return null;
        }

        foreach (var record in items)
        {
            var id = RecordId.Of(record, _content.RecordIds);
            if (!_position.ContentRecords.Contains(id)) await records.AddAsync(new(record, id), sink, cancel);
            positions.Remember(_position.ContentRecords, id, content.Created);
        }

        return null;
    }

    private bool IsGone(DeferredContent content, CollectorException failure) =>
        failure.Status == (int)HttpStatusCode.Gone
        || failure.Message.Contains(_content.ExpiredCode, StringComparison.Ordinal)
        || (IsMissing(failure) && content.Misses + 1 >= MissesMax)
        || client.Clock.Now - content.Created > feed.Retention.TotalSeconds;
}

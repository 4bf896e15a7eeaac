using System.Diagnostics;
using Massif.Contracts;
using Massif.Events;
using Massif.Mis.Core.Api;
using Microsoft.AspNetCore.Http;

namespace Massif.Mis.Core;

/// <summary>Answers <c>GET /v1/stream/feed</c>: server-sent events that follow the feed from a cursor on.</summary>
/// <remarks>
/// Nothing waits in memory for a slow client, and nothing is skipped: the replica reads the next part from its disk when the client has
/// taken the one before. The id of every message is the cursor behind it. What retention has deleted is a message of kind <c>gap</c>.
/// </remarks>
internal sealed class FeedStreams(CoreApiLimits limits, SlotPool open, Action<string> refused)
{
    /// <summary>Answers one request, until the client ends it.</summary>
    public async Task AnswerAsync(ApiCall<FollowRequest> call)
    {
        var context = call.Context;
        if (FeedQuestion.Read(call.Request, call.Scope, call.Dialect, out var error) is not { } question)
        {
            await ApiAnswers.ErrorAsync(context, StatusCodes.Status400BadRequest, error);
            return;
        }

        if (!await TryEnterAsync(context)) return;
        try
        {
            await FollowAsync(context, call.Model.OpenFeed(question.Content), question, context.RequestAborted);
        }
        finally
        {
            Leave(context);
        }
    }

    private async Task FollowAsync(HttpContext context, IFeedReader feed, FeedQuestion question, CancellationToken cancel)
    {
        var items = new FeedItems(question, cancel);
        using var stream = new SseWriter(context.Response, limits.ReadTimeout);
        var (place, mayLack) = await question.FindAsync(feed, cancel);
        if (mayLack) stream.WriteGap(new(null, place.ToString(), null), place);
        else stream.WritePlace(place);
        await stream.BeginAsync();
        FeedPlace? gap = null;
        while (true)
        {
            var part = await feed.ReadAsync(place.Position, cancel);
            if (part.IsGap) gap ??= place;
            else if (gap is { } from)
            {
                stream.WriteGap(await FeedGaps.MeasureAsync(feed, from, place, cancel), place);
                await stream.FlushAsync();
                gap = null;
            }

            foreach (var entry in part.Entries)
            {
                items.TryWrite(entry, ref place, stream); // A stream has room for every item.
                await stream.FlushAsync(); // Waits while the client does not read.
            }

            if (part.Next > place.Position) place = new(part.Next, 0);
            else if (part.Entries.Count == 0) await WaitAsync(feed, place, stream, cancel);
            if (Stopwatch.GetElapsedTime(stream.LastWritten) < limits.Heartbeat) continue;
            if (gap is null) stream.WritePlace(place);
            else stream.WriteHeartbeat();
            await stream.FlushAsync();
        }
    }

    /// <summary>Waits for the next entry. Meanwhile the client is told regularly where the replica is.</summary>
    private async Task WaitAsync(IFeedReader feed, FeedPlace place, SseWriter stream, CancellationToken cancel)
    {
        var more = feed.ReachAsync(place.Position, cancel);
        while (!more.IsCompleted)
        {
            // A time-out is normal here, so no exception is used.
            await Task.WhenAny(more, Task.Delay(limits.Heartbeat, cancel));
            if (more.IsCompleted) break;
            cancel.ThrowIfCancellationRequested();
            stream.WritePlace(place);
            await stream.FlushAsync();
        }

        await more;
    }

    private async Task<bool> TryEnterAsync(HttpContext context)
    {
        var client = ApiClients.Of(context).Share;
        if (!client.Streams.TryTake(1))
        {
            refused("client_streams");
            var reason = $"limit of {limits.StreamsPerClientMax} live streams per client reached by {client.Name}";
            await ApiAnswers.ErrorAsync(context, StatusCodes.Status503ServiceUnavailable, reason);
            return false;
        }

        if (open.TryTake(client)) return true;
        client.Streams.Release(1);
        refused("streams_full");
        await ApiAnswers.ErrorAsync(context, StatusCodes.Status503ServiceUnavailable, $"{limits.StreamsMax} live streams are open already");
        return false;
    }

    private void Leave(HttpContext context)
    {
        var client = ApiClients.Of(context).Share;
        open.Release(client);
        client.Streams.Release(1);
    }
}

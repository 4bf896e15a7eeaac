using System.Text.Json;
using Massif.Contracts;
using Massif.Events;
using Massif.Mis.Core.Api;
using Microsoft.AspNetCore.Http;

namespace Massif.Mis.Core;

/// <summary>Answers <c>GET /v1/feed</c>: one page of the feed from a cursor on, and the cursor that continues behind it.</summary>
internal sealed class FeedPages(ResponseLimiter desk)
{
    // A page looks at 64,000 positions at most. So a client that wants a rare event gets an answer in time, and asks again.
    private const int PartsMax = 64;

    /// <summary>Answers one request.</summary>
    public async Task AnswerAsync(ApiCall<FeedRequest> call)
    {
        var (from, what, where, limit) = call.Request;
        if (FeedQuestion.Read(new(from, what, where), call.Scope, call.Dialect, out var error) is not { } question)
        {
            await ApiAnswers.ErrorAsync(call.Context, StatusCodes.Status400BadRequest, error);
            return;
        }

        // These can wait for other cores, which must not hold up the other responses.
        var feed = call.Model.OpenFeed(question.Content);
        var (place, mayLack) = await question.FindAsync(feed, call.Cancel);
        await feed.WaitForFetchAsync(place.Position, call.Cancel);
        await desk.AnswerAsync(call.Context, json => WriteAsync(json, question, (feed, place, mayLack), limit, call), call.Cancel);
    }

    private async ValueTask WriteAsync(
        Utf8JsonWriter json, FeedQuestion question, (IFeedReader, FeedPlace, bool) start, int limit, ApiCall<FeedRequest> call)
    {
        var ((feed, place, mayLack), cancel) = (start, call.Cancel);
        var (from, parts) = (place, 1);
        var part = await feed.ReadAsync(place.Position, cancel);
        for (; part.IsGap && limit > 0; parts++)
        {
            place = new(part.Next, 0);
            if (parts == PartsMax) break;
            part = await feed.ReadAsync(place.Position, cancel);
        }

        json.WriteStartObject();
        if (mayLack) Write(json, new(null, from.ToString(), null));
        else if (place != from) Write(json, await FeedGaps.MeasureAsync(feed, from, place, cancel));
        json.WriteStartArray("items");
        var (page, items) = (new Page(json, limit, () => desk.IsFull(json)), new FeedItems(question, cancel));
        for (; !part.IsGap && part.Next > place.Position && parts <= PartsMax && limit > 0; parts++)
        {
            if (part.Entries.Any(entry => !items.TryWrite(entry, ref place, page))) break;
            place = new(part.Next, 0);
            part = await feed.ReadAsync(place.Position, cancel);
        }

        if (!page.IsEmpty) ReadAudit.OnEventData(call.Context);
        json.WriteEndArray();
        json.WriteString("next", place.ToString());
        json.WriteBoolean("more", parts >= PartsMax || part.Next > place.Position);
        if (await feed.CountEventsAsync(place.Position, cancel) is { } events) json.WriteNumber("events_before", events + place.Index);
        json.WriteEndObject();
    }

    private static void Write(Utf8JsonWriter json, FeedGap gap)
    {
        json.WritePropertyName("gap");
        JsonSerializer.Serialize(json, gap, ApiJson.Options);
    }

    /// <summary>The items of a page.</summary>
    private sealed class Page(Utf8JsonWriter json, int limit, Func<bool> isFull) : IFeedSink
    {
        private int _count;

        public bool IsEmpty => _count == 0;

        public Utf8JsonWriter? Begin(string kind, FeedPlace next)
        {
            if (_count == limit || isFull()) return null;
            _count++;
            json.WriteStartObject();
            json.WriteString("next", next.ToString());
            json.WritePropertyName(kind);
            return json;
        }

        public void End() => json.WriteEndObject();
    }
}

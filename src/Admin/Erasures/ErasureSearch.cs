using System.Runtime.CompilerServices;
using System.Text.Json;
using Massif.Client;
using Massif.Contracts;
using Massif.Events;
using Massif.Mis.Edge.Processing.Pipeline;
using Massif.Query.Erasures;
using static System.FormattableString;

namespace Massif.Admin;

/// <summary>An event that a query has found, without its content.</summary>
/// <param name="Id">Its ID.</param>
/// <param name="Position">The position of its batch in the feed.</param>
/// <param name="Channel">Its channel, as an erasure names it.</param>
/// <param name="Arrival">When its edge received it, in nanoseconds since 1970 UTC.</param>
/// <param name="OwnTime">Its <c>@timestamp</c>, in the same unit.</param>
internal readonly record struct EventToErase(EventId Id, ulong Position, string Channel, long Arrival, long OwnTime)
{
    /// <summary>Gets its <see cref="LineDigest"/>; null if it has none.</summary>
    public ulong? Line { get; init; }

    /// <summary>Gets when it happened.</summary>
    public long Time => EventTimes.Of(OwnTime, Arrival);
}

/// <summary>
/// Finds all events that a query matches, for their erasure. The audit records of its searches do not have the query.
/// </summary>
/// <param name="context">The operator.</param>
/// <param name="warn">Receives the sentences about parts of the history that no core has.</param>
internal sealed class ErasureSearch(OperationContext context, Action<string> warn)
{
    /// <summary>The error for a query that selects nothing in particular.</summary>
    public const string Everything =
        "This query would erase all events. To keep events for a shorter time, see: massif retention";

    private const int MaxEvents = 1_000_000; // Each core has all erased events in memory.
    private const int PageEvents = 10_000, ParallelReads = 8;

    // The fields from which an edge makes the name of a source.
    private static readonly string[] SourceFields =
    [
        "host.name", "process.name", "log.source.address", "labels.file", "labels.unit", "labels.topic", "labels.container.name",
        "labels.orchestrator.namespace",
    ];

    /// <summary>Gets the parts of the source names of the events that <see cref="FindAsync"/> has returned.</summary>
    public HashSet<string> SourceNames { get; } = [];

    /// <summary>
    /// Returns the events that a selection takes, in order of arrival. It fails unless the search has covered all that the cores have.
    /// </summary>
    public async Task<List<EventToErase>> FindAsync(WholeValues selection, ErasurePeriod period, CancellationToken cancel)
    {
        var request = RequestFor(selection.Filter.Sources[0], period);
        var (events, scope) = (new List<EventToErase>(), default(SearchScope?));
        await foreach (var page in ReadPagesAsync(request, cancel))
        {
            if (page.Scope != scope) await RequireCompleteAsync(request, page, cancel);
            scope ??= page.Scope;
            await foreach (var (place, content, json) in ReadEventsAsync(page, cancel))
            {
                if (!selection.Take(content.View)) continue;
                events.Add(place);
                foreach (var field in SourceFields)
                    if (json.TryGetProperty(field, out var name)) SourceNames.Add($"{name}");
            }

            if (events.Count > MaxEvents)
                throw Failure.NotDone(
                    Invariant($"More than {MaxEvents:N0} events match. Erase them in parts, with --since and --until."));
        }

        if (events.Count == 0) return events;
        events = [.. events.OrderBy(one => one.Position).ThenBy(one => one.Id.Index)];
        var all = await SearchAsync(new() { Kind = SearchKind.Count, Scope = scope }, cancel);
        return events.Count < all.Read()?.Count ? events : throw Failure.Invalid(Everything);
    }

    /// <summary>Returns the events that a condition matches as in a search. The content of each is valid until the next.</summary>
    public IAsyncEnumerable<(EventToErase Place, EncodedEvent Content)> ReadAsync(
        string? where, ErasurePeriod period, CancellationToken cancel) =>
        ReadPagesAsync(RequestFor(where, period), cancel).SelectMany(page => ReadEventsAsync(page, cancel))
            .Select(one => (one.Place, one.Content));

    private static SearchRequest RequestFor(string? where, ErasurePeriod period) => new()
    {
        Where = where,
        Since = period.Since,
        Until = period.Until,
        Clock = (period.Since ?? period.Until) is null ? SearchClock.Arrival : period.Clock, // The archive is in that order.
        Limit = PageEvents,
        IsForErasure = true,
    };

    private static EventToErase Read(JsonElement found)
    {
        if (!EventId.TryParse(found.GetProperty("event.id").GetString()!, out var id)
            || !Rfc3339.TryParse(found.GetProperty("event.created").GetString()!, out var arrival)
            || !found.TryGetProperty(ErasureApi.PositionField, out var position))
        {
            throw Failure.NotDone("The cores returned events without their positions. Nothing was erased.");
        }

        return new(id, position.GetUInt64(), ErasedEvents.NameOf(found.GetProperty("massif.channel").GetString()!), arrival, arrival);
    }

    private async IAsyncEnumerable<SearchAnswer> ReadPagesAsync(SearchRequest request, [EnumeratorCancellation] CancellationToken cancel)
    {
        var page = await SearchAsync(request, cancel);
        for (var scope = page.Scope; ;)
        {
            yield return page;
            if (!page.Json!.Value.TryGetProperty("next", out var next)) break;
            page = await SearchAsync(request with { Scope = scope, From = next.GetString() }, cancel);
        }
    }

    private async IAsyncEnumerable<(EventToErase Place, EncodedEvent Content, JsonElement Json)> ReadEventsAsync(
        SearchAnswer page, [EnumeratorCancellation] CancellationToken cancel)
    {
        var (draft, content) = (new EventDraft(), new EncodedEvent());
        foreach (var some in page.Json!.Value.GetProperty("events").EnumerateArray().Chunk(ParallelReads))
        {
            foreach (var (found, json) in some.Zip(await Task.WhenAll(some.Select(one => ReadContentAsync(one, cancel)))))
            {
                EventJsonReader.Read(json, draft);
                content.Set(draft);
                var place = Read(found) with { OwnTime = content.View.OwnTime };
                if (LineDigest.Identifies(content.View)) place = place with { Line = LineDigest.Of(context.Tenant, content.View) };
                yield return (place, content, json);
            }
        }
    }

    // Below feature level 5, the cores return only its place.
    private async Task<JsonElement> ReadContentAsync(JsonElement found, CancellationToken cancel)
    {
        if (found.TryGetProperty(ErasureApi.EventField, out var content)) return content;
        var id = Read(found).Id;
        var json = await context.Cores.QueryAsync(FeedApi.Event, new(id.Edge, id.Incarnation, id.Seq, id.Index), cancel);
        return JsonElement.Parse((json ?? throw context.Unknown($"the event {id}, so nothing was erased")).Utf8.Span);
    }

    private async Task<SearchAnswer> SearchAsync(SearchRequest request, CancellationToken cancel)
    {
        var answer = await context.Cores.SearchAsync(request, cancel);
        if (answer.Json is not null) return answer;
        throw new OperationException(
            answer.IsInvalid ? FailureKind.Invalid : FailureKind.NotDone,
            $"The search failed: {answer.Error}. Nothing was erased.");
    }

    private async Task RequireCompleteAsync(SearchRequest request, SearchAnswer answer, CancellationToken cancel)
    {
        const string Refusal = "The search is incomplete, so nothing was erased. See: massif status";
        if (await context.Cores.GetLagAsync(answer, request.Until, cancel) is { } lag)
        {
            // Cores with full disks take no events, but have searched all that they took, and still order decisions.
            var cores = lag.Reason == SearchLagReason.NoQuorum ? (await context.Cores.GetStatusAsync(cancel)).Replicas : [];
            if (!cores.Any(core => core.Report?.DiskTrouble is not null)) throw Failure.NotDone(lag.Message, Refusal);
            warn("Full disks stop new events. Repeat the erasure for those that wait at the edges, once they have arrived.");
        }

        foreach (var limit in (await context.Cores.KeptSinceAsync(answer, cancel)).Where(limit => limit.Concerns(request.Since)))
        {
            var sentence = limit.Sentence(time => Invariant($"{time:u}"));
            if (limit.IsIncomplete || limit.IsLost) throw Failure.NotDone(sentence, Refusal);
            warn(sentence);
        }
    }
}

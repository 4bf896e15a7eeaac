using Massif.Client;
using Massif.WebConsole.Access;

namespace Massif.WebConsole.Search.Pages;

/// <summary>An event and its neighbors, oldest first.</summary>
internal sealed record SurroundingEvents(IReadOnlyList<EventFields> Events, bool HasEarlier, bool HasLater)
{
    private const int PageSize = 1000;
    private const int MaxSimultaneous = 20_000;

    /// <summary>Gets why there are no events; null if there are.</summary>
    public string? Error { get; private init; }

    public SearchCoverage? Coverage { get; private init; }

    /// <summary>Returns the range in which neighbors are searched.</summary>
    public static SearchSpan SpanAround(DateTimeOffset time, SearchClock clock) =>
        new(time.AddDays(-1), time.AddDays(1)) { Clock = clock };

    /// <summary>Finds an event by its ID and time, and the neighbors that meet a condition.</summary>
    public static async Task<SurroundingEvents> LoadAsync(
        UserClient client, string id, DateTimeOffset time, SearchClock clock, string? where, int before, int after,
        CancellationToken cancel)
    {
        var (span, request) = (SpanAround(time, clock), new SearchRequest { Where = where, Clock = clock, IsUrgent = true });
        SearchAnswer? first = null;
        string? error = null;

        // Many lines can have the same time, so the nearest neighbors may be among those.
        var same = await ReadAsync(time, time.AddTicks(1), MaxSimultaneous);
        if (first is null) return new([], false, false) { Error = error };
        var coverage = await SearchCoverage.OfAsync(client, first, span, cancel);
        var index = same.FindIndex(one => one.Id == id);
        if (same.Count >= MaxSimultaneous) error ??= $"{Text.Count(MaxSimultaneous)} or more events have exactly this time.";
        if (index < 0) error ??= "The event is not in the archive. A new event takes a few seconds, and an old one may have expired.";
        var earlier = await ReadAsync(span.Since, time, before + 1 - index, newestFirst: true);
        var later = await ReadAsync(time.AddTicks(1), span.Until, after + 1 - (same.Count - index - 1));
        if (error is not null) return new([], false, false) { Error = error, Coverage = coverage };

        earlier.Reverse();
        List<EventFields> all = [.. earlier, .. same, .. later];
        var (start, end) = (Math.Max(0, earlier.Count + index - before), Math.Min(all.Count, earlier.Count + index + 1 + after));
        var nearest = all[start..end].OrderBy(one => one.TimeOn(clock), StringComparer.Ordinal);
        return new([.. nearest], start > 0, end < all.Count) { Coverage = coverage };

        async Task<List<EventFields>> ReadAsync(DateTimeOffset since, DateTimeOffset until, int count, bool newestFirst = false)
        {
            var events = new List<EventFields>();
            var part = request with { Since = since, Until = until, NewestFirst = newestFirst, Limit = Math.Min(count, PageSize) };
            while (error is null && events.Count < count)
            {
                var answer = await client.SearchAsync(part with { Scope = first?.Scope }, cancel);
                error = answer.Json is null ? $"Search failed: {answer.Error}" : null;
                if (answer.Json is not { } page) break;
                first ??= answer;
                events.AddRange(EventFields.In(page));
                if (!page.TryGetProperty("next", out var next)) break;
                part = part with { From = next.GetString() };
            }

            return events;
        }
    }
}

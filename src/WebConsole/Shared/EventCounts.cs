using System.Text.Json;
using Massif.Client;
using Massif.Contracts;
using Massif.WebConsole.Access;

namespace Massif.WebConsole.Shared;

/// <summary>A part of the time and how many events are in it.</summary>
/// <param name="Start">Where it begins.</param>
/// <param name="Count">Number of events.</param>
public sealed record TimeCount(DateTimeOffset Start, long Count);

/// <summary>The events of the last 24 hours, counted once a minute for all browsers.</summary>
internal sealed class EventCounts(TimeProvider time) : IDisposable
{
    /// <summary>The length of a part.</summary>
    public static readonly TimeSpan Step = TimeSpan.FromMinutes(30);

    private readonly KeptAnswers<IReadOnlyList<TimeCount>> _counts = new(time);

    /// <summary>Returns the 48 parts, oldest first; null until the replicas have answered once.</summary>
    public Task<IReadOnlyList<TimeCount>?> LastDayAsync(VisitorClient client, CancellationToken cancel) => _counts.GetAsync(
        client,
        async now =>
        {
            var end = new DateTimeOffset(now.Ticks - (now.Ticks % Step.Ticks), TimeSpan.Zero) + Step;
            var since = end - TimeSpan.FromDays(1);
            var answer = await client.SearchAsync(
                new() { Kind = SearchKind.Times, Since = since, Until = end, Step = (long)Step.TotalSeconds }, cancel);
            return answer.Json is { } json ? Fill(json, since, end, Step) : null;
        },
        cancel);

    /// <summary>Reads an answer to <see cref="SearchKind.Times"/>, and adds the parts without events.</summary>
    public static IReadOnlyList<TimeCount> Fill(JsonElement answer, DateTimeOffset since, DateTimeOffset until, TimeSpan step)
    {
        var counts = ApiJson.TryRead<SearchResponse>(answer)!.Times!.ToDictionary(part => part.Time, part => part.Count);
        var all = new List<TimeCount>();
        var first = since.AddTicks(-((since - DateTimeOffset.UnixEpoch).Ticks % step.Ticks)); // As the replicas round.
        for (var start = first; start < until; start += step) all.Add(new(start, counts.GetValueOrDefault(start)));
        return all;
    }

    /// <inheritdoc />
    public void Dispose() => _counts.Dispose();
}

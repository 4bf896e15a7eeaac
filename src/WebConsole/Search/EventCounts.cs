using System.Text.Json;
using Massif.Client;
using Massif.Contracts;

namespace Massif.WebConsole;

/// <summary>A part of the time and how many events are in it.</summary>
/// <param name="Start">Where it begins.</param>
/// <param name="Count">Number of events.</param>
public sealed record TimeCount(DateTimeOffset Start, long Count);

/// <summary>Counts of events over time.</summary>
internal static class EventCounts
{
    /// <summary>Reads an answer to <see cref="SearchKind.Times"/>, and adds the parts without events.</summary>
    public static IReadOnlyList<TimeCount> Fill(JsonElement answer, DateTimeOffset since, DateTimeOffset until, TimeSpan step)
    {
        var counts = ApiJson.TryRead<SearchResponse>(answer)!.Times!.ToDictionary(part => part.Time, part => part.Count);
        var all = new List<TimeCount>();
        var first = since.AddTicks(-((since - DateTimeOffset.UnixEpoch).Ticks % step.Ticks)); // As the replicas round.
        for (var start = first; start < until; start += step) all.Add(new(start, counts.GetValueOrDefault(start)));
        return all;
    }
}

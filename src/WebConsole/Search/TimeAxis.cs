using System.Numerics;
using System.Text.Json;
using Massif.Client;
using Massif.Contracts;
using Massif.Query;

namespace Massif.WebConsole;

/// <summary>An interval of a chart, and how many events are in it.</summary>
/// <param name="Start">Where it begins.</param>
/// <param name="Part">What the time range has of it. The first and the last interval reach beyond the range.</param>
/// <param name="Count">Number of events.</param>
internal sealed record TimeCount(DateTimeOffset Start, SearchSpan Part, long Count = 0);

/// <summary>The intervals in which a chart counts the events of a time range. Days begin at midnight in the range's zone.</summary>
/// <remarks>The cores count in equal intervals from 1970 UTC, so those of a zone are sums of shorter ones.</remarks>
internal sealed class TimeAxis
{
    // With the 25 series of a panel, this is the most that a core returns. A longer range has the intervals of UTC.
    private const int MaxGrains = 4_000;

    private readonly TimeSpan _step;
    private readonly TimeZoneInfo? _zone;

    public TimeAxis(SearchSpan span)
    {
        (_step, Grain) = (span.Step, (long)span.Step.TotalSeconds);
        if (span.Zone is { } zone && GrainIn(zone, span) is var grain && (span.Until - span.Since).TotalSeconds / grain < MaxGrains)
            (_zone, Grain) = (zone, grain);
        List<DateTimeOffset> starts = [];
        var first = DateTimeOffset.FromUnixTimeSeconds(span.Since.ToUnixTimeSeconds() / Grain * Grain);
        for (var time = first; time < span.Until; time = time.AddSeconds(Grain)) starts.Add(StartOf(time));
        starts = [.. starts.Distinct()];
        Intervals = [.. starts.Zip(starts.Skip(1).Append(span.Until), (start, end) => new TimeCount(start, span.Cut(start, end)))];
    }

    /// <summary>Gets the <see cref="SearchRequest.Step"/> to ask for.</summary>
    public long Grain { get; }

    /// <summary>Gets the intervals, without counts.</summary>
    public IReadOnlyList<TimeCount> Intervals { get; }

    /// <summary>Returns the start of the interval of a timechart that has a time; null at the limits of a time.</summary>
    public static DateTimeOffset? StartOf(DateTimeOffset time, TimeSpan step, TimeZoneInfo? zone)
    {
        var nanoseconds = long.CreateSaturating((Int128)(time - DateTimeOffset.UnixEpoch).Ticks * TimeSpan.NanosecondsPerTick);
        return ZoneOffsets.Of(zone).StartOf(nanoseconds, step.Ticks * TimeSpan.NanosecondsPerTick) is { } start ? Text.Time(start) : null;
    }

    /// <summary>Returns the start of the interval that has a time.</summary>
    public DateTimeOffset StartOf(DateTimeOffset time) => _zone is null
        ? time.AddTicks(-((time - DateTimeOffset.UnixEpoch).Ticks % _step.Ticks))
        : StartOf(time, _step, _zone) ?? time;

    /// <summary>Returns the request that counts the events of another one.</summary>
    public SearchRequest Count(SearchRequest events) => events with { Kind = SearchKind.Times, Step = Grain };

    /// <summary>Reads the response to <see cref="Count"/>.</summary>
    public IReadOnlyList<TimeCount> Read(JsonElement response)
    {
        var counts = ApiJson.TryRead<SearchResponse>(response)!.Times!.ToLookup(one => StartOf(one.Time), one => one.Count);
        return [.. Intervals.Select(one => one with { Count = counts[one.Start].Sum() })];
    }

    private static long GrainIn(TimeZoneInfo zone, SearchSpan span)
    {
        BigInteger grain = Math.Min((long)span.Step.TotalSeconds, TimeSpan.SecondsPerDay);
        for (var time = span.Since - span.Step; time < span.Until + span.Step; time += span.Step)
            grain = BigInteger.GreatestCommonDivisor(grain, (long)zone.GetUtcOffset(time).TotalSeconds);
        return (long)grain;
    }
}

using Massif.Domain;

namespace Massif.Ledger;

/// <summary>A period in which a container ran, or may have run.</summary>
/// <param name="From">Its start, in nanoseconds since 1970 UTC.</param>
/// <param name="Until">Its end. The period is empty unless this is later.</param>
/// <param name="IsCertain">Whether the records show that it ran without a pause.</param>
internal readonly record struct RunningPeriod(long From, long Until, bool IsCertain);

/// <summary>The recorded states of one container, from which its running time follows.</summary>
internal sealed class ContainerLife(string edge, string id)
{
    private const long Unnoticed = 300_000_000_000; // A connected edge finds a start without an event within five minutes.

    private readonly List<Point> _points = [];
    private long _named = -1;

    public string Edge => edge;

    public string Id => id;

    /// <summary>Gets its latest name.</summary>
    public string? Name { get; private set; }

    public string? Image { get; private set; }

    public string? Service { get; private set; }

    public string? ServiceId { get; private set; }

    /// <summary>Adds a record. Records may come in any order, and more than once.</summary>
    public void Add(ContainerRecord record, RecordSeries series)
    {
        if (record.Time >= _named) (Name, _named) = (record.Name, record.Time);
        (Image, Service, ServiceId) = (Image ?? record.Image, Service ?? record.Service, ServiceId ?? record.ServiceId);
        if ((record.State ?? ContainerRecord.StateAfter(record.Action)) is not { } after) return;
        var before = record.State ?? record.Action switch
        {
            "pause" => ContainerState.Running,
            "unpause" => ContainerState.Paused,
            "die" or "died" => (ContainerState?)null, // Running or paused.
            _ => ContainerState.Stopped,
        };
        var created = record.Action == "create" ? record.Time : record.Created ?? 0;
        _points.Add(new(record.Time, Plain(before), Plain(after)!.Value, created, record.Started ?? 0, record.Finished, series));

        static ContainerState? Plain(ContainerState? state) => state == ContainerState.Removed ? ContainerState.Stopped : state;
    }

    /// <summary>Returns periods that do not overlap. The last one may have no end.</summary>
    public IEnumerable<RunningPeriod> FindPeriods()
    {
        Point? last = null;
        foreach (var point in _points.DistinctBy(one => (one.Time, one.Before, one.After)).OrderBy(one => one.Time))
        {
            foreach (var period in Between(last ?? Origin(point), point)) yield return period;
            last = point;
        }

        if (last is null or { After: ContainerState.Stopped }) yield break;
        var blackouts = last.Series.Blackouts.Where(one => one.Until > last.Time).ToList();
        var (from, until) = (Math.Max(last.Time, blackouts[0].From), blackouts[0].Settled);
        // If it had run on after a blackout, it would have been recorded again.
        foreach (var next in blackouts) until = next.From <= until ? Math.Max(until, next.Settled) : until;
        if (last.After == ContainerState.Running) yield return new(last.Time, from, IsCertain: true);
        yield return new(from, until, IsCertain: false);
    }

    /// <summary>The state before the first record. What a container did before its input began to record does not count.</summary>
    private static Point Origin(Point first)
    {
        var time = Math.Min(first.Time, Math.Max(first.Series.Began, first.Created));
        return first with { Time = time, After = ContainerState.Stopped };
    }

    private static IEnumerable<RunningPeriod> Between(Point last, Point next)
    {
        var wasStopped = last.After == ContainerState.Stopped;
        var hasStarted = next.Started > last.Time;
        if (wasStopped && next.Before == ContainerState.Stopped && !hasStarted && !(next.Finished > last.Time)) yield break;
        var blackouts = last.Series.Blackouts
            .Where(one => one.Until > last.Time && one.From < next.Time && (!wasStopped || one.Settled > next.Time))
            .ToList();
        var follows = !hasStarted && (next.Before is null ? !wasStopped : next.Before == last.After);
        var (from, until) = (next.Time, next.Time); // The state is unknown between these.
        if (blackouts.Count > 0)
        {
            from = blackouts[0].From;
            // No event is missing after the last blackout, so the container was already in the state that the next record implies.
            if (next.Before is not null) until = Math.Max(blackouts.Max(one => one.Until), next.Started);
        }
        else if (!follows)
        {
            from = wasStopped ? next.Time - Unnoticed : last.Time;
        }

        if (hasStarted) from = Math.Min(from, next.Started);
        until = Math.Clamp(next.Finished ?? until, last.Time, next.Time);
        from = Math.Clamp(from, last.Time, until);
        if (last.After == ContainerState.Running) yield return new(last.Time, from, IsCertain: true);
        yield return new(from, until, IsCertain: false);
        if (next.Before == ContainerState.Running) yield return new(until, next.Time, IsCertain: true);
    }

    /// <summary>A moment with a known state. The three times of the engine are 0 or null unless the record has them.</summary>
    private sealed record Point(
        long Time, ContainerState? Before, ContainerState After, long Created, long Started, long? Finished, RecordSeries Series);
}

using Massif.Configuration;
using Massif.Events;

namespace Massif.Mis.Edge.Processing.Pipeline;

/// <summary>Lets so many events of each key go on in a window of time, and drops the others. The first event opens the window.</summary>
internal sealed class LimitStep(long events, long seconds, string[] key) : PipelineStep
{
    private readonly EventKey _key = new(key);
    private readonly TimeWindows<Seen> _windows = new(1000 * seconds);

    public override string DropReason => "limit";

    public override long MemoryBytes => TimeWindows<Seen>.BytesMax;

    public static Func<PipelineStep> Read(YamlMap entry)
    {
        if (entry.Map("limit") is not { } map) return () => new LimitStep(1, 1, []);
        var events = map.Integer("events", 1, 1_000_000_000);
        var seconds = map.Integer("seconds", 1, 86_400);
        var key = EventKey.Read(map);
        map.End();
        return () => new LimitStep(events, seconds, key);
    }

    public override StepResult Take(EventDraft draft, in EventView view, Arrival arrival)
    {
        if (!_key.TryGet(view, out var values)) return StepResult.Passed;
        while (_windows.Oldest is { } oldest && (oldest.End <= arrival.Now || _windows.IsFull)) _windows.Close(oldest);
        if (!_windows.TryGet(values, out var window)) window = _windows.Open(values, arrival.Now, new());
        return ++window.Value.Events > events ? StepResult.Dropped : StepResult.Passed;
    }

    private sealed class Seen
    {
        public long Events { get; set; }
    }
}

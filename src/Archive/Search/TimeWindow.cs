using Massif.Events;

namespace Massif.Archive.Search;

/// <summary>The event times that can still get into a page in the order of time. All its blocks share it. Thread-safe.</summary>
internal sealed class TimeWindow
{
    private readonly Lock _lock = new();
    private long _first = long.MinValue, _last = long.MaxValue;

    /// <summary>Returns the times. They only become fewer.</summary>
    public TimeBounds Read() => new(Volatile.Read(ref _first), Volatile.Read(ref _last));

    /// <summary>Keeps only the times within bounds.</summary>
    public void Narrow(TimeBounds times)
    {
        lock (_lock) (_first, _last) = Read().Intersect(times);
    }
}

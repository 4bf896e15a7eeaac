using System.Diagnostics;

namespace Massif.Hosting;

/// <summary>Lets a host sleep until a worker has finished one piece of work. Other pieces do not wake it.</summary>
/// <typeparam name="TWork">A piece of work.</typeparam>
/// <param name="isDone">Returns whether a piece is finished, which it must be before <see cref="OnDone"/>.</param>
public sealed class WorkWaiter<TWork>(Func<TWork, bool> isDone)
    where TWork : class
{
    private readonly object _gate = new();
    private TWork? _awaited;

    /// <summary>Waits for a piece of work. False if it was not finished in time. Only one thread may call it.</summary>
    public bool Wait(TWork work, int milliseconds)
    {
        var began = Stopwatch.GetTimestamp();
        lock (_gate)
        {
            _awaited = work;
            while (!isDone(work))
            {
                var left = milliseconds - (int)Stopwatch.GetElapsedTime(began).TotalMilliseconds;
                if (left <= 0) return false;
                Monitor.Wait(_gate, left);
            }

            return true;
        }
    }

    /// <summary>A worker has finished a piece of work.</summary>
    public void OnDone(TWork work)
    {
        lock (_gate)
        {
            if (work == _awaited) Monitor.Pulse(_gate);
        }
    }
}

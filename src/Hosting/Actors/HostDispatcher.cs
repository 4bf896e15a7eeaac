using System.Collections.Concurrent;
using System.Diagnostics;
using Akka.Configuration;
using Akka.Dispatch;

namespace Massif.Hosting;

/// <summary>Creates a <see cref="HostDispatcher"/> for every actor. The configuration of the actor system refers to it by name.</summary>
public sealed class HostDispatcherConfigurator(Config config, IDispatcherPrerequisites prerequisites)
    : MessageDispatcherConfigurator(config, prerequisites)
{
    /// <inheritdoc />
    public override MessageDispatcher Dispatcher() => new HostDispatcher(this);
}

/// <summary>A separate thread for one actor, which also handles the actor's deadline.</summary>
/// <remarks>
/// A turn may take milliseconds, and a busy thread pool (for example with a thousand sockets) must not delay it. The thread waits
/// with a time-out until the deadline. It is then 0.15 ms late (measured), while a timer of the runtime is 3.4 ms late and Akka's
/// scheduler 13.7 ms.
/// </remarks>
public sealed class HostDispatcher : MessageDispatcher
{
    private static long _busyTicks;

    private readonly ConcurrentQueue<IRunnable> _work = new();
    private readonly WakeSignal _wake = new();
    private readonly Func<bool> _hasWork;
    private Thread? _thread;
    private volatile bool _stopping;

    // Uses Stopwatch, because Environment.TickCount64 has steps of 4 ms on Linux. Used only by the thread.
    private long _deadline = long.MaxValue;
    private Action? _onDeadline;

    internal HostDispatcher(MessageDispatcherConfigurator configurator)
        : base(configurator)
    {
        Throughput = TurnEnd.InputsMax + 1; // A complete turn, including its end.
        _hasWork = () => !_work.IsEmpty || _stopping;
    }

    /// <summary>Gets how long the hosts of this process have been running turns.</summary>
    internal static TimeSpan BusyTime => TimeSpan.FromTicks(Interlocked.Read(ref _busyTicks));

    /// <summary>Sets the time of the next callback, which replaces the previous one. Only the actor itself may call this.</summary>
    /// <param name="nanoseconds">Time from now; null for no callback.</param>
    /// <param name="onDeadline">The callback, which runs outside the actor.</param>
    internal void CallBackIn(long? nanoseconds, Action onDeadline)
    {
        _onDeadline = onDeadline;
        _deadline = nanoseconds is { } wait
            ? Stopwatch.GetTimestamp() + (long)(Math.Max(0, wait) * (Stopwatch.Frequency / 1e9))
            : long.MaxValue;
    }

    /// <inheritdoc />
    protected override void ExecuteTask(IRunnable run)
    {
        _work.Enqueue(run);
        if (Volatile.Read(ref _thread) is null) StartThread();
        Interlocked.MemoryBarrier(); // Before the sleeper is checked; SleepUnless has the other barrier.
        _wake.Wake();
    }

    /// <inheritdoc />
    protected override void Shutdown()
    {
        _stopping = true;
        Interlocked.MemoryBarrier();
        _wake.Wake();
    }

    private void StartThread()
    {
        var thread = new Thread(Run) { IsBackground = true, Name = "host" };
        if (Interlocked.CompareExchange(ref _thread, thread, null) is null) thread.Start();
    }

    private void Run()
    {
        var spins = new SpinWait();
        while (true)
        {
            if (_work.TryDequeue(out var work))
            {
                var began = Stopwatch.GetTimestamp();
                work.Run();
                Interlocked.Add(ref _busyTicks, Stopwatch.GetElapsedTime(began).Ticks);
                spins.Reset();
            }
            else if (_deadline <= Stopwatch.GetTimestamp())
            {
                _deadline = long.MaxValue;
                _onDeadline!();
            }
            else if (_stopping)
            {
                return;
            }
            else if (!spins.NextSpinWillYield)
            {
                // A short spin saves a busy sender the system call that wakes this thread. Yielding would cost more: on a busy
                // machine, a thread that has yielded waits for all others, while one that is woken runs first.
                spins.SpinOnce();
            }
            else
            {
                _wake.SleepUnless(_hasWork, MillisecondsLeft());
            }
        }
    }

    /// <summary>Rounds up, because a wake-up before the deadline would need a second one.</summary>
    private int MillisecondsLeft()
    {
        if (_deadline == long.MaxValue) return Timeout.Infinite;
        var left = Stopwatch.GetElapsedTime(Stopwatch.GetTimestamp(), _deadline).TotalMilliseconds;
        return (int)Math.Clamp(Math.Ceiling(left), 0, int.MaxValue);
    }
}

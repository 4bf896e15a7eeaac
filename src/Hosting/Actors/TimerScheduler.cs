using System.Collections.Concurrent;
using System.Diagnostics;
using Akka.Actor;
using Akka.Configuration;
using Akka.Dispatch;
using Akka.Event;

namespace Massif.Hosting;

/// <summary>A scheduler for Akka that uses timers of the runtime. The configuration of the actor system refers to it by name.</summary>
/// <remarks>
/// Akka's own scheduler checks its list at every tick, which alone wakes an idle node more often than all its links. This scheduler
/// wakes the node only when something is due.
/// </remarks>
public sealed class TimerScheduler(Config config, ILoggingAdapter log) : SchedulerBase(config, log), IDisposable
{
    private readonly long _start = Stopwatch.GetTimestamp();
    private readonly ConcurrentDictionary<Timer, bool> _timers = [];
    private volatile bool _isDisposed;

    /// <inheritdoc />
    public override TimeSpan MonotonicClock => Stopwatch.GetElapsedTime(_start);

    /// <inheritdoc />
    public override TimeSpan HighResMonotonicClock => MonotonicClock;

    /// <inheritdoc />
    protected override DateTimeOffset TimeNow => DateTimeOffset.UtcNow;

    /// <summary>Ends all timers, which would keep a terminated actor system in memory. Akka calls it last.</summary>
    public void Dispose()
    {
        _isDisposed = true;
        foreach (var timer in _timers.Keys) End(timer);
    }

    /// <inheritdoc />
    protected override void InternalScheduleTellOnce(
        TimeSpan delay, ICanTell receiver, object message, IActorRef sender, ICancelable cancelable) =>
        Schedule(delay, Timeout.InfiniteTimeSpan, () => receiver.Tell(message, sender), cancelable);

    /// <inheritdoc />
    protected override void InternalScheduleTellRepeatedly(
        TimeSpan initialDelay, TimeSpan interval, ICanTell receiver, object message, IActorRef sender, ICancelable cancelable) =>
        Schedule(initialDelay, interval, () => receiver.Tell(message, sender), cancelable);

    /// <inheritdoc />
    protected override void InternalScheduleOnce(TimeSpan delay, Action action, ICancelable cancelable) =>
        Schedule(delay, Timeout.InfiniteTimeSpan, action, cancelable);

    /// <inheritdoc />
    protected override void InternalScheduleOnce(TimeSpan delay, IRunnable action, ICancelable cancelable) =>
        Schedule(delay, Timeout.InfiniteTimeSpan, action.Run, cancelable);

    /// <inheritdoc />
    protected override void InternalScheduleRepeatedly(
        TimeSpan initialDelay, TimeSpan interval, Action action, ICancelable cancelable) =>
        Schedule(initialDelay, interval, action, cancelable);

    /// <inheritdoc />
    protected override void InternalScheduleRepeatedly(
        TimeSpan initialDelay, TimeSpan interval, IRunnable action, ICancelable cancelable) =>
        Schedule(initialDelay, interval, action.Run, cancelable);

    private void Schedule(TimeSpan delay, TimeSpan interval, Action action, ICancelable? cancelable)
    {
        void OnDue(object? timer)
        {
            var isCancelled = _isDisposed || cancelable?.IsCancellationRequested == true;
            if (isCancelled || interval == Timeout.InfiniteTimeSpan) End((Timer)timer!);
            if (isCancelled) return;
            try
            {
                action();
            }
            catch (Exception failure)
            {
                Log.Error(failure, "A scheduled action failed."); // An unhandled exception here would end the process.
            }
        }

        var one = new Timer(OnDue); // The timer is its own state, so the runtime keeps it until it is disposed.
        _timers[one] = true;
        _ = one.Change(delay, interval);
        if (_isDisposed) End(one);
    }

    private void End(Timer timer)
    {
        if (_timers.TryRemove(timer, out _)) timer.Dispose();
    }
}

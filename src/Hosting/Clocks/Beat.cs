using System.Runtime.CompilerServices;

namespace Massif.Hosting;

/// <summary>The system's time, with periodic timers that all tick at the same moment of a second, so that they share a wake-up.</summary>
/// <remarks>The first tick is delayed by less than a second for that. Timers that fire once are exact.</remarks>
public sealed class Beat : TimeProvider
{
    private Beat()
    {
    }

    /// <summary>Gets the only one.</summary>
    public static Beat Time { get; } = new();

    /// <summary>Gets the period of most checks.</summary>
    public static TimeSpan Second { get; } = TimeSpan.FromSeconds(1);

    /// <summary>Waits for the next tick. Cancellation ends the wait without an exception.</summary>
    public static ConfiguredTaskAwaitable PassAsync(PeriodicTimer timer, CancellationToken cancel) =>
        ((Task)timer.WaitForNextTickAsync(cancel).AsTask()).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

    /// <summary>Creates a timer. Its period should be whole seconds, or divide a second.</summary>
    public static PeriodicTimer Every(TimeSpan period) => new(period, Time);

    /// <inheritdoc />
    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
        base.CreateTimer(callback, state, Align(dueTime, period, Environment.TickCount64), period); // The clock of the runtime's timers.

    internal static TimeSpan Align(TimeSpan dueTime, TimeSpan period, long nowMilliseconds)
    {
        var step = Math.Min((long)period.TotalMilliseconds, 1_000);
        if (step <= 0 || dueTime <= TimeSpan.Zero) return dueTime;
        var past = (nowMilliseconds + (long)dueTime.TotalMilliseconds) % step;
        return dueTime + TimeSpan.FromMilliseconds((step - past) % step);
    }
}

namespace Massif.Mis.Core.Tests.Preparation;

/// <summary>A clock whose one-shot timers fire only when a test advances it.</summary>
internal sealed class SteppedTime : TimeProvider
{
    private readonly List<(long Due, Action Fire)> _timers = [];
    private long _ticks;

    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    public override long GetTimestamp() => _ticks;

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        _timers.Add((_ticks + dueTime.Ticks, () => callback(state)));
        return base.CreateTimer(callback, state, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
    }

    public void Advance(TimeSpan time)
    {
        _ticks += time.Ticks;
        var due = _timers.FindAll(timer => timer.Due <= _ticks);
        _timers.RemoveAll(due.Contains);
        due.ForEach(timer => timer.Fire());
    }
}

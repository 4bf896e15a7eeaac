namespace Massif.Tests.Support;

/// <summary>A wall clock and a monotonic clock that a test sets separately.</summary>
public sealed class ManualTime : TimeProvider
{
    public DateTimeOffset Wall { get; set; } = new(2026, 1, 1, 0, 0, 0, TimeSpan.Zero);

    public TimeSpan Elapsed { get; set; }

    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    public override long GetTimestamp() => Elapsed.Ticks;

    public override DateTimeOffset GetUtcNow() => Wall;

    public void Pass(TimeSpan time) => (Wall, Elapsed) = (Wall + time, Elapsed + time);
}

namespace Massif.Reb.Kernel;

/// <summary>A reset of agreed time (T18). Both times are in nanoseconds since 1970 UTC.</summary>
/// <param name="From">The time of the last cut before it.</param>
/// <param name="To">The time with which the order continues.</param>
public readonly record struct TimeReset(long From, long To)
{
    /// <summary>Gets <see cref="To"/> as a date.</summary>
    public DateTimeOffset Now => DateTimeOffset.UnixEpoch.AddTicks(To / 100);

    /// <summary>Returns a deadline that was set during the wrong time, moved so that it has no more time left than before.</summary>
    public long Move(long deadline) => deadline <= To ? deadline : Math.Min(deadline, To + Math.Max(0, deadline - From));

    /// <inheritdoc cref="Move(long)"/>
    public DateTimeOffset Move(DateTimeOffset deadline) =>
        DateTimeOffset.UnixEpoch.AddTicks(Move((deadline - DateTimeOffset.UnixEpoch).Ticks * 100) / 100);

    /// <summary>Returns the time of something that has happened, which cannot be after <see cref="Now"/>.</summary>
    public DateTimeOffset Clamp(DateTimeOffset past) => past > Now ? Now : past;
}

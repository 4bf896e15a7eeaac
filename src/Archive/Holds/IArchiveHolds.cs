using Massif.Events;

namespace Massif.Archive;

/// <summary>What a legal hold or an open case keeps: the events whose arrival or own time is in a period.</summary>
/// <param name="Channel">The channel; null for all.</param>
/// <param name="Since">The earliest time of a held event.</param>
/// <param name="Until">The time before which held events are; null if the hold also covers what arrives later.</param>
public sealed record HeldPeriod(string? Channel, DateTimeOffset Since, DateTimeOffset? Until = null)
{
    /// <summary>Gets the agreed time from which batches are kept. An edge's clock may be ahead of agreed time.</summary>
    public DateTimeOffset KeptSince => Since - TimeSpan.FromHours(1);

    /// <summary>Gets the period in nanoseconds since 1970 UTC.</summary>
    internal TimeBounds Times => TimeBounds.Between(NanosecondsOf(Since), Until is { } until ? NanosecondsOf(until) : long.MaxValue);

    /// <summary>
    /// Returns whether it keeps some events by their arrival. Those that waited in a spool are ordered long after their time.
    /// </summary>
    /// <param name="earliest">The earliest time of an event or a batch among them, in nanoseconds since 1970 UTC.</param>
    /// <param name="ordered">The agreed time of their last batch.</param>
    internal bool Keeps(long earliest, long ordered) => ColdObject.TimeOf(ordered) >= KeptSince && EndsAfter(earliest);

    internal bool EndsAfter(long time) => Until is not { } until || ColdObject.TimeOf(time) <= until;

    private static long NanosecondsOf(DateTimeOffset time) =>
        time < ColdObject.TimeOf(long.MaxValue) ? (time - DateTimeOffset.UnixEpoch).Ticks * TimeSpan.NanosecondsPerTick : long.MaxValue;
}

/// <summary>The legal holds of an archive. Any thread may use it, and no member waits.</summary>
public interface IArchiveHolds
{
    /// <summary>Gets the holds that this core knows.</summary>
    IReadOnlyList<HeldPeriod> Current { get; }

    /// <summary>Returns whether <see cref="Current"/> is known to be up to date. If not, it starts to find out.</summary>
    bool Confirm();
}

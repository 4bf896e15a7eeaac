namespace Massif.Events;

/// <summary>Defines when an event happened, for the events of all releases.</summary>
public static class EventTimes
{
    /// <summary>How far a timestamp can be ahead of arrival, in nanoseconds. Clocks differ, and sources round their times.</summary>
    public const long AheadMax = 10_000_000_000;

    /// <summary>Gets the label with the seconds by which the clock of a corrected event was ahead.</summary>
    public static ReadOnlySpan<byte> OffsetLabel => "clock_offset_s"u8;

    /// <summary>Returns by how many seconds the edge has moved an event forward, because its source's clock was behind.</summary>
    public static int CorrectionOf(AttributeReader labels) =>
        labels.Find(OffsetLabel) ? (int)-Math.Clamp(labels.Number, -int.MaxValue, 0) : 0;

    /// <summary>Returns the timestamp of an event, or its arrival if the timestamp lies in the future.</summary>
    public static long Of(long timestamp, long arrival) => (Int128)timestamp - arrival > AheadMax ? arrival : timestamp;

    /// <summary>Returns the times at which events can have happened that have arrived up to a time.</summary>
    public static TimeBounds ArrivedBy(long arrival) => new(long.MinValue, Math.Min(arrival, long.MaxValue - AheadMax) + AheadMax);

    /// <summary>Returns the times at which events can have arrived that have happened from a time on.</summary>
    public static TimeBounds ArrivalsSince(long time) => new(Math.Max(time, long.MinValue + AheadMax) - AheadMax, long.MaxValue);
}

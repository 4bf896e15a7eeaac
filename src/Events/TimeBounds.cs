namespace Massif.Events;

/// <summary>The times from one to another, both included, in nanoseconds since 1970 UTC.</summary>
/// <param name="First">The earliest time.</param>
/// <param name="Last">The latest time. There are none if it is before the first.</param>
public readonly record struct TimeBounds(long First, long Last)
{
    /// <summary>Gets all times.</summary>
    public static TimeBounds All { get; } = new(long.MinValue, long.MaxValue);

    /// <summary>Gets no time.</summary>
    public static TimeBounds None { get; } = new(long.MaxValue, long.MinValue);

    /// <summary>Returns the times from one up to, but not including, another. The greatest number is an open end.</summary>
    public static TimeBounds Between(long since, long until) =>
        since < until ? new(since, until == long.MaxValue ? until : until - 1) : None;

    /// <summary>Returns whether it has a time.</summary>
    public bool Has(long time) => time >= First && time <= Last;

    /// <summary>Returns whether both have a time in common.</summary>
    public bool Overlaps(TimeBounds other) => Math.Max(First, other.First) <= Math.Min(Last, other.Last);

    /// <summary>Returns the times that both have.</summary>
    public TimeBounds Intersect(TimeBounds other) => new(Math.Max(First, other.First), Math.Min(Last, other.Last));

    /// <summary>Returns the bounds around both.</summary>
    public TimeBounds Union(TimeBounds other) => new(Math.Min(First, other.First), Math.Max(Last, other.Last));
}

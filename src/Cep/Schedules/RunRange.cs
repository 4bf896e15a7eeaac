namespace Massif.Cep.Schedules;

/// <summary>The events that one scan of a run reads. Times are nanoseconds since 1970 UTC.</summary>
/// <param name="Since">The earliest time of an event.</param>
/// <param name="Until">The time before which they happened.</param>
public readonly record struct RunRange(long Since, long Until = long.MaxValue)
{
    /// <summary>Gets whether it has only events that have arrived since the previous run.</summary>
    public bool IsOnlyNew { get; init; }

    /// <summary>Gets whether the times are arrivals, and new events count whatever their time, as below feature level 5.</summary>
    public bool IsByArrival { get; init; }
}

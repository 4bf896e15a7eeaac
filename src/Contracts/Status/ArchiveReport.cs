namespace Massif.Contracts;

/// <summary>How far the search archive of a core lags behind its feed, and what it has missed.</summary>
public sealed record ArchiveReport
{
    /// <summary>Gets the number of events that are not searchable yet. Absent if unknown.</summary>
    public long? LagEvents { get; init; }

    /// <summary>Gets the age of the oldest feed entry that is not archived, in seconds. Absent if unknown.</summary>
    public long? LagSeconds { get; init; }

    /// <summary>Gets the number of journal bytes that the archive still needs.</summary>
    public long LagBytes { get; init; }

    /// <summary>Gets the lag in bytes at which this core accepts no more bulk events, at feature level 2 or higher.</summary>
    public long LagLimitBytes { get; init; }

    /// <summary>Gets the feed positions that the core no longer had when its archive reached them, oldest first.</summary>
    public IReadOnlyList<ArchiveGap> Gaps { get; init; } = [];

    /// <summary>Gets whether the core is still copying missing events from other cores. Absent at feature level 1.</summary>
    public bool? Backfilling { get; init; }

    /// <summary>Gets the number of damaged blocks and lost files that the core has not replaced yet. Absent at feature level 1.</summary>
    public int? Damaged { get; init; }

    /// <summary>Gets why the backup that the core should restore from cannot be used. Absent if it can.</summary>
    public string? RestoreError { get; init; }
}

/// <summary>Consecutive feed positions that are missing from an archive.</summary>
/// <param name="First">The first position.</param>
/// <param name="Last">The last position.</param>
/// <param name="Events">The number of events. Absent if unknown.</param>
/// <param name="Time">When the archive skipped them.</param>
public sealed record ArchiveGap(ulong First, ulong Last, long? Events = null, DateTimeOffset Time = default);

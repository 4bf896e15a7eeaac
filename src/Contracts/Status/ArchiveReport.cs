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

    /// <summary>Gets the number of events that a restore hides, and that no erasure covers. Absent if none.</summary>
    public int? WithheldEvents { get; init; }

    /// <summary>Gets why the backup that the core should restore from cannot be used. Absent if it can.</summary>
    public string? RestoreError { get; init; }

    /// <summary>Gets the state of its cold tier. Absent without one.</summary>
    public ColdReport? Cold { get; init; }

    /// <summary>Gets the state of its index of rare values. Absent while the archive is not open.</summary>
    public IndexReport? Index { get; init; }

    /// <summary>Gets some of the tenants whose archives lack or have evicted events. Absent if there is none.</summary>
    public IReadOnlyList<TenantArchiveReport>? Tenants { get; init; }
}

/// <summary>What the archive of a tenant lacks on one core.</summary>
/// <param name="Name">The name of the tenant.</param>
/// <param name="Gaps">The number of its gaps.</param>
/// <param name="Damaged">The number of its damaged blocks.</param>
public sealed record TenantArchiveReport(string Name, int Gaps = 0, int Damaged = 0)
{
    /// <summary>Gets when a size limit last deleted events within their retention. Absent if never.</summary>
    public DateTimeOffset? LastEviction { get; init; }
}

/// <summary>The state of a core's index of rare values.</summary>
/// <param name="Bytes">Its size, which is not a part of the archive's.</param>
/// <param name="Events">The number of indexed events.</param>
/// <param name="UnindexedEvents">The number of compacted events that are not indexed yet, so that searches scan them.</param>
/// <param name="Error">The last failure of the past 20 minutes. Absent if there was none.</param>
public sealed record IndexReport(long Bytes = 0, long Events = 0, long UnindexedEvents = 0, string? Error = null)
{
    /// <summary>Gets the number of further events that searches scan, because index_history is off. Absent if none.</summary>
    public long? OmittedEvents { get; init; }
}

/// <summary>Consecutive feed positions that are missing from an archive.</summary>
/// <param name="First">The first position.</param>
/// <param name="Last">The last position.</param>
/// <param name="Events">The number of events. Absent if unknown.</param>
/// <param name="Time">When the archive skipped them.</param>
public sealed record ArchiveGap(ulong First, ulong Last, long? Events = null, DateTimeOffset Time = default);

/// <summary>The state of a core's cold tier.</summary>
/// <param name="Objects">The number of its objects.</param>
/// <param name="Bytes">Their size.</param>
/// <param name="Events">The number of their events.</param>
/// <param name="PendingBytes">The size of the blocks that are not in the store yet.</param>
/// <param name="Damaged">The number of objects that are known to be lost or altered.</param>
/// <param name="Error">What does not work. Absent if nothing is known.</param>
public sealed record ColdReport(
    long Objects = 0, long Bytes = 0, long Events = 0, long PendingBytes = 0, int Damaged = 0, string? Error = null)
{
    /// <summary>Gets the number of expired objects that the store did not delete in the last sweep.</summary>
    public long Undeletable { get; init; }

    /// <summary>Returns its contents as a phrase.</summary>
    public string Describe() => FormattableString.Invariant(
        $"the cold catalog lists {Events:N0} events in {Objects:N0} {(Objects == 1 ? "object" : "objects")} ({Bytes / 1048576.0:N1} MiB)");
}

using Massif.Domain;

namespace Massif.Contracts;

/// <summary>How far back the stores of one core reach, and whether their size limits and disks suffice.</summary>
public sealed record RetentionReport
{
    /// <summary>Gets when the oldest batch in the journal was ordered. Absent if there is none, or if it is unknown.</summary>
    public DateTimeOffset? JournalOldest { get; init; }

    /// <summary>Gets the seconds since then.</summary>
    public long? JournalSpanSeconds { get; init; }

    /// <summary>Gets by how much the disks are too small for the retention, the size limits and the ledger's growth, or 0.</summary>
    public long DiskShortfallBytes { get; init; }

    /// <summary>Gets which disk is running out of space or inodes. Absent if none is.</summary>
    public string? LowDisk { get; init; }

    /// <summary>Gets the size of the ledger, including its seals. Absent without a ledger.</summary>
    public long? LedgerBytes { get; init; }

    /// <summary>Gets what the ledger's permanent entries will add in 90 days, at the rate of the last week.</summary>
    public long? LedgerGrowthBytes { get; init; }

    /// <summary>Gets the retention of the archive. Absent if it is disabled or not open.</summary>
    public ArchiveRetention? Archive { get; init; }

    /// <summary>Gets up to 64 tenants whose intake waits, because their archives have no room. Absent if there are none.</summary>
    public IReadOnlyList<string>? FullTenants { get; init; }

    /// <summary>Gets the effective retention and store, with only the current key. Absent without an archive, and before 0.4.0.</summary>
    public DomainArchive? Keeps { get; init; }

    /// <summary>Gets the settings of the cold tier. Absent if none is configured.</summary>
    public ColdStoreReport? ColdStore { get; init; }
}

/// <summary>The cold store with which a core is configured.</summary>
public sealed record ColdStoreReport
{
    /// <summary>Gets its URL, followed by the address of a custom endpoint.</summary>
    public required string Store { get; init; }

    /// <summary>Gets whether the core requests Object Lock.</summary>
    public bool ObjectLock { get; init; }

    /// <summary>Gets whether it comes from the core's <c>node.yaml</c> instead of the description.</summary>
    public bool IsOwn { get; init; }

    /// <summary>Gets whether it is a directory on the file system of the core's data or archive.</summary>
    public bool OnLocalDisk { get; init; }

    /// <summary>Gets a fingerprint of the key in the key file. Absent if a key file cannot be used.</summary>
    public string? KeyId { get; init; }

    /// <summary>Gets why a key file cannot be used. Absent if all can.</summary>
    public string? KeyError { get; init; }
}

/// <summary>The time that an archive covers, and what its size limits cost.</summary>
public sealed record ArchiveRetention
{
    /// <summary>Gets when the oldest searchable block was ordered, among the channels with default retention. Absent if empty.</summary>
    public DateTimeOffset? Oldest { get; init; }

    /// <summary>Gets the same for each channel that has events in its own files. Absent before 0.4.0.</summary>
    public IReadOnlyDictionary<string, DateTimeOffset>? OldestByChannel { get; init; }

    /// <summary>Gets the seconds from then to the newest block.</summary>
    public long? SpanSeconds { get; init; }

    /// <summary>Gets the configured retention of those channels.</summary>
    public int Days { get; init; }

    /// <summary>Gets its size, including the files on members.</summary>
    public long Bytes { get; init; }

    /// <summary>Gets its size limit; 0 if it has none.</summary>
    public long LimitBytes { get; init; }

    /// <summary>Gets the number of events that a size limit has deleted within their retention, since the archive was opened.</summary>
    public long EvictedEvents { get; init; }

    /// <summary>Gets when a size limit last did that, also before a restart. Absent if never.</summary>
    public DateTimeOffset? LastEviction { get; init; }

    /// <summary>Gets the agreed time from which holds keep each channel's files, or the shared ones. Absent without holds.</summary>
    public IReadOnlyDictionary<string, DateTimeOffset>? HeldSince { get; init; }

    /// <summary>
    /// Gets the size of the files that only legal holds or open cases keep from expiry or eviction. Absent if none, and in a tenant.
    /// </summary>
    public long? HeldBytes { get; init; }

    /// <summary>Gets a forecast for its size limit, and for that of each channel that has one.</summary>
    public IReadOnlyList<RetentionForecast> Forecasts { get; init; } = [];
}

/// <summary>What a size limit holds if events keep arriving as in the last 24 hours.</summary>
public sealed record RetentionForecast
{
    /// <summary>Gets the channel that has this limit. Absent for the limit of the whole archive.</summary>
    public string? Channel { get; init; }

    /// <summary>Gets the limit; 0 if there is none.</summary>
    public long LimitBytes { get; init; }

    /// <summary>Gets the size that the configured retention needs.</summary>
    public long NeededBytes { get; init; }

    /// <summary>Gets the longest configured retention under this limit.</summary>
    public int Days { get; init; }

    /// <summary>Gets the age at which the limit will delete events. Absent if it suffices.</summary>
    public long? ExpectedSpanSeconds { get; init; }
}

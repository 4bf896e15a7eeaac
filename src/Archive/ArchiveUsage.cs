namespace Massif.Archive;

/// <summary>The size of an archive, the time that it covers, and what its size limits have cost.</summary>
/// <param name="Bytes">The size of its files, including those on members.</param>
/// <param name="LimitBytes">Its size limit; <see cref="long.MaxValue"/> until retention has run once.</param>
/// <param name="Days">The retention of the channels that have no setting of their own.</param>
/// <param name="Oldest">When the oldest searchable batch of those channels was ordered, in agreed time; null if there is none.</param>
/// <param name="Newest">When the newest block was ordered, in agreed time; null if there is none.</param>
public sealed record ArchiveUsage(long Bytes, long LimitBytes, int Days, DateTimeOffset? Oldest, DateTimeOffset? Newest)
{
    /// <summary>Gets the number of events that a size limit has deleted within their retention, since the archive was opened.</summary>
    public long EvictedEvents { get; init; }

    /// <summary>Gets the size of those events in bytes.</summary>
    public long EvictedBytes { get; init; }

    /// <summary>Gets when a size limit last deleted events within their retention, also before a restart; null if never.</summary>
    public DateTimeOffset? LastEviction { get; init; }

    /// <summary>Gets the size of the files that only legal holds keep from expiry or eviction.</summary>
    public long HeldBytes { get; init; }

    /// <summary>Gets whether held events leave no room for new ones.</summary>
    /// <remarks>Without <see cref="ArchiveOptions.HoldsTakeRoom"/>, that takes a nearly full disk.</remarks>
    public bool IsFull { get; init; }

    /// <summary>Gets whether files wait for their deletion until the core has confirmed that it knows all holds.</summary>
    public bool AwaitsHolds { get; init; }

    /// <summary>Gets how far expiry lags behind the wall clock because of clock steps and downtime.</summary>
    public TimeSpan ExpiryLag { get; init; }
}

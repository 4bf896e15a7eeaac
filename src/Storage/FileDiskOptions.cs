namespace Massif.Storage;

/// <summary>When written bytes count as durable.</summary>
public enum Durability : byte
{
    /// <summary>They survive a power failure: fdatasync has returned.</summary>
    Power,

    /// <summary>They survive the end of this process, including kill -9, but not of the machine: write has returned.</summary>
    Process,
}

/// <summary>The operator's settings for the data directory of a node.</summary>
public sealed record FileDiskOptions
{
    /// <summary>Gets when written bytes count as durable. Default: a power failure loses no confirmed data.</summary>
    public Durability Durability { get; init; } = Durability.Power;

    /// <summary>
    /// Gets the percentage of the file system that must stay free; writing stops at this limit. Default 5, range 0 to 50. It is also
    /// a reserve for appends that must be written before a delete.
    /// </summary>
    public int FreePercentMin { get; init; } = 5;

    /// <summary>Gets the largest total length of all files, in bytes. Default: limited only by the file system.</summary>
    public long BytesMax { get; init; } = long.MaxValue;

    /// <summary>Gets the delay before the first repetition after an error. Default 100 ms.</summary>
    public TimeSpan RetryFirst { get; init; } = TimeSpan.FromMilliseconds(100);

    /// <summary>
    /// Gets the longest delay between attempts. Default 5 s, so that writing continues soon after an operator has made room.
    /// </summary>
    public TimeSpan RetryLongest { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>Gets which names the files of the disk can have. Tests use shorter ones.</summary>
    internal Func<string, bool> IsOwn { get; init; } = OwnFiles.Contains;
}

/// <summary>The counters of a disk at one moment, for metrics.</summary>
/// <param name="BytesWritten">Bytes written, confirmed or about to be.</param>
/// <param name="BytesWaiting">Bytes appended by the host and not on the disk yet; they are in memory.</param>
/// <param name="Rounds">Rounds of writing, each ended by one sync per file.</param>
/// <param name="Syncs">Calls of fdatasync that succeeded.</param>
/// <param name="Failures">Attempts that failed and were repeated.</param>
public readonly record struct DiskCounters(long BytesWritten, long BytesWaiting, long Rounds, long Syncs, long Failures);

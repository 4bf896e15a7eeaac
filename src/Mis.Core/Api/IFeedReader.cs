using Massif.Ledger;
using Massif.Reb.Kernel;

namespace Massif.Mis.Core.Api;

/// <summary>One entry of the feed.</summary>
/// <param name="Position">Its position.</param>
/// <param name="Batch">The batch; null for others.</param>
/// <param name="Data">An alarm in its binary form, or a decision in JSON.</param>
public readonly record struct FoundEntry(ulong Position, DeliveredBatch? Batch, ReadOnlyMemory<byte> Data)
{
    /// <summary>Gets the time on which the replicas agreed when they ordered it, nanoseconds since 1970 UTC.</summary>
    public long Time { get; init; }

    /// <summary>Gets the deadline that applied to the batch then; 0 for none.</summary>
    public int DeadlineMilliseconds { get; init; }

    /// <summary>Gets the number of its tenant.</summary>
    public required ushort Tenant { get; init; }

    /// <summary>Gets whether the batch belongs to an import, so that only the archive takes its events.</summary>
    public bool IsImport { get; init; }

    /// <summary>Gets the location of the batch in the journals.</summary>
    public JournalPlace Place { get; init; }

    /// <summary>Gets the events that a client must not get, nor the alarms that list them; null if none is erased.</summary>
    public Redactions? Erased { get; init; }

    /// <summary>Gets the indexes of the events that an erasure has removed from the batch, ascending; null for none.</summary>
    internal ushort[]? Missing { get; init; }

    /// <summary>Gets how many bytes it has.</summary>
    public int Bytes => Batch?.Batch.Bytes.Length ?? Data.Length;
}

/// <summary>Consecutive positions of the feed. Either all entries of the wanted kind are here, or none.</summary>
/// <param name="Next">The position behind them; the one that was asked for if nothing is there yet.</param>
/// <param name="IsGap">Whether this replica does not have them (any more).</param>
/// <param name="Entries">The entries of the wanted kind; none in a gap.</param>
public sealed record FeedPart(ulong Next, bool IsGap, IReadOnlyList<FoundEntry> Entries)
{
    /// <summary>Gets a number that each repair of the state changes (T21); 0 if the log shows none, and null during one.</summary>
    public long? Generation { get; init; }
}

/// <summary>Reads the feed of a replica for one client, at the pace of this client.</summary>
public interface IFeedReader
{
    /// <summary>Waits while this core fetches skipped entries at or after a position.</summary>
    Task WaitForFetchAsync(ulong position, CancellationToken cancel) => Task.CompletedTask;

    /// <summary>Returns what is at a position and behind it.</summary>
    Task<FeedPart> ReadAsync(ulong position, CancellationToken cancel);

    /// <summary>Returns the first position whose agreed time is not before a time, and whether earlier ones may be deleted.</summary>
    /// <param name="time">Nanoseconds since 1970 UTC; null for the position of the next entry.</param>
    /// <param name="cancel">Ends the question.</param>
    Task<(ulong Position, bool MayLack)> FindAsync(long? time, CancellationToken cancel);

    /// <summary>Returns how many events are before a position, since the domain began; null if it is not known any more.</summary>
    Task<long?> CountEventsAsync(ulong position, CancellationToken cancel);

    /// <summary>Waits until there is an entry at a position.</summary>
    Task ReachAsync(ulong position, CancellationToken cancel);
}

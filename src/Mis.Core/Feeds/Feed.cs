using System.Buffers;
using Massif.Replicated.Feeds;
using Massif.Storage;

namespace Massif.Mis.Core.Feeds;

/// <summary>The feed together with what is local to one replica: its log on disk, the positions of gateways, and waiting readers.</summary>
public sealed class Feed : AgreedFeed
{
    private volatile FeedView _view;
    private int? _withdrawnAt; // The value of Restores at that time.

    /// <summary>Opens the feed on the disk of a replica.</summary>
    /// <param name="parts">What it gets from the replicated state.</param>
    /// <param name="disk">The disk.</param>
    /// <param name="limitBytes">Size limit of its log in bytes.</param>
    /// <param name="ended">The feed of the previous epoch in this process, whose fetched entries then need not be read again.</param>
    public Feed(FeedParts parts, IDisk disk, long limitBytes, Feed? ended = null)
        : base(parts)
    {
        Log = new(disk, limitBytes, Gateways.ToBytes);
        Refilled = ended?.Refilled ?? new(disk, 4 * limitBytes);
        Refilled.Unpublish();
        Backlog = ended?.Backlog ?? new(disk, 4 * limitBytes);
        Gateways.Restore(Log.Remembered.Span);
        _view = new(Log.Index, Head, Events, LastRestart);
    }

    /// <summary>Gets the signal that readers wait on for more entries.</summary>
    public FeedGrowth Growth { get; } = new();

    /// <summary>Gets the positions of the outputs' gateways.</summary>
    internal GatewayMemory Gateways { get; } = new();

    /// <summary>Gets the log.</summary>
    internal FeedLog Log { get; }

    /// <summary>Gets the feed as of the last cut. Safe on any thread.</summary>
    internal FeedView View => _view;

    /// <summary>Gets the records and batches that this replica skipped and then fetched from its peers.</summary>
    internal RefillStore Refilled { get; }

    /// <summary>Gets the entries that the last purge has kept.</summary>
    internal OutputBacklog Backlog { get; }

    /// <summary>Gets or sets what is told that a gateway needs a missing position, and returns whether it may still come.</summary>
    internal Func<ulong, bool> Await { get; set; } = static _ => false;

    /// <summary>Gets or sets the function that returns whether a missing position is being fetched, so that a tail should wait.</summary>
    internal Func<ulong, bool> IsFetching { get; set; } = static _ => false;

    /// <summary>Gets whether the state is known to be wrong, and is not replaced yet.</summary>
    internal bool IsWithdrawn => _withdrawnAt == Restores;

    /// <summary>Returns the record with a position, whether it was written here or fetched; null if it is not here.</summary>
    internal FeedRecord? Find(ulong position, FeedCursor cursor) =>
        IsWithdrawn ? null : Refilled.Find(position) ?? Log.Find(position, cursor);

    /// <summary>Deletes the stored entries, because it is unknown which of them came from a wrong state (T21).</summary>
    internal void Withdraw()
    {
        _withdrawnAt = Restores;
        Log.Clear();
        Backlog.Clear();
        OnHeadMoved();
    }

    /// <summary>Deletes what was fetched, and the log up to a file that was closed at a head.</summary>
    internal void Purge(long file, ulong head)
    {
        Log.DropThrough(file, head);
        Refilled.Clear();
        OnHeadMoved();
    }

    /// <inheritdoc />
    /// <remarks>A restart does not make the entries before a stored state again.</remarks>
    public override void Snapshot(IBufferWriter<byte> destination)
    {
        Log.Flush();
        base.Snapshot(destination);
    }

    /// <inheritdoc />
    protected override void Store(FeedRecord record) => Log.Append(record, mayWait: FeedLog.BytesOf(record) == 0);

    /// <inheritdoc />
    protected override void OnHeadMoved()
    {
        _view = new(Log.Index, Head, Events, LastRestart) { IsWithdrawn = IsWithdrawn };
        Growth.Set(IsWithdrawn ? 0 : Head);
    }
}

/// <summary>The feed at one moment.</summary>
/// <param name="Index">Finds its records.</param>
/// <param name="Head">The position of the last entry.</param>
/// <param name="Events">The number of events up to there.</param>
/// <param name="LastRestart">See <see cref="AgreedFeed.LastRestart"/>.</param>
internal sealed record FeedView(FeedIndex Index, ulong Head, long Events, (uint Epoch, ulong Position) LastRestart)
{
    /// <inheritdoc cref="Feed.IsWithdrawn"/>
    public bool IsWithdrawn { get; init; }
}

using Massif.Reb.Wire;

namespace Massif.Mis.Core.Feeds;

/// <summary>Finds the newest entries, which a purge carries into the backlog for all readers of the feed (F11).</summary>
/// <param name="feed">The feed.</param>
/// <param name="last">The last position that the purge deletes.</param>
internal sealed class RecentEntries(Feed feed, ulong last)
{
    /// <summary>The most entries. Each purge copies them again, so this and the limit in bytes bound its work.</summary>
    public const int MaxEntries = 64 * 1024;

    private const int StepEntries = 16 * 1024; // The host's thread does nothing else during a step.
    private const int HeadBytes = 160; // An upper bound for what a record of the backlog adds to its data and payload.

    private readonly FeedCursor _cursor = new();
    private readonly Queue<long> _sizes = []; // Of the entries from First on.
    private long _bytes;

    /// <summary>Gets the last position.</summary>
    public ulong Last => last;

    /// <summary>Gets the first position. It is final once <see cref="Advance"/> has returned true.</summary>
    public ulong First { get; private set; } = last > MaxEntries ? last - MaxEntries + 1 : 1;

    private long MaxBytes => feed.Backlog.LimitBytes / 4;

    private ulong Next => First + (ulong)_sizes.Count;

    /// <summary>Does the next step, and returns whether the search has ended.</summary>
    public bool Advance()
    {
        for (var step = 0; step < StepEntries && Next <= last; step++)
        {
            var size = SizeOf(Next);
            _sizes.Enqueue(size);
            _bytes += size;
            for (; _bytes > MaxBytes; First++) _bytes -= _sizes.Dequeue();
        }

        return Next > last;
    }

    // The feed does not know how large a batch is when packed, and one that loses events is stored unpacked.
    private long SizeOf(ulong position)
    {
        if (feed.Find(position, _cursor)?[position] is not { } entry) return feed.Backlog.SizeOf(position);
        return HeadBytes + entry.Data.Length + (entry.Head.Kind == OutputItemKind.Batch ? entry.Head.UnpackedLength : 0);
    }
}

using Massif.Contracts;
using Massif.Mis.Core.Feeds;

namespace Massif.Mis.Core;

/// <summary>Finds the oldest batch of the feed that the journals still hold, whenever retention has deleted a file.</summary>
internal sealed class JournalSpan(Replica replica, Feed feed)
{
    private const int MaxSkipped = 1_000; // Entries without a batch, in one step of the search.

    private (long File, long PastBytes, ulong Low, long Events)? _known;

    /// <summary>Updates <see cref="Reb.Kernel.Journal.OldestBatchTime"/>.</summary>
    public void EndTurn()
    {
        var (journal, view) = (replica.Kernel.Journal, feed.View);
        if (_known == KeyOf(view)) return;
        var (low, high, time) = (view.Index.Low, view.Head + 1, default(long?));
        while (low < high)
        {
            var middle = low + ((high - low) / 2);
            if (IsHeld(view, middle, ref time)) high = middle;
            else low = middle + 1;
        }

        journal.OldestBatchTime = time is { } oldest ? DateTimeOffset.UnixEpoch.AddTicks(oldest / TimeSpan.NanosecondsPerTick) : null;
        _known = KeyOf(view);
    }

    private (long, long, ulong, long) KeyOf(FeedView view)
    {
        var journal = replica.Kernel.Journal;
        return (journal.OldestFile, journal.PastBytes, view.Index.Low, journal.OldestBatchTime is null ? view.Events : -1);
    }

    /// <summary>Returns false if the first batch from a position on is gone. If it is held, sets its time.</summary>
    private bool IsHeld(FeedView view, ulong position, ref long? time)
    {
        var cursor = new FeedCursor();
        for (var at = position; at <= view.Head && at < position + MaxSkipped; at++)
        {
            if (view.Index.Find(at, cursor) is not { } record) return false;
            if (!record[at].IsFor(OutputContent.Events)) continue;
            if (replica.Locate(record[at].Head.Source, record[at].Head.Seq) is null) return false;
            time = record[at].Head.Time;
            break;
        }

        return true;
    }
}

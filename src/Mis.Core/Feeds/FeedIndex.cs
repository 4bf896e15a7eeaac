using System.Collections.Immutable;
using Massif.Replicated.Feeds;
using Massif.Storage;

namespace Massif.Mis.Core.Feeds;

/// <summary>An immutable index of the <see cref="FeedLog"/>, through which any thread can read it.</summary>
/// <param name="Disk">Reads the files.</param>
/// <param name="Files">The files with their first positions, ascending in both.</param>
/// <param name="Recent">The latest records, ascending. Older ones are surely on disk.</param>
/// <param name="Next">The position of the next entry.</param>
internal sealed record FeedIndex(
    LogFileReader Disk, ImmutableList<FeedFile> Files, ImmutableList<FeedRecord> Recent, ulong Next)
{
    /// <summary>The kind of log records that hold entries.</summary>
    public const byte EntriesKind = 1;

    /// <summary>Gets a number that changes when the log is cleared. What a cursor holds from before is void.</summary>
    public long Generation { get; init; }

    /// <summary>Gets the lowest position whose entry is here; that of the next one if there is none.</summary>
    public ulong Low => Files.Count > 0 ? Files[0].First : Next;

    /// <summary>Returns the record with a position; null if it is not here (any more).</summary>
    /// <param name="position">The position.</param>
    /// <param name="cursor">Where the last record of the same reader ended, so that reading on is quick.</param>
    public FeedRecord? Find(ulong position, FeedCursor cursor)
    {
        if (cursor.Generation != Generation) (cursor.Record, cursor.Generation) = (null, Generation);
        if (cursor.Record is { } last && last.First <= position && position <= last.Last) return last;
        if (position >= Next) return null;
        if (Recent.Count > 0 && Recent[0].First <= position) return cursor.Record = FindRecent(position);
        var index = Files.FindLastIndex(file => file.First <= position);
        if (index < 0 || position >= Files[index].End) return null; // The tail of a file before a hole may not be durable yet.
        var file = Files[index].File;
        var place = cursor.Record is { } before && before.Last < position && cursor.Next.FileIndex == file
            ? cursor.Next
            : RecordLog.FirstOf(file);
        while (ReadAt(ref place, out var kind) is { } body)
        {
            if (kind != EntriesKind || FeedRecord.FirstOf(body) > position) continue;
            var record = FeedRecord.Read(body);
            if (record.Last < position) continue;
            (cursor.Record, cursor.Next) = (record, place);
            return record;
        }

        return null; // Between two files, when the replica took its state from others.
    }

    /// <summary>Returns the lowest position above one at which the log goes on behind a hole; null if there is none.</summary>
    public ulong? NextAbove(ulong position)
    {
        var index = Files.FindIndex(file => file.First > position);
        return index < 0 ? null : Files[index].First;
    }

    /// <summary>Returns the first position whose agreed time is not before a time; that of the next entry if there is none.</summary>
    /// <remarks>Entries from a wrong time are no newer than the first one after the reset (T18).</remarks>
    /// <param name="time">Nanoseconds since 1970 UTC.</param>
    public ulong FirstSince(long time)
    {
        var newest = TimeAt(Next - 1);
        for (var from = Low; ;)
        {
            var first = FindFirst(from, at => at >= time);
            if (!(TimeAt(first) > newest)) return first;
            from = FindFirst(first, at => at <= newest);
            if (!(TimeAt(from) < time)) return first;
        }
    }

    // A record is from one cut, so it has one time.
    private long? TimeAt(ulong position) => Find(position, new())?.Entries[0].Head.Time;

    private ulong FindFirst(ulong from, Func<long, bool> hasReached)
    {
        // The last file that begins before it.
        var (low, high) = (Math.Max(0, Files.FindLastIndex(file => file.First <= from)), Files.Count - 1);
        while (low < high)
        {
            var middle = (low + high + 1) / 2;
            if (TimeAt(Files[middle].First) is { } first && !hasReached(first)) low = middle;
            else high = middle - 1;
        }

        var cursor = new FeedCursor();
        var position = Files.Count > 0 ? Math.Max(from, Files[low].First) : Next;
        position = Math.Max(position, LastRecent(record => record.Last < position || !hasReached(record.Entries[0].Head.Time))?.First ?? 0);
        while (position < Next)
        {
            var record = Find(position, cursor);
            if (record is not null && hasReached(record.Entries[0].Head.Time)) break;
            position = record is null ? NextAbove(position) ?? Next : record.Last + 1;
        }

        return position;
    }

    private FeedRecord? FindRecent(ulong position) =>
        LastRecent(record => record.First <= position) is { } found && position <= found.Last ? found : null;

    /// <summary>Returns the last of the leading <see cref="Recent"/> records that pass a test; null if the first one fails.</summary>
    private FeedRecord? LastRecent(Func<FeedRecord, bool> isBefore)
    {
        if (Recent.Count == 0 || !isBefore(Recent[0])) return null;
        var (low, high) = (0, Recent.Count - 1);
        while (low < high)
        {
            var middle = (low + high + 1) / 2;
            if (isBefore(Recent[middle])) low = middle;
            else high = middle - 1;
        }

        return Recent[low];
    }

    /// <summary>Reads a record and moves the address behind it. Returns null at the end of its file.</summary>
    public byte[]? ReadAt(ref RecordAddress place, out byte kind)
    {
        if (Disk.Read(place, out kind) is not { } body) return null;
        place = RecordLog.After(place, body.Length);
        return body;
    }
}

/// <summary>A file of the feed.</summary>
/// <param name="File">Its index in the log.</param>
/// <param name="First">Its first position.</param>
/// <param name="End">The position after its last one, if that is known.</param>
internal readonly record struct FeedFile(long File, ulong First, ulong? End = null);

/// <summary>Where a reader of the feed is.</summary>
internal sealed class FeedCursor
{
    /// <summary>Gets or sets the last record that was found.</summary>
    public FeedRecord? Record { get; set; }

    /// <summary>Gets or sets the address behind it in the log.</summary>
    public RecordAddress Next { get; set; }

    /// <summary>Gets or sets the <see cref="FeedIndex.Generation"/> of that record.</summary>
    public long Generation { get; set; }
}

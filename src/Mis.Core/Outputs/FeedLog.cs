using Massif.Replicated.Feeds;
using Massif.Storage;

namespace Massif.Mis.Core.Outputs;

/// <summary>The feed on the disk of one replica: which entry has which position.</summary>
/// <remarks>
/// The log has its own files, because it goes on through all epochs. It needs no sync of its own: after a crash the replica makes the last
/// entries again from its journal. A file of the log ends where a later one begins, so what was written after a point to which the replica
/// went back does not count.
/// </remarks>
internal sealed class FeedLog
{
    private const int FileBytes = 1024 * 1024;
    private const int RecentMax = 8_192; // Records in memory. What is not among them is surely written.
    private const byte EntriesKind = 1;
    private const byte MemoryKind = 2;

    /// <summary>Most bytes of alarms and decisions in memory: 32 MiB.</summary>
    public const long RecentBytesMax = 32 * 1024 * 1024;

    private readonly SegmentLog _log;
    private readonly long _limitBytes;
    private readonly List<(long File, ulong First)> _files = []; // Ascending in both.
    private readonly List<FeedRecord> _recent = []; // Ascending.
    private readonly Func<ReadOnlyMemory<byte>> _memory;
    private bool _mustRoll;
    private long _recentBytes;

    /// <summary>Opens the log.</summary>
    /// <param name="disk">The disk of the replica.</param>
    /// <param name="limitBytes">Size limit in bytes; the oldest files are deleted first.</param>
    /// <param name="memory">Returns what every file begins with, and <see cref="Note"/> repeats.</param>
    public FeedLog(IDisk disk, long limitBytes, Func<ReadOnlyMemory<byte>> memory)
    {
        (_log, _limitBytes, _memory) = (SegmentLog.Open(disk, "feed", FileBytes), limitBytes, memory);
        Next = 1;
        for (var file = _log.OldestFile; file > 0 && file <= _log.NewestFile; file++)
        {
            var place = SegmentLog.FirstOf(file);
            while (ReadAt(ref place, out var kind) is { } body)
            {
                if (kind != EntriesKind) continue;
                Begin(file, FeedRecord.FirstOf(body));
                break;
            }
        }

        if (_log.NewestFile == 0) return;
        _log.Scan(SegmentLog.FirstOf(_files.Count > 0 ? _files[^1].File : _log.NewestFile), (_, kind, body) =>
        {
            if (kind == MemoryKind) Remembered = body.ToArray();
            else Next = FeedRecord.Read(body).Last + 1;
        });
    }

    /// <summary>Gets what was noted last before this start; empty if nothing was.</summary>
    public ReadOnlyMemory<byte> Remembered { get; private set; }

    /// <summary>Gets the position of the next entry.</summary>
    public ulong Next { get; private set; }

    /// <summary>Gets the lowest position whose entry is here; that of the next one if there is none.</summary>
    public ulong Low => _files.Count > 0 ? _files[0].First : Next;

    /// <summary>Appends entries. They replace what was written at their positions before the replica went back.</summary>
    public void Append(FeedRecord record)
    {
        if (record.First != Next)
        {
            if (record.First < Next) ForgetRecent(_recent.Count);
            _mustRoll = true;
        }

        if (_mustRoll || _log.NeedsRoll || _log.NewestFile == 0)
        {
            _log.Roll(log => log.Append(MemoryKind, _memory()));
            Begin(_log.NewestFile, record.First);
            _mustRoll = false;
            while (_log.TotalBytes > _limitBytes && _files.Count > 1 && _log.DropOldest())
                _files.RemoveAll(file => file.File < _log.OldestFile);
        }

        _log.Append(EntriesKind, record.ToBytes());
        Next = record.Last + 1;
        _recent.Add(record);
        _recentBytes += BytesOf(record);
        if (_recent.Count > RecentMax || _recentBytes > RecentBytesMax) ForgetRecent((_recent.Count + 1) / 2);
    }

    /// <summary>Writes what has changed in the memory about gateways.</summary>
    public void Note()
    {
        if (_log.NewestFile > 0) _log.Append(MemoryKind, _memory());
    }

    /// <summary>Returns the record with a position; null if it is not here (any more).</summary>
    /// <param name="position">The position.</param>
    /// <param name="cursor">Where the last record of the same reader ended, so that reading on is quick.</param>
    public FeedRecord? Find(ulong position, FeedCursor cursor)
    {
        if (cursor.Record is { } last && last.First <= position && position <= last.Last) return last;
        if (position >= Next) return null;
        if (_recent.Count > 0 && _recent[0].First <= position) return cursor.Record = FindRecent(position);
        var index = _files.FindLastIndex(file => file.First <= position);
        if (index < 0) return null;
        var file = _files[index].File;
        var place = cursor.Record is { } before && before.Last < position && cursor.Next.FileIndex == file
            ? cursor.Next
            : SegmentLog.FirstOf(file);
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
        var index = _files.FindIndex(file => file.First > position);
        return index < 0 ? null : _files[index].First;
    }

    /// <summary>Returns the first position whose agreed time is not before a time; that of the next entry if there is none.</summary>
    /// <param name="time">Nanoseconds since 1970 UTC.</param>
    public ulong FirstSince(long time)
    {
        // The last file that begins before the time.
        var (low, high) = (0, _files.Count - 1);
        while (low < high)
        {
            var middle = (low + high + 1) / 2;
            if (Find(_files[middle].First, new()) is { } first && first.Entries[0].Head.Time < time) low = middle;
            else high = middle - 1;
        }

        var cursor = new FeedCursor();
        var position = _files.Count > 0 ? _files[low].First : Next;
        while (position < Next)
        {
            var record = Find(position, cursor);
            if (record?.Entries[0].Head.Time >= time) break; // A record is from one cut, so it has one time.
            position = record is null ? NextAbove(position) ?? Next : record.Last + 1;
        }

        return position;
    }

    private FeedRecord? FindRecent(ulong position)
    {
        var (low, high) = (0, _recent.Count - 1);
        while (low < high)
        {
            var middle = (low + high + 1) / 2;
            if (_recent[middle].First <= position) low = middle;
            else high = middle - 1;
        }

        return position <= _recent[low].Last ? _recent[low] : null;
    }

    private void ForgetRecent(int count)
    {
        foreach (var record in _recent.Take(count)) _recentBytes -= BytesOf(record);
        _recent.RemoveRange(0, count);
    }

    private static long BytesOf(FeedRecord record) => record.Entries.Sum(entry => (long)entry.Data.Length);

    private void Begin(long file, ulong first)
    {
        _files.RemoveAll(older => older.First >= first);
        _files.Add((file, first));
    }

    private byte[]? ReadAt(ref RecordAddress place, out byte kind)
    {
        if (_log.Read(place, out kind, out var body) != LogReadResult.Read) return null;
        place = SegmentLog.After(place, body.Length);
        return body;
    }
}

/// <summary>Where a reader of the feed is.</summary>
internal sealed class FeedCursor
{
    /// <summary>Gets or sets the last record that was found.</summary>
    public FeedRecord? Record { get; set; }

    /// <summary>Gets or sets the address behind it in the log.</summary>
    public RecordAddress Next { get; set; }
}

using System.Buffers.Binary;
using Massif.Replicated.Feeds;
using Massif.Storage;

namespace Massif.Mis.Core.Feeds;

/// <summary>The feed on the disk of one replica: which entry has which position.</summary>
/// <remarks>
/// The log has its own files, because it goes on through all epochs. It needs no sync of its own: after a crash the replica makes the last
/// entries again from its journal. A file of the log ends where a later one begins, so what was written after a point to which the replica
/// went back does not count.
/// </remarks>
internal sealed class FeedLog
{
    /// <summary>The size at which a file is full, in bytes.</summary>
    public const int FileBytes = 1024 * 1024;

    private const int RecentMax = 8_192; // Records in memory. What is not among them is surely written.
    private const int UnwrittenMax = 16;
    private const byte MemoryKind = 2;
    private const byte HoleKind = 3; // Where the file before ends, if this one follows a hole. Only before a chained record.
    private const byte ClearedKind = 4; // The files before this one are void, and it was not retention that deleted them.
    private const byte PurgedKind = 5; // The position of the next entry, because a purge has left no file with entries.

    /// <summary>Most bytes of alarms and decisions in memory: 32 MiB.</summary>
    public const long RecentBytesMax = 32 * 1024 * 1024;

    private readonly RecordLog _log;
    private readonly long _limitBytes;
    private readonly long _ceiling; // After the limit was lowered, the size up to which the log waits for the archive.
    private readonly Func<ReadOnlyMemory<byte>> _memory;
    private readonly List<FeedRecord> _unwritten = [];
    private FeedCursor? _replay = new(); // Null once this start has written a record.
    private bool _mustRoll;
    private long _recentBytes;
    private long _firstFile = 1; // Retention has deleted nothing while this file exists.

    /// <summary>Opens the log.</summary>
    /// <param name="disk">The disk of the replica.</param>
    /// <param name="limitBytes">Size limit in bytes; the oldest files are deleted first.</param>
    /// <param name="memory">Returns what every file begins with, and <see cref="Note"/> repeats.</param>
    public FeedLog(IDisk disk, long limitBytes, Func<ReadOnlyMemory<byte>> memory)
    {
        (_log, _limitBytes, _memory) = (RecordLog.Open(disk, "feed", FileBytes), limitBytes, memory);
        _ceiling = _log.TotalBytes > limitBytes + (2 * FileBytes) ? _log.TotalBytes + limitBytes : 0;
        Index = new(_log.Reader, [], [], 1);
        for (var file = _log.OldestFile; file > 0 && file <= _log.NewestFile; file++)
        {
            var place = RecordLog.FirstOf(file);
            ulong? end = null;
            while (Index.ReadAt(ref place, out var kind) is { } body)
            {
                if (kind == HoleKind) end = BinaryPrimitives.ReadUInt64LittleEndian(body);
                if (kind == ClearedKind) BeginAgain(file);
                if (kind == PurgedKind)
                    (Index, _firstFile) = (Index with { Next = BinaryPrimitives.ReadUInt64LittleEndian(body) }, 0);
                if (kind != FeedIndex.EntriesKind) continue;
                if (end is not null) EndFile(end.Value);
                Begin(file, FeedRecord.FirstOf(body));
                break;
            }
        }

        if (_log.NewestFile == 0) return;
        _mustRoll = Index.Files.Count == 0 || Index.Files[^1].File != _log.NewestFile; // A crash left it without entries.
        _log.Scan(RecordLog.FirstOf(Index.Files.Count > 0 ? Index.Files[^1].File : _log.NewestFile), (_, kind, body) =>
        {
            if (kind == MemoryKind) Remembered = body.ToArray();
            else if (kind == FeedIndex.EntriesKind) Index = Index with { Next = FeedRecord.Read(body).Last + 1 };
        });
    }

    /// <summary>Gets what was noted last before this start; empty if nothing was.</summary>
    public ReadOnlyMemory<byte> Remembered { get; private set; }

    /// <summary>Gets the position of the next entry.</summary>
    public ulong Next => Index.Next;

    /// <summary>Gets the current index, which later appends do not change.</summary>
    public FeedIndex Index { get; private set; }

    /// <summary>Gets the lowest position whose entry is here; that of the next one if there is none.</summary>
    public ulong Low => Index.Low;

    /// <summary>Gets the position below which retention has deleted everything.</summary>
    public ulong Retained => _log.OldestFile > _firstFile ? Low : 1;

    /// <summary>Gets or sets the first position that the archive has not stored. A lowered limit does not delete it.</summary>
    public ulong Unarchived { get; set; } = ulong.MaxValue;

    /// <summary>Gets or sets the first position that an output needs. The limit does not delete it.</summary>
    public ulong Unforwarded { get; set; } = ulong.MaxValue;

    private bool IsOldestNeeded =>
        Index.Files[1].First > Unforwarded || (_log.TotalBytes <= _ceiling && Index.Files[1].First > Unarchived);

    /// <summary>Appends entries. They replace what was written at their positions before the replica went back.</summary>
    /// <param name="record">The entries.</param>
    /// <param name="mayWait">Whether it can stay in memory until <see cref="Flush"/>. Each write costs the disk a whole page.</param>
    public void Append(FeedRecord record, bool mayWait = false)
    {
        // Writing a replayed record again would discard the later ones. If the epoch then ends, no journal replays them any more.
        if (_replay is not null && Find(record.First, _replay) is { } stored && IsSame(stored.ToBytes(), record.ToBytes())) return;
        _replay = null;
        if (record.First != Next)
        {
            if (record.First < Next) ForgetRecent(Index.Recent.Count);
            _mustRoll = true;
        }

        if (_mustRoll || _log.NeedsRoll || _log.NewestFile == 0)
        {
            Flush();
            mayWait = false; // A file is known by its first record.
            _log.Roll(log => log.Append(MemoryKind, _memory()));
            if (record.First > Next && record.Previous is not null) NoteHole();
            EndFile(Next);
            Begin(_log.NewestFile, record.First);
            _mustRoll = false;
            while (_log.TotalBytes > _limitBytes && Index.Files.Count > 1 && !IsOldestNeeded && _log.DropOldest())
                Index = Index with { Files = Index.Files.RemoveAll(file => file.File < _log.OldestFile) };
        }

        _unwritten.Add(record);
        if (!mayWait || _unwritten.Count == UnwrittenMax) Flush();
        Index = Index with { Next = record.Last + 1, Recent = Index.Recent.Add(record) };
        _recentBytes += BytesOf(record);
        if (Index.Recent.Count > RecentMax || _recentBytes > RecentBytesMax) ForgetRecent((Index.Recent.Count + 1) / 2);
    }

    /// <summary>Writes the records that wait.</summary>
    public void Flush()
    {
        foreach (var record in _unwritten) _log.Append(FeedIndex.EntriesKind, record.ToBytes());
        _unwritten.Clear();
    }

    /// <summary>Deletes all entries. The memory about gateways stays.</summary>
    public void Clear()
    {
        _unwritten.Clear();
        _log.Roll(log => log.Append(MemoryKind, _memory()));
        _log.Append(ClearedKind, new byte[1]);
        _log.DropBefore(_log.NewestFile);
        BeginAgain(_log.NewestFile);
        _recentBytes = 0;
        _replay = null;
        _mustRoll = true;
    }

    /// <summary>Makes the next entry begin a new file, and returns the index of the current one.</summary>
    public long CloseFile()
    {
        Flush();
        _mustRoll = true;
        _replay = null;
        return _log.NewestFile;
    }

    /// <summary>Deletes the files up to one that <see cref="CloseFile"/> returned when the feed had this head.</summary>
    public void DropThrough(long file, ulong head)
    {
        if (_log.NewestFile == file)
        {
            var next = new byte[sizeof(ulong)];
            BinaryPrimitives.WriteUInt64LittleEndian(next, head + 1);
            _log.Roll(log => log.Append(MemoryKind, _memory()));
            _log.Append(PurgedKind, next);
            Index = Index with { Next = head + 1 };
        }

        _log.DropBefore(file + 1);
        _firstFile = 0; // Nothing before the remaining entries may be fetched again.
        Index = Index with { Files = Index.Files.RemoveAll(one => one.File <= file) };
        ForgetRecent(Index.Recent.Count(record => record.First < Low));
    }

    /// <summary>Writes what has changed in the memory about gateways.</summary>
    public void Note()
    {
        if (_log.NewestFile > 0) _log.Append(MemoryKind, _memory());
    }

    /// <inheritdoc cref="FeedIndex.Find"/>
    public FeedRecord? Find(ulong position, FeedCursor cursor) => Index.Find(position, cursor);

    /// <summary>Returns the position after which all entries are here, and not older than an agreed time.</summary>
    public ulong PositionBefore(long time)
    {
        var (before, after) = (Low - 1, Next);
        while (before + 1 < after)
        {
            var middle = before + ((after - before) / 2);
            if (Find(middle, new())?[middle].Head.Time >= time) after = middle;
            else before = middle;
        }

        return before;
    }

    /// <summary>Returns the ranges up to a head that were skipped, newest first, each with the link to its last record.</summary>
    public IEnumerable<FeedHole> FindHoles(ulong head, FeedLink link)
    {
        if (Next <= head) yield return new(Next, head, link);
        for (var i = Index.Files.Count - 1; i >= 0; i--)
        {
            var after = Index.Files[i].First;
            var first = i == 0 ? Retained : Index.Files[i - 1].End ?? after;
            if (first >= after || first > head) continue;
            if (after > head) yield return new(first, head, link);
            else if (Find(after, new())?.Previous is { } previous) yield return new(first, after - 1, previous);
        }
    }

    private void BeginAgain(long file)
    {
        _firstFile = file;
        Index = new(_log.Reader, [], [], 1) { Generation = file };
    }

    private void NoteHole()
    {
        var end = new byte[sizeof(ulong)];
        BinaryPrimitives.WriteUInt64LittleEndian(end, Next);
        _log.Append(HoleKind, end);
    }

    private void EndFile(ulong end)
    {
        if (Index.Files is [.., var last]) Index = Index with { Files = Index.Files.Replace(last, last with { End = end }) };
    }

    private void ForgetRecent(int count)
    {
        foreach (var record in Index.Recent.Take(count)) _recentBytes -= BytesOf(record);
        Index = Index with { Recent = Index.Recent.RemoveRange(0, count) };
    }

    private static bool IsSame(ReadOnlyMemory<byte> one, ReadOnlyMemory<byte> other) => one.Span.SequenceEqual(other.Span);

    /// <summary>Returns the bytes of data in the entries of a record.</summary>
    public static long BytesOf(FeedRecord record) => record.Entries.Sum(entry => (long)entry.Data.Length);

    private void Begin(long file, ulong first) =>
        Index = Index with { Files = Index.Files.RemoveAll(older => older.First >= first).Add(new(file, first)) };
}

/// <summary>Positions that a replica skipped when it continued from a checkpoint.</summary>
/// <param name="First">The first one.</param>
/// <param name="Last">The last one.</param>
/// <param name="Link">The link to the record that ends there.</param>
internal readonly record struct FeedHole(ulong First, ulong Last, FeedLink Link)
{
    /// <summary>Returns what remains once its last record is here.</summary>
    public FeedHole Before(ulong first, FeedLink previous) => new(First, first - 1, previous);
}

using System.Buffers.Binary;
using System.Runtime.InteropServices;
using Massif.Reb.Wire;
using Massif.Replicated.Feeds;
using Massif.Storage;

namespace Massif.Mis.Core.Feeds;

/// <summary>The entries that outputs had yet to receive when a purge deleted the journal and the feed (F11).</summary>
/// <remarks>
/// Each purge writes them all again, in new files, and then deletes the older files. A record has the epoch of the last
/// recovery, the lengths of its parts, a record of the feed with one entry, the indexes of the erased events, and the payload.
/// A <see cref="SkippedRun"/> is one record with a blank entry, whose payload is its last position and its readers.
/// Only the host's thread may use it.
/// </remarks>
internal sealed class OutputBacklog
{
    /// <summary>The number of entries that it can always take.</summary>
    public const int MaxEntries = 256 * 1024;

    /// <summary>The most records, which bounds the index in memory. A skipped run can precede each entry.</summary>
    public const int MaxRecords = 2 * MaxEntries;

    /// <summary>An upper bound for the bytes per entry of the index, and of that of a copy under way.</summary>
    public const int IndexBytes = 160;

    private const byte WithPayload = 1, WithoutPayload = 2, Skipped = 3;
    private const int HeadBytes = 3 * sizeof(int);

    private readonly RecordLog _log;
    private List<BacklogRecord> _index = []; // Ascending, without overlaps.
    private (RecordAddress Address, byte Kind, byte[] Body)? _lastRead; // A reader asks for each position of a run.

    /// <summary>Opens it on the disk of a replica.</summary>
    public OutputBacklog(IDisk disk, long limitBytes)
    {
        _log = RecordLog.Open(disk, "backlog", 4 * FeedLog.FileBytes);
        LimitBytes = limitBytes;
        var found = new List<BacklogRecord>();
        _log.Scan((address, kind, body) =>
        {
            var first = FeedRecord.FirstOf(body[HeadBytes..]);
            var last = kind == Skipped ? BinaryPrimitives.ReadUInt64LittleEndian(body[EndsOf(body).Missing..]) : first;
            found.Add(new(first, last, address, body.Length));
        });

        // A crash can leave a part of a copy beside the one before it.
        foreach (var record in found.OrderBy(one => one.First).ThenByDescending(one => one.Address))
            if (record.Last > Last) _index.Add(record with { First = Math.Max(record.First, Last + 1) });
    }

    /// <summary>Gets the most bytes of entries.</summary>
    public long LimitBytes { get; }

    /// <summary>Gets the lowest position; the highest number if it is empty.</summary>
    public ulong First => _index.Count == 0 ? ulong.MaxValue : _index[0].First;

    /// <summary>Gets the highest position; 0 if it is empty.</summary>
    public ulong Last => _index.Count == 0 ? 0 : _index[^1].Last;

    /// <summary>Gets a number that changes whenever files are deleted, which voids a copy that is under way.</summary>
    public int Generation { get; private set; }

    /// <summary>Returns the entry at a position; null if it is not here.</summary>
    /// <param name="position">The position.</param>
    /// <param name="restart">The last recovery, which has given the later positions to other entries.</param>
    public CarriedEntry? Find(ulong position, (uint Epoch, ulong Position) restart)
    {
        if (position > Last || FindFrom(position) is not { } place || place.First > position) return null;
        if (Read(place.Address) is not var (_, kind, body)) return null;
        var isCurrent = BinaryPrimitives.ReadUInt32LittleEndian(body) == restart.Epoch;
        var last = isCurrent ? place.Last : Math.Min(place.Last, restart.Position);
        if (position > last) return null;

        var ends = EndsOf(body);
        var record = FeedRecord.Read(body.AsSpan(HeadBytes..ends.Record)) with { First = position };
        if (kind == Skipped)
        {
            var readers = MemoryMarshal.Cast<byte, long>(body.AsSpan(ends.Missing + sizeof(ulong))).ToArray();
            return new(record, new(record[position], ReadOnlyMemory<byte>.Empty) { Skipped = new(last, readers) });
        }

        var missing = MemoryMarshal.Cast<byte, ushort>(body.AsSpan(ends.Record..ends.Missing)).ToArray();
        var entry = new OutputEntry(record[position], Missing: missing.Length == 0 ? null : missing);
        return new(record, kind == WithPayload ? entry with { Payload = body.AsMemory(ends.Missing) } : entry);
    }

    /// <summary>Returns the lowest position above one that is here; null if there is none.</summary>
    public ulong? NextAbove(ulong position) => FindFrom(position + 1) is { } next ? Math.Max(next.First, position + 1) : null;

    /// <summary>Begins a copy in a new file, and returns the index of that file.</summary>
    public long BeginCopy()
    {
        if (_log.Files > 0) _log.Roll();
        return _log.NewestFile;
    }

    /// <summary>Appends an entry, or the skipped run that it begins, to a copy.</summary>
    public BacklogRecord Append(ulong position, long eventsBefore, OutputEntry entry, uint restartEpoch)
    {
        var kind = entry.Skipped is not null ? Skipped : entry.Payload is null ? WithoutPayload : WithPayload;
        if (entry.Skipped is { } run) entry = new(BlankBatch(entry.Entry), ToBytes(run)) { Skipped = run };
        var record = new FeedRecord(position, eventsBefore, [entry.Entry]).ToBytes();
        var missing = MemoryMarshal.AsBytes<ushort>(entry.Missing);
        byte[] head = [.. new byte[HeadBytes], .. record, .. missing];
        BinaryPrimitives.WriteUInt32LittleEndian(head, restartEpoch);
        BinaryPrimitives.WriteInt32LittleEndian(head.AsSpan(4), record.Length);
        BinaryPrimitives.WriteInt32LittleEndian(head.AsSpan(8), missing.Length);
        var payload = entry.Payload.GetValueOrDefault().ToArray();
        if (_log.NeedsRoll) _log.Roll();
        return new(position, entry.Skipped?.Last ?? position, _log.Append(kind, head, payload), head.Length + payload.Length);
    }

    /// <summary>Replaces the contents with a copy that is durable.</summary>
    public void Commit(long firstFile, List<BacklogRecord> index)
    {
        _log.DropBefore(firstFile);
        (_index, _lastRead) = (index, null);
        Generation++;
    }

    /// <summary>Deletes all entries.</summary>
    public void Clear() => Commit(BeginCopy(), []);

    private static (int Record, int Missing) EndsOf(ReadOnlySpan<byte> body)
    {
        var record = HeadBytes + BinaryPrimitives.ReadInt32LittleEndian(body[4..]);
        return (record, record + BinaryPrimitives.ReadInt32LittleEndian(body[8..]));
    }

    // A search for the next batch ends at it, and so need not visit a whole run.
    private static FeedEntry BlankBatch(in FeedEntry entry) =>
        new(OutputEntries.Blank(entry).Head with { Kind = OutputItemKind.Batch }, 0, default);

    private static byte[] ToBytes(SkippedRun run)
    {
        byte[] bytes = [.. new byte[sizeof(ulong)], .. MemoryMarshal.AsBytes<long>(run.Readers)];
        BinaryPrimitives.WriteUInt64LittleEndian(bytes, run.Last);
        return bytes;
    }

    /// <summary>Returns the first record that ends at or after a position.</summary>
    private BacklogRecord? FindFrom(ulong position)
    {
        var (low, high) = (0, _index.Count);
        while (low < high)
        {
            var middle = (low + high) / 2;
            if (_index[middle].Last < position) low = middle + 1;
            else high = middle;
        }

        return low < _index.Count ? _index[low] : null;
    }

    private (RecordAddress Address, byte Kind, byte[] Body)? Read(RecordAddress address)
    {
        if (_lastRead?.Address == address) return _lastRead;
        return _lastRead = _log.Read(address, out var kind, out var body) == LogReadResult.Read ? (address, kind, body) : null;
    }
}

/// <summary>Where the backlog has some positions, and in how many bytes.</summary>
internal readonly record struct BacklogRecord(ulong First, ulong Last, RecordAddress Address, int Bytes);

/// <summary>Successive positions that the backlog does not keep, because no output that was behind needed them.</summary>
/// <param name="Last">The last one.</param>
/// <param name="Readers">The <see cref="OutputSession.Reader"/> of each such output. For any other, they are gone.</param>
internal sealed record SkippedRun(ulong Last, long[] Readers);

/// <summary>An entry of the backlog.</summary>
/// <param name="Record">A record of the feed with only that entry.</param>
/// <param name="Entry">The entry with its payload.</param>
internal sealed record CarriedEntry(FeedRecord Record, OutputEntry Entry);

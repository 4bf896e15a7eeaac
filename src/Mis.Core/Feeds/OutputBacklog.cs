using System.Buffers.Binary;
using System.Runtime.InteropServices;
using Massif.Domain;
using Massif.Reb.Wire;
using Massif.Replicated.Feeds;
using Massif.Storage;

namespace Massif.Mis.Core.Feeds;

/// <summary>What a purge of the journal and the feed has kept: the newest entries, and what outputs lacked (F11).</summary>
/// <remarks>
/// Each purge writes them all again, in new files, and then deletes the older files. A record has the epoch of the last
/// recovery, the lengths of its parts, a record of the feed with one entry, the indexes of the erased events, and the payload.
/// A <see cref="SkippedRun"/> is one record with a blank entry, whose payload is its last position and its readers.
/// Only the host's thread may use it, except for <see cref="FindRecent"/> and <see cref="NextRecentAbove"/>.
/// </remarks>
internal sealed class OutputBacklog
{
    /// <summary>The number of entries that it can always take, besides the <see cref="RecentEntries"/>.</summary>
    public const int MaxEntries = 256 * 1024;

    /// <summary>The most records, which bounds the index in memory. A skipped run can precede each entry.</summary>
    public const int MaxRecords = 2 * MaxEntries;

    /// <summary>An upper bound for the bytes per entry of the index, and of that of a copy under way.</summary>
    public const int IndexBytes = 160;

    private const byte WithPayload = 1, WithoutPayload = 2, Skipped = 3, ForOutputs = 4;
    private const int HeadBytes = 3 * sizeof(int);

    private readonly RecordLog _log;
    private volatile Contents _contents;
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
            var entry = kind == ForOutputs ? FeedRecord.Read(body[HeadBytes..EndsOf(body).Record])[first] : default;
            found.Add(new(first, last, address, body.Length, kind == Skipped, EmptiedOf(kind, entry)));
        });

        // A crash can leave a part of a copy beside the one before it.
        var index = new List<BacklogRecord>();
        foreach (var record in found.OrderBy(one => one.First).ThenByDescending(one => one.Address))
        {
            var next = index.Count == 0 ? 1 : index[^1].Last + 1;
            if (record.Last >= next) index.Add(record with { First = Math.Max(record.First, next) });
        }

        _contents = new(index);
    }

    /// <summary>Gets the most bytes of entries, besides the <see cref="RecentEntries"/>.</summary>
    public long LimitBytes { get; }

    /// <summary>Gets the lowest position; the highest number if it is empty.</summary>
    public ulong First => _contents.Index is [var first, ..] ? first.First : ulong.MaxValue;

    /// <summary>Gets the highest position; 0 if it is empty.</summary>
    public ulong Last => _contents.Index is [.., var last] ? last.Last : 0;

    /// <summary>Gets a number that changes whenever files are deleted, which voids a copy that is under way.</summary>
    public int Generation { get; private set; }

    /// <summary>Returns the entry at a position; null if it is not here.</summary>
    /// <param name="position">The position.</param>
    /// <param name="restart">The last recovery, which has given the later positions to other entries.</param>
    public CarriedEntry? Find(ulong position, (uint Epoch, ulong Position) restart)
    {
        if (_contents.Find(position) is not { } place || Read(place.Address) is not var (_, kind, body)) return null;
        return Decode(position, place, kind, body, restart);
    }

    /// <summary>Like <see cref="Find"/> on any thread, but only after the last skipped run.</summary>
    public CarriedEntry? FindRecent(ulong position, (uint Epoch, ulong Position) restart)
    {
        var contents = _contents;
        if (position <= contents.LastSkipped || contents.Find(position) is not { } place) return null;
        return _log.Reader.Read(place.Address, out var kind) is { } body ? Decode(position, place, kind, body, restart) : null;
    }

    /// <summary>Returns the lowest position above one that is here; null if there is none.</summary>
    public ulong? NextAbove(ulong position) => _contents.NextAbove(position);

    /// <summary>The same for <see cref="FindRecent"/>.</summary>
    public ulong? NextRecentAbove(ulong position)
    {
        var contents = _contents;
        return contents.NextAbove(Math.Max(position, contents.LastSkipped));
    }

    /// <summary>Returns the bytes of the entry at a position; 0 if it is not here.</summary>
    public int SizeOf(ulong position) => _contents.Find(position) is { IsSkipped: false } place ? place.Bytes : 0;

    /// <summary>Returns the position of a tenant's last entry that <see cref="OutputEntry.IsEmptied"/>; 0 for none.</summary>
    public ulong FindLastEmptied(ushort tenant) => _contents.Index.FindLast(record => record.EmptiedOf == tenant).Last;

    /// <summary>Begins a copy in a new file, and returns the index of that file.</summary>
    public long BeginCopy()
    {
        if (_log.Files > 0) _log.Roll();
        return _log.NewestFile;
    }

    /// <summary>Appends an entry, or the skipped run that it begins, to a copy.</summary>
    public BacklogRecord Append(ulong position, long eventsBefore, OutputEntry entry, uint restartEpoch)
    {
        var kind = entry switch
        {
            { Skipped: not null } => Skipped,
            { MayQuoteErased: true } => ForOutputs,
            { Payload: null } => WithoutPayload,
            _ => WithPayload,
        };
        if (entry.Skipped is { } run) entry = new(BlankBatch(entry.Entry), ToBytes(run)) { Skipped = run };
        var record = new FeedRecord(position, eventsBefore, [entry.Entry]).ToBytes();
        var missing = MemoryMarshal.AsBytes<ushort>(entry.Missing);
        byte[] head = [.. new byte[HeadBytes], .. record, .. missing];
        BinaryPrimitives.WriteUInt32LittleEndian(head, restartEpoch);
        BinaryPrimitives.WriteInt32LittleEndian(head.AsSpan(4), record.Length);
        BinaryPrimitives.WriteInt32LittleEndian(head.AsSpan(8), missing.Length);
        var payload = entry.Payload.GetValueOrDefault().ToArray();
        if (_log.NeedsRoll) _log.Roll();
        var address = _log.Append(kind, head, payload);
        var last = entry.Skipped?.Last ?? position;
        return new(position, last, address, head.Length + payload.Length, kind == Skipped, EmptiedOf(kind, entry.Entry));
    }

    /// <summary>Replaces the contents with a copy that is durable. Its index must not change afterwards.</summary>
    public void Commit(long firstFile, List<BacklogRecord> index)
    {
        _contents = new(index); // First, so that a reader who finds a file deleted can try again.
        _lastRead = null;
        _log.DropBefore(firstFile);
        Generation++;
    }

    /// <summary>Deletes all entries.</summary>
    public void Clear() => Commit(BeginCopy(), []);

    private static CarriedEntry? Decode(
        ulong position, in BacklogRecord place, byte kind, byte[] body, (uint Epoch, ulong Position) restart)
    {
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
        var entry = new OutputEntry(record[position], Missing: missing.Length == 0 ? null : missing)
        {
            MayQuoteErased = kind == ForOutputs,
        };
        return new(record, kind == WithPayload ? entry with { Payload = body.AsMemory(ends.Missing) } : entry);
    }

    private static ushort EmptiedOf(byte kind, in FeedEntry entry) =>
        kind == ForOutputs && entry.Data.IsEmpty ? entry.Head.Tenant : DomainTenant.Nobody;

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

    private (RecordAddress Address, byte Kind, byte[] Body)? Read(RecordAddress address)
    {
        if (_lastRead?.Address == address) return _lastRead;
        return _lastRead = _log.Read(address, out var kind, out var body) == LogReadResult.Read ? (address, kind, body) : null;
    }

    /// <summary>The records of one copy. Immutable.</summary>
    /// <param name="Index">Ascending, without overlaps.</param>
    private sealed record Contents(List<BacklogRecord> Index)
    {
        public ulong LastSkipped { get; } = Index.FindLast(record => record.IsSkipped).Last;

        public BacklogRecord? Find(ulong position) => FindFrom(position) is { } place && place.First <= position ? place : null;

        public ulong? NextAbove(ulong position) =>
            FindFrom(position + 1) is { } next ? Math.Max(next.First, position + 1) : null;

        /// <summary>Returns the first record that ends at or after a position.</summary>
        private BacklogRecord? FindFrom(ulong position)
        {
            if (Index.Count == 0 || position > Index[^1].Last) return null;
            var (low, high) = (0, Index.Count);
            while (low < high)
            {
                var middle = (low + high) / 2;
                if (Index[middle].Last < position) low = middle + 1;
                else high = middle;
            }

            return Index[low];
        }
    }
}

/// <summary>Where the backlog has some positions, and in how many bytes.</summary>
/// <remarks><c>EmptiedOf</c> is the tenant of an emptied entry, and otherwise <see cref="DomainTenant.Nobody"/>.</remarks>
internal readonly record struct BacklogRecord(
    ulong First, ulong Last, RecordAddress Address, int Bytes, bool IsSkipped, ushort EmptiedOf);

/// <summary>Successive older positions that the backlog does not keep, because no lagging output needed them.</summary>
/// <param name="Last">The last one.</param>
/// <param name="Readers">The <see cref="OutputSession.Reader"/> of each such output. For any other, they are gone.</param>
internal sealed record SkippedRun(ulong Last, long[] Readers);

/// <summary>An entry of the backlog.</summary>
/// <param name="Record">A record of the feed with only that entry.</param>
/// <param name="Entry">The entry with its payload.</param>
internal sealed record CarriedEntry(FeedRecord Record, OutputEntry Entry);

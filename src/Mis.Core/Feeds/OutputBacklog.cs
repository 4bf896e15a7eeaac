using System.Buffers.Binary;
using System.Runtime.InteropServices;
using Massif.Replicated.Feeds;
using Massif.Storage;

namespace Massif.Mis.Core.Feeds;

/// <summary>The entries that outputs had yet to receive when a purge deleted the journal and the feed (F11).</summary>
/// <remarks>
/// Each purge writes them all again, in new files, and then deletes the older files. A record has the epoch of the last
/// recovery, the lengths of its parts, a record of the feed with one entry, the indexes of the erased events, and the payload.
/// Only the host's thread may use it.
/// </remarks>
internal sealed class OutputBacklog
{
    /// <summary>The most entries, which bounds the index in memory.</summary>
    public const int MaxEntries = 256 * 1024;

    /// <summary>An upper bound for the bytes per entry of the index, and of that of a copy under way.</summary>
    public const int IndexBytes = 160;

    private const byte WithPayload = 1, WithoutPayload = 2;
    private const int HeadBytes = 3 * sizeof(int);

    private readonly RecordLog _log;
    private Dictionary<ulong, RecordAddress> _index = [];

    /// <summary>Opens it on the disk of a replica.</summary>
    public OutputBacklog(IDisk disk, long limitBytes)
    {
        _log = RecordLog.Open(disk, "backlog", 4 * FeedLog.FileBytes);
        LimitBytes = limitBytes;
        _log.Scan((address, _, body) => _index[FeedRecord.FirstOf(body[HeadBytes..])] = address);
        Use(_index);
    }

    /// <summary>Gets the most bytes of entries.</summary>
    public long LimitBytes { get; }

    /// <summary>Gets the lowest position; the highest number if it is empty.</summary>
    public ulong First { get; private set; }

    /// <summary>Gets the highest position; 0 if it is empty.</summary>
    public ulong Last { get; private set; }

    /// <summary>Gets a number that changes whenever files are deleted, which voids a copy that is under way.</summary>
    public int Generation { get; private set; }

    /// <summary>Returns the entry at a position; null if it is not here.</summary>
    /// <param name="position">The position.</param>
    /// <param name="restart">The last recovery, which has given the later positions to other entries.</param>
    public CarriedEntry? Find(ulong position, (uint Epoch, ulong Position) restart)
    {
        if (position > Last || !_index.TryGetValue(position, out var address)) return null;
        if (_log.Read(address, out var kind, out var body) != LogReadResult.Read) return null;
        if (BinaryPrimitives.ReadUInt32LittleEndian(body) != restart.Epoch && position > restart.Position) return null;
        var recordEnd = HeadBytes + BinaryPrimitives.ReadInt32LittleEndian(body.AsSpan(4));
        var missingEnd = recordEnd + BinaryPrimitives.ReadInt32LittleEndian(body.AsSpan(8));
        var record = FeedRecord.Read(body.AsSpan(HeadBytes..recordEnd));
        var missing = MemoryMarshal.Cast<byte, ushort>(body.AsSpan(recordEnd..missingEnd)).ToArray();
        var entry = new OutputEntry(record[position], Missing: missing.Length == 0 ? null : missing);
        return new(record, kind == WithPayload ? entry with { Payload = body.AsMemory(missingEnd) } : entry);
    }

    /// <summary>Returns the lowest position above one that is here; null if there is none.</summary>
    public ulong? NextAbove(ulong position) => _index.Keys.Min(one => one > position ? one : (ulong?)null);

    /// <summary>Begins a copy in a new file, and returns the index of that file.</summary>
    public long BeginCopy()
    {
        if (_log.Files > 0) _log.Roll();
        return _log.NewestFile;
    }

    /// <summary>Appends an entry to a copy. Returns its address and its size.</summary>
    public (RecordAddress Address, int Bytes) Append(ulong position, long eventsBefore, in OutputEntry entry, uint restartEpoch)
    {
        var record = new FeedRecord(position, eventsBefore, [entry.Entry]).ToBytes();
        var missing = MemoryMarshal.AsBytes<ushort>(entry.Missing);
        byte[] head = [.. new byte[HeadBytes], .. record, .. missing];
        BinaryPrimitives.WriteUInt32LittleEndian(head, restartEpoch);
        BinaryPrimitives.WriteInt32LittleEndian(head.AsSpan(4), record.Length);
        BinaryPrimitives.WriteInt32LittleEndian(head.AsSpan(8), missing.Length);
        var payload = entry.Payload.GetValueOrDefault().ToArray();
        if (_log.NeedsRoll) _log.Roll();
        return (_log.Append(entry.Payload is null ? WithoutPayload : WithPayload, head, payload), head.Length + payload.Length);
    }

    /// <summary>Replaces the contents with a copy that is durable.</summary>
    public void Commit(long firstFile, Dictionary<ulong, RecordAddress> index)
    {
        _log.DropBefore(firstFile);
        Use(index);
    }

    /// <summary>Deletes all entries.</summary>
    public void Clear() => Commit(BeginCopy(), []);

    private void Use(Dictionary<ulong, RecordAddress> index)
    {
        _index = index;
        First = index.Keys.DefaultIfEmpty(ulong.MaxValue).Min();
        Last = index.Keys.DefaultIfEmpty().Max();
        Generation++;
    }
}

/// <summary>An entry of the backlog.</summary>
/// <param name="Record">A record of the feed with only that entry.</param>
/// <param name="Entry">The entry with its payload.</param>
internal sealed record CarriedEntry(FeedRecord Record, OutputEntry Entry);

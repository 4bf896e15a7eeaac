using System.Buffers.Binary;
using System.Collections.Concurrent;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Replicated.Feeds;
using Massif.Storage;

namespace Massif.Mis.Core.Feeds;

/// <summary>The records and batches that a replica fetched to fill the holes of its <see cref="FeedLog"/>.</summary>
/// <remarks>
/// A record is written after its batches. It is readable only after <see cref="Publish"/> has found it in the chain, because a disaster
/// recovery reuses positions. Only the host's thread may change the store, and any thread may read what is published.
/// </remarks>
internal sealed class RefillStore
{
    /// <summary>The most entries in the store, which bounds its index in memory.</summary>
    public const int MaxEntries = 256 * 1024;

    /// <summary>An upper bound for the index's bytes per entry.</summary>
    public const int IndexBytes = 512;

    private const long MinBytes = 4 * FeedLog.FileBytes, MaxBytes = 1L << 30;
    private const byte RecordKind = 1, BatchKind = 2;
    private const int BatchPrefix = sizeof(ulong) + Digest.Length; // The position and the hash of the payload.

    private readonly RecordLog _log;
    private readonly long _limitBytes;
    private readonly Dictionary<Digest, Stored> _records = [];
    private readonly Dictionary<Digest, RecordAddress> _payloads = [];
    private readonly Dictionary<long, (ulong Highest, int Entries)> _files = [];
    private readonly ConcurrentDictionary<ulong, RecordAddress> _byPosition = [];
    private readonly ConcurrentDictionary<(StreamIncarnation, ulong), RecordAddress> _bySeq = [];
    private volatile Cached? _cached;
    private int _entries;

    public RefillStore(IDisk disk, long limitBytes)
    {
        _log = RecordLog.Open(disk, "refill", FeedLog.FileBytes);
        _limitBytes = Math.Clamp(limitBytes, MinBytes, MaxBytes);
        _log.Scan(Index);
    }

    /// <summary>Appends a verified record.</summary>
    public void AddRecord(ReadOnlyMemory<byte> bytes) => Append(RecordKind, bytes.ToArray());

    /// <summary>Appends the verified payload of the batch at a position.</summary>
    public void AddBatch(ulong position, in Digest hash, ReadOnlySpan<byte> payload)
    {
        var body = new byte[BatchPrefix + payload.Length];
        BinaryPrimitives.WriteUInt64LittleEndian(body, position);
        hash.Write(body.AsSpan(sizeof(ulong)));
        payload.CopyTo(body.AsSpan(BatchPrefix));
        Append(BatchKind, body);
    }

    /// <summary>Makes the stored records at the end of a hole readable, and returns the rest of the hole. They must be durable.</summary>
    public FeedHole Publish(FeedHole hole)
    {
        while (hole.First <= hole.Last && _records.TryGetValue(hole.Link.Digest, out var stored))
        {
            foreach (var head in stored.Batches)
                if (_payloads.TryGetValue(head.PayloadHash, out var address)) _bySeq[(head.Source, head.Seq)] = address;
            for (var position = stored.First; position <= hole.Last; position++) _byPosition[position] = stored.Address;
            hole = hole.Before(stored.First, stored.Previous);
        }

        return hole;
    }

    /// <summary>Makes everything unreadable until it is published again.</summary>
    public void Unpublish()
    {
        _byPosition.Clear();
        _bySeq.Clear();
    }

    /// <summary>Returns the record with a position; null if it is not here.</summary>
    public FeedRecord? Find(ulong position)
    {
        if (!_byPosition.TryGetValue(position, out var address)) return null;
        if (_cached is { } cached && cached.Address == address) return cached.Record;
        return _log.Reader.Read(address, out _) is { } body ? (_cached = new(address, FeedRecord.Read(body))).Record : null;
    }

    /// <summary>Returns the lowest position above one that is here; null if there is none.</summary>
    public ulong? NextAbove(ulong position) => _byPosition.Min(one => one.Key > position ? one.Key : (ulong?)null);

    /// <summary>Returns the payload of a batch; null if it is not here.</summary>
    public ReadOnlyMemory<byte>? ReadPayload(StreamIncarnation source, ulong seq)
    {
        if (!_bySeq.TryGetValue((source, seq), out var address) || _log.Reader.Read(address, out _) is not { } body) return null;
        return body.AsMemory(BatchPrefix);
    }

    /// <summary>Returns whether there is space for a position, if necessary by deleting lower ones.</summary>
    public bool TryReserve(ulong position)
    {
        while (_log.TotalBytes >= _limitBytes || _entries >= MaxEntries)
            if (!DropBelow(position)) return false;
        return true;
    }

    /// <summary>Deletes everything.</summary>
    public void Clear()
    {
        if (_files.Count > 0) _log.Roll();
        while (_files.Count > 0 && DropBelow(ulong.MaxValue)) _cached = null;
    }

    /// <summary>Deletes the oldest file if it holds only positions below this one.</summary>
    public bool DropBelow(ulong position)
    {
        var file = _log.OldestFile;
        var (highest, entries) = _files.GetValueOrDefault(file);
        if (highest >= position || !_log.DropOldest()) return false;
        _files.Remove(file);
        _entries -= entries;
        Forget(_records, stored => stored.Address.FileIndex == file);
        Forget(_payloads, address => address.FileIndex == file);
        Forget(_byPosition, address => address.FileIndex == file);
        Forget(_bySeq, address => address.FileIndex == file);
        return true;
    }

    private static void Forget<TKey, TValue>(IDictionary<TKey, TValue> index, Func<TValue, bool> isDeleted)
        where TKey : notnull
    {
        foreach (var (key, value) in index)
            if (isDeleted(value)) index.Remove(key);
    }

    private void Append(byte kind, byte[] body)
    {
        if (_log.NeedsRoll) _log.Roll();
        Index(_log.Append(kind, body), kind, body);
    }

    private void Index(RecordAddress address, byte kind, ReadOnlySpan<byte> body)
    {
        var (highest, entries) = _files.GetValueOrDefault(address.FileIndex);
        if (kind == BatchKind)
        {
            _payloads[Digest.Read(body[sizeof(ulong)..])] = address;
            _files[address.FileIndex] = (Math.Max(highest, BinaryPrimitives.ReadUInt64LittleEndian(body)), entries);
            return;
        }

        var record = FeedRecord.Read(body);
        var batches = record.Entries.Select(entry => entry.Head).Where(head => head.Kind == OutputItemKind.Batch);
        _records[Digest.Of(body)] = new(address, record.First, record.Previous.GetValueOrDefault(), [.. batches]);
        _files[address.FileIndex] = (Math.Max(highest, record.Last), entries + record.Entries.Count);
        _entries += record.Entries.Count;
    }

    private sealed record Cached(RecordAddress Address, FeedRecord Record);

    private sealed record Stored(RecordAddress Address, ulong First, FeedLink Previous, OutputItemHead[] Batches);
}

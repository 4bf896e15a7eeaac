using System.Buffers;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Storage;

namespace Massif.Reb.Protocols.Broadcast;

/// <summary>Stores the payloads of batches: in memory until they are durable and delivered, then only in the log.</summary>
/// <remarks>
/// If a source equivocates, a replica holds two payloads of one instance, so payloads are identified by their digest. After delivery
/// only one remains. Addresses are in memory until a page of the journal has them. So for each incarnation, memory has the addresses
/// of one interval and of batches whose delivery is not durable. Above the memory limit, durable payloads are removed from memory
/// early.
/// </remarks>
internal sealed class PayloadStore(Journal journal, int interval, long memoryBytesMax) : IIndexPart
{
    /// <summary>
    /// Most bytes of pages for one sync, 1 MiB, exceeded by at most one page. After damage, all pages may have to be written again.
    /// </summary>
    private const int PagesBytesMax = 1024 * 1024;

    private const int IndexEntryBytes = 11 + 8 + Digest.Length + 12 + 1;

    private readonly Dictionary<StreamIncarnation, Dictionary<ulong, Entry>> _incarnations = [];
    private readonly DeliveredPages _pages = new(journal, interval);
    private readonly Queue<(StreamIncarnation Incarnation, ulong Last)> _full = new();
    private readonly Queue<Entry> _held = new();
    private long _heldBytes;

    /// <summary>Gets how many bytes of payloads are in memory.</summary>
    public long HeldBytes => _heldBytes;

    /// <inheritdoc />
    public byte Number => (byte)BroadcastRecord.Payload;

    /// <inheritdoc />
    public void Save(IBufferWriter<byte> destination)
    {
        _pages.Save(destination);
        foreach (var (incarnation, entries) in _incarnations)
            foreach (var (seq, first) in entries) Save(incarnation, seq, first, destination);
    }

    /// <inheritdoc />
    public void Load(ref WireReader reader, long droppedFile)
    {
        _pages.Load(ref reader);
        while (reader.Ok && !reader.Rest.IsEmpty)
        {
            var (incarnation, seq) = (reader.Incarnation(), reader.UInt64());
            var entry = new Entry(reader.Digest(), RecordFormat.ReadAddress(ref reader), record: 0);
            Put(new(0, incarnation.Stream, incarnation.Number, seq), entry);
            entry.IsDelivered = reader.Byte() != 0;
        }

        Forget(droppedFile);
    }

    /// <summary>
    /// Appends a batch to the journal, or copies it to a new position. It stays in memory until it is durable there and delivered.
    /// </summary>
    public RecordAddress Store(in InstanceId instance, in Digest digest, in EncodedBatch batch)
    {
        var address = journal.Append((byte)BroadcastRecord.Payload, batch.Header, batch.Payload);
        var entry = new Entry(digest, address, journal.LastRecord) { Header = batch.Header, Payload = batch.Payload };
        Put(instance, entry);
        _held.Enqueue(entry);
        _heldBytes += entry.Bytes;
        return address;
    }

    /// <summary>Adds a payload that a scan of the log found.</summary>
    public void AddStored(in InstanceId instance, in Digest digest, RecordAddress address) =>
        Put(instance, new(digest, address, record: 0));

    /// <summary>Takes a record that a scan of the journal found. Only payloads, deliveries and pages matter here.</summary>
    public void Index(BroadcastRecord kind, ReadOnlySpan<byte> body, RecordAddress address)
    {
        switch (kind)
        {
            case BroadcastRecord.Payload when ReplicaFrames.TryReadPayload(body, out var header):
                AddStored(header.Instance, Digest.Of(body[..BatchHeader.Length]), address);
                break;
            case BroadcastRecord.Delivered:
                var delivered = BroadcastRecords.ReadDelivered(body);
                KeepOnly(delivered.Instance, delivered.Digest);
                break;
            case BroadcastRecord.Page: AddStoredPage(body, address); break;
            case BroadcastRecord.HeldPayload:
                // A vote rests on this payload, so damage must be known before the votes are restored.
                var held = BroadcastRecords.ReadHeldPayload(body).Address;
                if (held.FileIndex < journal.Index.LoadedBefore) journal.Read(held);
                break;
            default: break; // State records are read later, during restore.
        }
    }

    public bool TryGetHeld(in InstanceId instance, in Digest digest, out ReadOnlyMemory<byte> payload)
    {
        payload = default;
        if (Find(instance, digest) is not { Bytes: > 0 } entry) return false;
        payload = entry.Payload;
        return true;
    }

    /// <summary>Adds a page that a scan of the log found, and removes its addresses from memory.</summary>
    /// <remarks>
    /// A page is ignored if it has another interval, or if it refers to a batch that the scan did not find because of damage. The
    /// scan itself has found the batches, and they are written into a new page.
    /// </remarks>
    private void AddStoredPage(ReadOnlySpan<byte> body, RecordAddress address)
    {
        var (incarnation, first, batches) = BroadcastRecords.ReadPage(body);
        if (batches.Length != interval || first != _pages.FirstOf(first) || !_incarnations.TryGetValue(incarnation, out var entries))
            return;
        if (!_pages.Has(incarnation, first))
        {
            if (!WereFound(entries, first, batches)) return;
            _pages.AddStored(incarnation, first, batches, address);
        }

        ForgetPage(entries, first);
    }

    /// <summary>The delivery of a batch is durable. If it is the last of its page, the page can be written.</summary>
    public void OnDelivered(StreamIncarnation incarnation, ulong seq)
    {
        if (seq == _pages.LastOf(seq)) _full.Enqueue((incarnation, seq));
    }

    /// <summary>An incarnation was restored up to a seq. Pages that a crash prevented can be written now.</summary>
    public void OnRestored(StreamIncarnation incarnation, ulong delivered)
    {
        if (!_incarnations.TryGetValue(incarnation, out var entries)) return;
        foreach (var last in entries.Keys.Select(_pages.LastOf).Where(last => last <= delivered).Distinct().Order())
            _full.Enqueue((incarnation, last));
    }

    /// <summary>
    /// Writes pages that are complete and whose payloads are durable, but only a limited number of bytes at a time. The rest is
    /// written when these pages are durable.
    /// </summary>
    public void WritePages()
    {
        var bytes = 0;
        for (var left = _full.Count; left > 0 && bytes < PagesBytesMax; left--)
        {
            var (incarnation, last) = _full.Dequeue();
            if (!_incarnations.TryGetValue(incarnation, out var entries)) continue;
            if (IsDurable(entries, last)) bytes += WritePage(incarnation, entries, last);
            else _full.Enqueue((incarnation, last)); // A snapshot has copied some of its payloads.
        }

        LetGo();
    }

    public bool TryGetAddress(in InstanceId instance, in Digest digest, out RecordAddress address)
    {
        address = default;
        if (Find(instance, digest) is { } entry) address = entry.Address;
        else if (_pages.TryFind(instance.Incarnation, instance.Seq, out var batch) && batch.Digest == digest) address = batch.Address;
        return address != default;
    }

    /// <summary>Returns whether a payload of the instance is stored, with any digest.</summary>
    public bool Knows(in InstanceId instance) => TryGetDigest(instance.Incarnation, instance.Seq, out _);

    /// <summary>Returns the digest of a delivered batch.</summary>
    public bool TryGetDigest(StreamIncarnation incarnation, ulong seq, out Digest digest)
    {
        digest = default;
        if (First(incarnation, seq) is { } entry) digest = entry.Digest;
        else if (_pages.TryFind(incarnation, seq, out var batch)) digest = batch.Digest;
        else return false;
        return true;
    }

    /// <summary>Returns whether a batch is known to be delivered with this digest.</summary>
    public bool HasDelivered(StreamIncarnation incarnation, ulong seq, in Digest digest) =>
        DeliveredDigest(incarnation, seq) == digest;

    /// <summary>Reads the payload of an instance that has this digest.</summary>
    public bool TryRead(in InstanceId instance, in Digest digest, out EncodedBatch batch)
    {
        if (Find(instance, digest) is { Bytes: > 0 } entry)
        {
            batch = new(entry.Header, entry.Payload);
            return true;
        }

        batch = default;
        return TryGetAddress(instance, digest, out var address) && TryRead(address, out batch);
    }

    /// <summary>
    /// Reads a delivered payload. One that is only stored may be another one than was decided, because its source equivocated.
    /// </summary>
    public bool TryRead(StreamIncarnation incarnation, ulong seq, out EncodedBatch batch)
    {
        batch = default;
        return DeliveredDigest(incarnation, seq) is { } digest
            && TryRead(new InstanceId(0, incarnation.Stream, incarnation.Number, seq), digest, out batch);
    }

    /// <summary>Returns where a delivered payload is, without reading it.</summary>
    public StoredBatch? Locate(StreamIncarnation incarnation, ulong seq)
    {
        if (First(incarnation, seq) is null && _pages.Locate(incarnation, seq) is { } inPage) return inPage;
        if (DeliveredDigest(incarnation, seq) is not { } digest) return null;
        var delivered = new InstanceId(0, incarnation.Stream, incarnation.Number, seq);
        if (Find(delivered, digest) is { Bytes: > 0 } held) return new(new(held.Header, held.Payload), new(journal.Epoch, held.Address));
        return TryGetAddress(delivered, digest, out var address) ? new(journal, address) : null;
    }

    private Digest? DeliveredDigest(StreamIncarnation incarnation, ulong seq) =>
        First(incarnation, seq)?.IsDelivered != false && TryGetDigest(incarnation, seq, out var digest) ? digest : null;

    /// <summary>
    /// An instance is delivered with this digest. Other payloads of the source for this instance are not needed any more.
    /// </summary>
    public void KeepOnly(in InstanceId instance, in Digest digest)
    {
        var delivered = Find(instance, digest);
        if (delivered is not null) delivered.IsDelivered = true;
        if (First(instance.Incarnation, instance.Seq) is not { } first || (first.Other is null && first.Digest == digest)) return;
        for (var entry = first; entry is not null; entry = entry.Other) entry.IsDone |= entry != delivered;
        if (delivered is null)
        {
            _incarnations[instance.Incarnation].Remove(instance.Seq); // The delivered payload is lost; the other one must not replace it.
        }
        else
        {
            delivered.Other = null;
            _incarnations[instance.Incarnation][instance.Seq] = delivered;
        }

        LetGo();
    }

    public void Drop(in InstanceId instance)
    {
        if (First(instance.Incarnation, instance.Seq) is not { } entry) return;
        entry.IsDone = true;
        LetGo();
    }

    /// <summary>
    /// An incarnation skipped a gap with a checkpoint. Held payloads in the gap were not decided here and are not needed.
    /// </summary>
    public void RemoveGap(StreamIncarnation incarnation, ulong delivered, ulong seq)
    {
        if (!_incarnations.TryGetValue(incarnation, out var entries)) return;
        foreach (var held in entries.Keys.Where(held => held > delivered && held <= seq).ToList()) Remove(entries, held);
        LetGo();
    }

    /// <summary>Removes all payloads from memory, when the journal is durable and only read from now on.</summary>
    public void ReleaseMemory()
    {
        foreach (var entry in _held) entry.IsDone = true;
        OnDurable();
    }

    /// <summary>More of the journal is durable.</summary>
    public void OnDurable()
    {
        _pages.OnDurable();
        LetGo();
    }

    /// <summary>
    /// Returns the lowest seq of an incarnation from which all delivered batches are stored; the next seq if there is none. Stored
    /// payloads above the last delivery do not count, because lower ones may still arrive.
    /// </summary>
    public ulong HeldFrom(StreamIncarnation incarnation, ulong delivered)
    {
        var entries = _incarnations.GetValueOrDefault(incarnation) ?? [];
        for (var from = delivered + 1; ;)
        {
            var to = from;
            while (from > 1 && entries.ContainsKey(from - 1)) from--; // A page in between may be damaged or have another interval.
            from = _pages.HeldFrom(incarnation, from);
            if (from == to) return from;
        }
    }

    /// <summary>
    /// Removes the entries in files up to this one. Returns the highest lost seq of each incarnation that lost batches.
    /// </summary>
    public Dictionary<StreamIncarnation, ulong> Forget(long fileIndex)
    {
        var lost = new Dictionary<StreamIncarnation, ulong>();
        _pages.Forget(fileIndex, lost);
        foreach (var (incarnation, entries) in _incarnations)
        {
            ulong highest = 0;
            foreach (var (seq, first) in entries)
            {
                // Of two payloads, the later one was decided; or both are undecided and were copied.
                if (first.Address.FileIndex > fileIndex || first.Other?.Address.FileIndex > fileIndex) continue;
                highest = Math.Max(highest, seq);
                Remove(entries, seq);
            }

            if (highest > 0) lost[incarnation] = Math.Max(lost.GetValueOrDefault(incarnation), highest);
            if (entries.Count == 0) _incarnations.Remove(incarnation);
        }

        return lost;
    }

    private static void Save(StreamIncarnation incarnation, ulong seq, Entry entry, IBufferWriter<byte> destination)
    {
        if (entry.Other is { } earlier) Save(incarnation, seq, earlier, destination);
        var writer = new WireWriter(destination.GetSpan(IndexEntryBytes));
        writer.Incarnation(incarnation);
        writer.UInt64(seq);
        writer.Digest(entry.Digest);
        RecordFormat.Write(ref writer, entry.Address);
        writer.Byte(entry.IsDelivered ? (byte)1 : (byte)0);
        destination.Advance(writer.Written);
    }

    private bool TryRead(RecordAddress address, out EncodedBatch batch)
    {
        batch = default;
        if (journal.Read(address) is not { } body || body.Length <= BatchHeader.Length) return false;
        batch = new(body.AsMemory(0, BatchHeader.Length), body.AsMemory(BatchHeader.Length));
        return true;
    }

    /// <summary>
    /// Removes payloads from memory: durable and delivered ones in the order of arrival, and above the limit all durable ones.
    /// </summary>
    private void LetGo()
    {
        while (_held.TryPeek(out var first) && first.Record <= journal.DurableRecord && (first.IsDone || _heldBytes > memoryBytesMax))
        {
            _held.Dequeue();
            _heldBytes -= first.Bytes;
            (first.Header, first.Payload) = (default, default);
        }
    }

    private Entry? First(StreamIncarnation incarnation, ulong seq) =>
        _incarnations.TryGetValue(incarnation, out var entries) && entries.TryGetValue(seq, out var entry) ? entry : null;

    private Entry? Find(in InstanceId instance, in Digest digest)
    {
        var entry = First(instance.Incarnation, instance.Seq);
        while (entry is not null && entry.Digest != digest) entry = entry.Other;
        return entry;
    }

    private void Put(in InstanceId instance, Entry entry)
    {
        if (!_incarnations.TryGetValue(instance.Incarnation, out var entries)) _incarnations.Add(instance.Incarnation, entries = []);
        entry.IsDelivered = Find(instance, entry.Digest)?.IsDelivered == true; // It is copied to a new position.
        if (entries.TryGetValue(instance.Seq, out var first)) entry.Other = Without(first, entry.Digest);
        entries[instance.Seq] = entry;
    }

    private bool IsDurable(Dictionary<ulong, Entry> entries, ulong last)
    {
        for (var seq = _pages.FirstOf(last); seq <= last; seq++)
            if (entries.TryGetValue(seq, out var entry) && entry.Record > journal.DurableRecord) return false;
        return true;
    }

    private bool WereFound(Dictionary<ulong, Entry> entries, ulong first, DeliveredBatch[] batches)
    {
        for (var i = 0; i < batches.Length; i++)
        {
            if (!_pages.IsHere(batches[i])) continue;
            var entry = entries.GetValueOrDefault(first + (ulong)i);
            while (entry is not null && entry.Address != batches[i].Address) entry = entry.Other;
            if (entry?.Digest != batches[i].Digest) return false;
        }

        return true;
    }

    /// <summary>Writes a page. After that, its addresses are not needed in memory.</summary>
    private int WritePage(StreamIncarnation incarnation, Dictionary<ulong, Entry> entries, ulong last)
    {
        var (first, bytes) = (_pages.FirstOf(last), 0);
        if (!_pages.Has(incarnation, last))
        {
            var page = new DeliveredBatch[interval];
            for (var i = 0; i < page.Length; i++)
                if (entries.TryGetValue(first + (ulong)i, out var entry)) page[i] = new(entry.Digest, entry.Address);
            bytes = _pages.Write(incarnation, first, page);
        }

        ForgetPage(entries, first);
        return bytes;
    }

    private void ForgetPage(Dictionary<ulong, Entry> entries, ulong first)
    {
        for (var i = 0; i < interval; i++) Remove(entries, first + (ulong)i);
    }

    /// <summary>Returns the payloads of an instance except the one with this digest.</summary>
    private static Entry? Without(Entry first, in Digest digest)
    {
        if (first.Digest == digest)
        {
            first.IsDone = true;
            return first.Other;
        }

        if (first.Other is { } other) first.Other = Without(other, digest);
        return first;
    }

    private static void Remove(Dictionary<ulong, Entry> entries, ulong seq)
    {
        if (!entries.Remove(seq, out var first)) return;
        for (var entry = first; entry is not null; entry = entry.Other) entry.IsDone = true;
    }

    private sealed class Entry(Digest digest, RecordAddress address, long record)
    {
        public Digest Digest => digest;

        public RecordAddress Address => address;

        /// <summary>Gets the number of its record since this start; 0 if it was restored.</summary>
        public long Record => record;

        /// <summary>Gets or sets another payload that the source claimed for the same instance.</summary>
        public Entry? Other { get; set; }

        /// <summary>Gets or sets whether the instance was delivered with it.</summary>
        public bool IsDelivered { get; set; }

        /// <summary>Gets or sets whether it may be removed from memory: it is delivered, copied, or not needed.</summary>
        public bool IsDone { get; set; }

        public ReadOnlyMemory<byte> Header { get; set; }

        public ReadOnlyMemory<byte> Payload { get; set; }

        public int Bytes => Header.Length + Payload.Length;
    }
}

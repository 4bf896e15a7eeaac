using System.Buffers;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Storage;

namespace Massif.Reb.Protocols.Broadcast;

/// <summary>
/// The index of delivered batches in the journal. It has one page per interval of seqs, with the digests and addresses of the batches
/// (R11).
/// </summary>
/// <remarks>
/// A page is a journal record, written when all its batches are durable. Only the positions of the pages are in memory, so the size
/// of the journal is not limited by an index in memory. The last pages that were read are cached, because a peer that catches up
/// requests the batches that were just announced to it.
/// </remarks>
internal sealed class DeliveredPages(Journal journal, int interval)
{
    private const int Cached = 8;
    private const int IndexEntryBytes = 8 + 12 + 8 + 8;

    private const long NoFile = long.MaxValue;

    private readonly Dictionary<StreamIncarnation, List<Page>> _incarnations = [];
    private readonly Queue<(RecordAddress Address, DeliveredBatch[] Batches)> _cache = [];
    private readonly Queue<(long Record, Page Page)> _unsynced = [];

    /// <summary>Returns the first seq of the page that a seq is in; pages end at the multiples of the interval.</summary>
    public ulong FirstOf(ulong seq) => seq - ((seq - 1) % (ulong)interval);

    /// <summary>Returns the last seq of the page that a seq is in.</summary>
    public ulong LastOf(ulong seq) => FirstOf(seq) + (ulong)interval - 1;

    public bool Has(StreamIncarnation incarnation, ulong seq) => Find(incarnation, seq) is not null;

    /// <summary>
    /// Writes a page. A batch without an address was never here. Until the page is durable, it can be read only from memory. Returns
    /// its length in bytes.
    /// </summary>
    public int Write(StreamIncarnation incarnation, ulong first, DeliveredBatch[] batches)
    {
        Invariant.Holds(batches.Length == interval && first == FirstOf(first) && !Has(incarnation, first));
        var body = BroadcastRecords.Page(incarnation, first, batches);
        var page = Add(incarnation, first, batches, journal.Append((byte)BroadcastRecord.Page, body));
        page.Unsynced = batches;
        _unsynced.Enqueue((journal.LastRecord, page));
        return body.Length;
    }

    public void OnDurable()
    {
        while (_unsynced.TryPeek(out var first) && first.Record <= journal.DurableRecord) _unsynced.Dequeue().Page.Unsynced = null;
    }

    /// <summary>Adds a page that is already in the journal.</summary>
    public void AddStored(StreamIncarnation incarnation, ulong first, DeliveredBatch[] batches, RecordAddress address)
    {
        Invariant.Holds(batches.Length == interval && first == FirstOf(first) && !Has(incarnation, first));
        Add(incarnation, first, batches, address);
    }

    /// <summary>Returns whether the journal has a batch: it was stored here, and retention has not deleted its file.</summary>
    public bool IsHere(in DeliveredBatch batch) => batch.Address.FileIndex != 0 && batch.Address.FileIndex >= journal.OldestFile;

    /// <summary>Reads the entry of one delivered batch; false if it is in no page, or the page cannot be read.</summary>
    public bool TryFind(StreamIncarnation incarnation, ulong seq, out DeliveredBatch batch)
    {
        batch = default;
        if (Find(incarnation, seq) is not { } page || (page.Unsynced ?? Read(page.Address)) is not { } batches) return false;
        batch = batches[(int)(seq - page.First)];
        return IsHere(batch);
    }

    /// <summary>Locates a batch without reading its page from disk. Null if that is not possible or not necessary.</summary>
    public StoredBatch? Locate(StreamIncarnation incarnation, ulong seq) =>
        Find(incarnation, seq) is { Unsynced: null } page && seq >= page.HeldFrom && !_cache.Any(one => one.Address == page.Address)
            ? new(journal, page.Address, (int)(seq - page.First))
            : null;

    /// <summary>Returns the lowest seq from which the pages have every batch up to a seq that is not in a page itself.</summary>
    public ulong HeldFrom(StreamIncarnation incarnation, ulong from)
    {
        while (from > 1 && Find(incarnation, from - 1) is { } page)
        {
            from = Math.Min(from, page.HeldFrom);
            if (page.HeldFrom > page.First) break;
        }

        return from;
    }

    /// <summary>
    /// Removes the entries in files up to this one, and adds the highest lost seq of each incarnation. A page of a slow stream can
    /// refer to later files too; these entries stay.
    /// </summary>
    public void Forget(long fileIndex, Dictionary<StreamIncarnation, ulong> lost)
    {
        foreach (var (incarnation, pages) in _incarnations)
        {
            foreach (var page in pages)
            {
                if (page.LowestFile > fileIndex) continue;
                Measure(page, page.Address.FileIndex > fileIndex ? page.Unsynced ?? Read(page.Address) ?? [] : []);
                lost[incarnation] = Math.Max(lost.GetValueOrDefault(incarnation), page.HeldFrom - 1);
            }

            pages.RemoveAll(page => page.LowestFile == NoFile);
            if (pages.Count == 0) _incarnations.Remove(incarnation);
        }
    }

    /// <summary>Writes the positions of all pages into the index of the journal.</summary>
    public void Save(IBufferWriter<byte> destination)
    {
        var writer = new WireWriter(destination.GetSpan(4 + _incarnations.Values.Sum(pages => 11 + 4 + (pages.Count * IndexEntryBytes))));
        writer.UInt32((uint)_incarnations.Count);
        foreach (var (incarnation, pages) in _incarnations)
        {
            writer.Incarnation(incarnation);
            writer.UInt32((uint)pages.Count);
            foreach (var page in pages)
            {
                writer.UInt64(page.First);
                RecordFormat.Write(ref writer, page.Address);
                writer.UInt64(page.HeldFrom);
                writer.Int64(page.LowestFile);
            }
        }

        destination.Advance(writer.Written);
    }

    /// <summary>Reads what <see cref="Save"/> wrote.</summary>
    public void Load(ref WireReader reader)
    {
        for (var left = reader.UInt32(); left > 0; left--)
        {
            var pages = _incarnations[reader.Incarnation()] = [];
            for (var count = reader.UInt32(); count > 0; count--)
            {
                var page = new Page(reader.UInt64(), RecordFormat.ReadAddress(ref reader));
                (page.HeldFrom, page.LowestFile) = (reader.UInt64(), reader.Int64());
                pages.Add(page);
            }
        }
    }

    private Page Add(StreamIncarnation incarnation, ulong first, DeliveredBatch[] batches, RecordAddress address)
    {
        if (!_incarnations.TryGetValue(incarnation, out var pages)) _incarnations.Add(incarnation, pages = []);
        var page = new Page(first, address);
        Measure(page, batches);
        var place = pages.Count;
        while (place > 0 && pages[place - 1].First > first) place--; // At the end, unless it replaces a damaged page.
        pages.Insert(place, page);
        return page;
    }

    /// <summary>Calculates which batches of a page the journal still has.</summary>
    private void Measure(Page page, DeliveredBatch[] batches)
    {
        (page.HeldFrom, page.LowestFile) = (page.First + (ulong)interval, NoFile);
        for (var i = batches.Length - 1; i >= 0; i--)
        {
            if (!IsHere(batches[i])) continue;
            page.LowestFile = Math.Min(page.LowestFile, batches[i].Address.FileIndex);
            if (page.HeldFrom == page.First + (ulong)i + 1) page.HeldFrom--;
        }
    }

    private Page? Find(StreamIncarnation incarnation, ulong seq)
    {
        if (!_incarnations.TryGetValue(incarnation, out var pages)) return null;
        var (low, high, first) = (0, pages.Count - 1, FirstOf(seq));
        while (low <= high)
        {
            var middle = (low + high) / 2;
            if (pages[middle].First == first) return pages[middle];
            if (pages[middle].First < first) low = middle + 1;
            else high = middle - 1;
        }

        return null;
    }

    private DeliveredBatch[]? Read(RecordAddress address)
    {
        foreach (var cached in _cache)
            if (cached.Address == address) return cached.Batches;
        if (journal.Read(address) is not { } body) return null;
        var batches = BroadcastRecords.ReadPage(body).Batches;
        if (_cache.Count == Cached) _cache.Dequeue();
        _cache.Enqueue((address, batches));
        return batches;
    }

    private sealed class Page(ulong first, RecordAddress address)
    {
        public ulong First => first;

        /// <summary>
        /// Gets or sets the lowest seq from which the journal has all batches of the page; the first seq after the page if the last
        /// one is missing.
        /// </summary>
        public ulong HeldFrom { get; set; }

        /// <summary>Gets or sets the oldest file with a batch of the page. The page itself is not in an older file.</summary>
        public long LowestFile { get; set; }

        public RecordAddress Address => address;

        public DeliveredBatch[]? Unsynced { get; set; }
    }
}

/// <summary>The entry of a delivered batch in the journal.</summary>
/// <param name="Digest">Digest of its header.</param>
/// <param name="Address">Address of its header and payload; file 0 if it was never here.</param>
internal readonly record struct DeliveredBatch(Digest Digest, RecordAddress Address);

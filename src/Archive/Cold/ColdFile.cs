using System.Collections;
using System.Diagnostics;
using Massif.Archive.Blocks;
using Massif.Archive.Search;
using Massif.Events;

namespace Massif.Archive;

/// <summary>The blocks of a cold object, opened for one search or copy.</summary>
internal sealed class ColdFile : ArchiveFile
{
    private const int Concurrency = 8, MaxCachedBytes = 16 * 1024;

    private readonly ColdReader _reader;
    private readonly List<ColdRow> _rows;
    private readonly List<long> _offsets;
    private readonly SearchQuestion? _question;
    private readonly CancellationToken _cancel;
    private IOException? _failure;
    private BitArray? _readable;
    private int _prefetched = -1;

    private ColdFile(ColdReader reader, ColdObject entry, List<ColdRow> rows, SearchQuestion? question, CancellationToken cancel)
        : base(entry.Channel)
    {
        (_reader, Entry, _rows, _question, _cancel) = (reader, entry, rows, question, cancel);
        foreach (var row in rows) Add(row.Head);
        _offsets = [.. Blocks.Select(block => block.Offset)];
    }

    public ColdObject Entry { get; }

    /// <summary>Gets the first positions of the blocks that its search will not read. They are added before the first read.</summary>
    public HashSet<ulong> Skipped { get; } = [];

    public override string Path => Entry.Describe();

    public override bool IsCold => true;

    /// <summary>Gets whether the store works, but has not provided the object's table, or whether its key is missing.</summary>
    public bool IsLost => _failure is ColdStoreException { IsLost: true } or MissingKeyException;

    /// <summary>Fetches the tables of objects. If that fails, the error is raised by the first read that depends on it.</summary>
    public static IEnumerable<ColdFile> Open(
        ColdReader reader, IEnumerable<ColdObject> entries, SearchQuestion? question, CancellationToken cancel)
    {
        var outage = default(ColdStoreException); // Each further request would wait for its timeout.
        foreach (var chunk in entries.Chunk(Concurrency))
        {
            var tables = Array.ConvertAll(chunk, entry => outage is null ? ReadTableAsync(entry) : Task.FromException<byte[][]>(outage));
            foreach (var (entry, table) in chunk.Zip(tables)) yield return OpenOne(entry, table);
        }

        // The cache would hide whether an object that was missing is back, and cores would differ about an altered table.
        Task<byte[][]> ReadTableAsync(ColdObject entry) => reader.Damages.Marks.KindOf(entry) is DamageKind.Absent or DamageKind.Unreadable
            ? reader.ReadAsync(entry, [ObjectFormat.TableOf(entry)], cancel)
            : reader.ReadCachedAsync(entry, ObjectFormat.TableOf(entry));

        ColdFile OpenOne(ColdObject entry, Task<byte[][]> table)
        {
            try
            {
                return new(reader, entry, ObjectFormat.ReadTable(Wait(table, question, cancel)[0]), question, cancel);
            }
            catch (IOException failure)
            {
                if (failure is ColdStoreException { IsLost: false } down) outage = down;
                return Unreadable(reader, entry, failure);
            }
        }
    }

    /// <summary>Returns a file with one unreadable block that stands for a whole object.</summary>
    public static ColdFile Unreadable(ColdReader reader, ColdObject entry, IOException failure)
    {
        var head = new BlockHead(
            (int)entry.Events, entry.First, entry.Last, entry.Ordered, entry.FirstTime, entry.LastTime, 1, 1, 1, 0,
            BlockHead.ColumnVersion);
        return new(reader, entry, [new(head, default)], null, CancellationToken.None) { _failure = failure };
    }

    public override TimeBounds KnownEventTimes => _reader.EventTimesOf(Entry);

    public override void Charge(long bytes) => ReadMeter.Current?.Charge(bytes);

    public override bool IsPermanent(IOException failure) => false; // The reader has recorded a loss.

    public override void NoteOwnTimes(long offset, TimeBounds times)
    {
        base.NoteOwnTimes(offset, times);
        if (OwnTimesOfAll() is { } all) _reader.OwnTimes.Add(Entry.Hash, Entry.Last, all);
    }

    /// <summary>Records that its events contradict the ledger or the other cores.</summary>
    public void MarkFalse() => _reader.Damages.AddFalse(Entry);

    /// <summary>Returns whether the store has lost or altered a part of a block. That can take a download of the object.</summary>
    /// <exception cref="IOException">The store does not work.</exception>
    public bool IsAltered(ArchiveBlock block)
    {
        if (_failure is not null) return false;
        _readable ??= _reader.Readable.Find(Entry) ?? FindReadable();
        return !_readable[_offsets.BinarySearch(block.Offset)];
    }

    public override void Read(long offset, Span<byte> bytes)
    {
        if (_failure is not null) throw Failed(_failure);
        try
        {
            var index = _offsets.BinarySearch(offset) is var found && found < 0 ? ~found - 1 : found;
            Read(index, offset - _offsets[index], bytes);
        }
        catch (IOException failure)
        {
            throw Failed(failure);
        }
    }

    private static byte[][] Wait(Task<byte[][]> read, SearchQuestion? question, CancellationToken cancel)
    {
        cancel.ThrowIfCancellationRequested();
        if (read.IsCompleted) return read.GetAwaiter().GetResult();
        question?.Turn?.Release();
        var began = Stopwatch.GetTimestamp();
        var parts = read.WaitAsync(cancel).GetAwaiter().GetResult();
        ReadMeter.Current?.AddWait(Stopwatch.GetElapsedTime(began));
        question?.Turn?.Yield();
        return parts;
    }

    private static void CopyOverlap(ReadOnlySpan<byte> part, long start, Span<byte> bytes, long from)
    {
        var (low, high) = (Math.Max(start, from), Math.Min(start + part.Length, from + bytes.Length));
        if (low < high) part[(int)(low - start)..(int)(high - start)].CopyTo(bytes[(int)(low - from)..]);
    }

    private IOException Failed(IOException cause) => new($"cannot read {Path}: {cause.Message}", cause);

    private BitArray FindReadable()
    {
        _question?.Turn?.ReserveMemory();
        var readable = new BitArray(_rows.ConvertAll(IsReadable).ToArray());
        _reader.Readable.Add(Entry, readable);
        return readable;
    }

    private bool IsReadable(ColdRow row)
    {
        try
        {
            var front = Wait(_reader.ReadAsync(Entry, [row.Front], _cancel), _question, _cancel)[0];
            var parts = ObjectFormat.PartsIn(row, front).Parts;
            if (parts.Count > 0) Wait(_reader.ReadAsync(Entry, parts, _cancel), _question, _cancel);
            return true;
        }
        catch (ColdStoreException failure)
        {
            return failure.IsLost ? false : throw Failed(failure);
        }
    }

    private void Read(int index, long from, Span<byte> bytes)
    {
        var row = _rows[index];
        if (from + bytes.Length > row.Head.TotalLength) throw new IOException("a part reaches beyond its block");
        var reading = _reader.ReadCachedAsync(Entry, row.Front);
        if (!reading.IsCompleted) Prefetch(index / Concurrency);
        var front = Wait(reading, _question, _cancel)[0];
        CopyOverlap(ObjectFormat.FirstIn(front), 0, bytes, from);
        var (parts, start) = ObjectFormat.PartsIn(row, front, from, from + bytes.Length);
        if (parts.Count == 0) return;
        var rest = parts is [var only] && (only.Length <= MaxCachedBytes || only.Length > bytes.Length)
            ? _reader.ReadCachedAsync(Entry, only)
            : _reader.ReadAsync(Entry, parts, _cancel);
        foreach (var part in Wait(rest, _question, _cancel))
        {
            CopyOverlap(part, start, bytes, from);
            start += part.Length;
        }
    }

    // A search reads the front of every block in its range, so those of the neighbors can share one round trip.
    private void Prefetch(int group)
    {
        if (_question is not { } wanted || Interlocked.Exchange(ref _prefetched, group) == group) return;
        foreach (var (head, front) in _rows.Skip(group * Concurrency).Take(Concurrency))
        {
            if (Skipped.Contains(head.First)) continue;
            if (head.Last >= wanted.First && head.First <= wanted.Last && wanted.ArrivalTimes.Overlaps(head.Times))
                _ = _reader.ReadCachedAsync(Entry, front);
        }
    }
}

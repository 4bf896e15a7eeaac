using System.Buffers.Binary;
using System.Numerics;
using System.Runtime.InteropServices;

namespace Massif.Events.Columns;

/// <summary>Sorts the events of batches into shapes (see <see cref="ColumnFormat"/>), and finds the words that vary in each.</summary>
internal sealed class ShapeFinder
{
    private const int RecentBits = 12;
    private const int ShapesKept = 1_024; // As objects for reuse.

    private readonly PaddedBuffer _batches = new();
    private readonly ByteSet _keys = new();
    private readonly ByteSet _distinct = new();
    private readonly PaddedBuffer _key = new();
    private readonly List<FoundEvent> _events = [];
    private readonly List<FoundShape> _shapes = [];
    private readonly List<ushort> _counts = [];
    private readonly LineWords _line = new();
    private readonly int[] _ends = new int[ColumnFormat.WordsMax + 1];
    private readonly int[] _recent = new int[1 << RecentBits]; // By a hash of header and line: the number of the last such shape plus 1.
    private ushort[] _bounds = new ushort[4096];
    private int _boundsUsed;

    public ByteSet Headers { get; } = new();

    /// <summary>Gets the copies of the batches, to which the offsets of <see cref="FoundEvent"/> refer.</summary>
    public PaddedBuffer Batches => _batches;

    /// <summary>Gets the start and the end of the variables of each event, by word, as offsets in its raw line.</summary>
    public ushort[] Bounds => _bounds;

    public ReadOnlySpan<FoundEvent> Events => CollectionsMarshal.AsSpan(_events);

    public ReadOnlySpan<FoundShape> Shapes => CollectionsMarshal.AsSpan(_shapes)[.._keys.Count];

    /// <summary>Gets the number of events in each batch.</summary>
    public ReadOnlySpan<ushort> Counts => CollectionsMarshal.AsSpan(_counts);

    /// <summary>Adds a valid batch. False if the encoding could not restore it byte for byte; nothing is added then.</summary>
    public bool TryAdd(ReadOnlySpan<byte> bytes, BatchReader batch)
    {
        if (!IsCanonical(batch)) return false;
        Span<int> headers = stackalloc int[batch.HeaderCount];
        for (var i = 0; i < headers.Length; i++) headers[i] = Headers.Add(batch.Header(i).HeaderBytes);
        var fieldsAt = _batches.Length + new BatchLayout(batch.Count, batch.HeaderCount).FieldsAt;
        var rawAt = _batches.Length + BinaryPrimitives.ReadInt32LittleEndian(bytes[EventFormat.BatchTextsAt..]);
        _batches.Append(bytes);
        for (var events = batch.GetEnumerator(); events.MoveNext();)
        {
            var view = events.Current;
            var found = new FoundEvent(0, fieldsAt, rawAt, view.Raw.Length, _boundsUsed, view.TimeObserved, view.TimeStored);
            Add(found, view, headers[events.HeaderNumber]);
            (fieldsAt, rawAt) = (fieldsAt + view.FieldBytes.Length, rawAt + view.Raw.Length);
        }

        _counts.Add((ushort)batch.Count);
        return true;
    }

    public void Clear()
    {
        Headers.Clear();
        _keys.Clear();
        _events.Clear();
        if (_shapes.Count > ShapesKept) CollectionsMarshal.SetCount(_shapes, ShapesKept);
        Array.Clear(_recent);
        _counts.Clear();
        _batches.Length = _boundsUsed = 0;
    }

    /// <summary>Returns whether a batch lists distinct headers in the order of their first use, and has only narrow events.</summary>
    private bool IsCanonical(BatchReader batch)
    {
        var used = 0;
        for (var events = batch.GetEnumerator(); events.MoveNext();)
        {
            if (events.HeaderNumber > used) return false;
            if (events.HeaderNumber == used) used++;
            var view = events.Current;
            if (EventFormat.ValuesLength(view.HeaderBytes) + view.Raw.Length > ushort.MaxValue) return false;
        }

        _distinct.Clear();
        for (var i = 0; i < used; i++)
            if (!ColumnFormat.IsNarrow(batch.Header(i).HeaderBytes) || _distinct.Add(batch.Header(i).HeaderBytes) != i) return false;
        return used > 0 && used == batch.HeaderCount;
    }

    private void Add(in FoundEvent found, in EventView view, int header)
    {
        if (_bounds.Length - _boundsUsed < LineWords.BoundsMax) Array.Resize(ref _bounds, _bounds.Length + (_bounds.Length / 2));
        var bounds = _bounds.AsSpan(_boundsUsed, LineWords.BoundsMax);
        var hash = (uint)(_line.Read(_batches.Bytes, found.RawAt, found.RawLength) + (header * 40_503)) * 0x9E37_79B1;
        ref var recent = ref _recent[hash >> (32 - RecentBits)];
        if (recent == 0 || _shapes[recent - 1].Header != header || !_shapes[recent - 1].TryAdd(found, _line, bounds, _batches.Bytes, _ends))
            recent = AddByKey(found, view, _line.Split(bounds), header) + 1;
        _events.Add(found with { Shape = recent - 1 });
        _boundsUsed += 2 * _shapes[recent - 1].Words;
    }

    private int AddByKey(in FoundEvent found, in EventView view, ReadOnlySpan<ushort> bounds, int header)
    {
        var known = _keys.Count;
        var number = _keys.Add(KeyOf(found, view, bounds, header));
        if (number == _shapes.Count) _shapes.Add(new());
        if (number == known) _shapes[number].Start(header, view, found, bounds, _batches.Bytes);
        else _shapes[number].Add(found, bounds, _batches.Bytes);
        return number;
    }

    /// <summary>Returns what all events of a shape have in common: header, field positions, and the text between words.</summary>
    private ReadOnlySpan<byte> KeyOf(in FoundEvent found, in EventView view, ReadOnlySpan<ushort> bounds, int header)
    {
        var numbers = ColumnFormat.NumberEntries(view.Mask);
        var entries = MemoryMarshal.Cast<byte, uint>(view.FieldBytes[..(ColumnFormat.EntryBytes * BitOperations.PopCount(view.Mask))]);
        var values = view.FieldBytes.Length - (ColumnFormat.EntryBytes * entries.Length);
        _key.Reserve(sizeof(int) + (8 * entries.Length) + found.RawLength);
        var (key, line) = (_key.Bytes, _batches.Bytes);
        var positions = MemoryMarshal.Cast<byte, int>(key.AsSpan());
        positions[0] = (header << 8) | (bounds.Length / 2);
        var used = 1;
        for (var i = 0; i < entries.Length; i++)
        {
            if ((numbers >> i & 1) != 0) continue;
            var start = (int)(entries[i] & 0xFFFF) - values;
            positions[used++] = _line.PositionOf(start, bounds);
            positions[used++] = _line.PositionOf(start + (int)(entries[i] >> 16), bounds);
        }

        var (length, from) = (sizeof(int) * used, 0);
        for (var i = 0; i + 1 < bounds.Length; i += 2)
        {
            var gap = bounds[i] - from;
            PaddedBuffer.Copy(line, found.RawAt + from, key, length, gap);
            key[length + gap] = ColumnFormat.Placeholder;
            (length, from) = (length + gap + 1, bounds[i + 1]);
        }

        PaddedBuffer.Copy(line, found.RawAt + from, key, length, found.RawLength - from);
        return key.AsSpan(0, length + found.RawLength - from);
    }
}

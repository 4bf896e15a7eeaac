using System.Buffers.Binary;
using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;

namespace Massif.Events.Columns;

/// <summary>Sorts the events of batches into shapes (see <see cref="ColumnFormat"/>), and finds the words that vary in each.</summary>
internal sealed class ShapeFinder
{
    private readonly PaddedBuffer _batches = new();
    private readonly ByteSet _keys = new();
    private readonly ByteSet _distinct = new();
    private readonly PaddedBuffer _key = new();
    private readonly List<FoundEvent> _events = [];
    private readonly List<FoundShape> _shapes = [];
    private readonly List<ushort> _counts = [];
    private readonly (ulong Ends, int Before)[] _ranks = new (ulong, int)[(ushort.MaxValue / 64) + 1]; // For each 64 bytes of a line.
    private ushort[] _bounds = new ushort[4096];
    private int _boundsUsed;

    public ByteSet Headers { get; } = new();

    /// <summary>Gets the copies of the batches, to which the offsets of <see cref="FoundEvent"/> refer.</summary>
    public PaddedBuffer Batches => _batches;

    /// <summary>Gets the start and the end of each word of each event, as offsets in its raw line.</summary>
    public ushort[] Bounds => _bounds;

    public ReadOnlySpan<FoundEvent> Events => CollectionsMarshal.AsSpan(_events);

    public ReadOnlySpan<FoundShape> Shapes => CollectionsMarshal.AsSpan(_shapes);

    /// <summary>Gets the number of events in each batch.</summary>
    public ReadOnlySpan<ushort> Counts => CollectionsMarshal.AsSpan(_counts);

    /// <summary>Adds a valid batch. False if the encoding could not restore it byte for byte; nothing is added then.</summary>
    public bool TryAdd(ReadOnlySpan<byte> bytes, BatchReader batch)
    {
        if (!IsCanonical(batch)) return false;
        Span<int> headers = stackalloc int[batch.HeaderCount];
        Span<ulong> numbers = stackalloc ulong[batch.HeaderCount];
        for (var i = 0; i < headers.Length; i++)
        {
            var header = batch.Header(i);
            (headers[i], numbers[i]) = (Headers.Add(header.HeaderBytes), ColumnFormat.NumberEntries(header.Mask));
        }

        var fieldsAt = _batches.Length + new BatchLayout(batch.Count, batch.HeaderCount).FieldsAt;
        var rawAt = _batches.Length + BinaryPrimitives.ReadInt32LittleEndian(bytes[EventFormat.BatchTextsAt..]);
        _batches.Append(bytes);
        for (var events = batch.GetEnumerator(); events.MoveNext();)
        {
            var view = events.Current;
            var found = new FoundEvent(0, fieldsAt, rawAt, view.Raw.Length, _boundsUsed, view.TimeObserved, view.TimeStored);
            Add(found, view, headers[events.HeaderNumber], numbers[events.HeaderNumber]);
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
        _shapes.Clear();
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

    private void Add(in FoundEvent found, in EventView view, int header, ulong numbers)
    {
        var bounds = Split(found.RawAt, found.RawLength);
        var number = _keys.Add(KeyOf(found, view, bounds, header, numbers));
        if (number == _shapes.Count) _shapes.Add(new(header, _events.Count, bounds.Length / 2));
        else MarkVarying(ref CollectionsMarshal.AsSpan(_shapes)[number], found.RawAt, bounds);
        CollectionsMarshal.AsSpan(_shapes)[number].Events++;
        _events.Add(found with { Shape = number });
        _boundsUsed += bounds.Length;
    }

    /// <summary>Finds the words of a line. What follows the last word that fits the encoding counts as text between words.</summary>
    private Span<ushort> Split(int rawAt, int length)
    {
        const int Most = (2 * ColumnFormat.WordsMax) + 64;
        if (_bounds.Length - _boundsUsed < Most) Array.Resize(ref _bounds, _bounds.Length + (_bounds.Length / 2));
        var bounds = _bounds.AsSpan(_boundsUsed, Most);
        var (count, carry, ends) = (0, 0UL, 0);
        for (var at = 0; at <= length; at += 64)
        {
            var mask = Words.MaskOf(_batches.Bytes.AsSpan(rawAt + at));
            if (length - at < 64) mask &= (1UL << (length - at)) - 1;
            var changes = mask ^ ((mask << 1) | carry);
            carry = mask >> 63;
            _ranks[at >> 6] = (changes & ~mask, ends);
            ends += BitOperations.PopCount(changes & ~mask);
            if (count >= 2 * ColumnFormat.WordsMax) continue;
            for (; changes != 0; changes &= changes - 1) bounds[count++] = (ushort)(at + BitOperations.TrailingZeroCount(changes));
        }

        count = Math.Min(count, 2 * ColumnFormat.WordsMax);
        if (length <= ColumnFormat.WordBytesMax) return bounds[..count];
        var kept = 0;
        while (kept < count && bounds[kept + 1] - bounds[kept] <= ColumnFormat.WordBytesMax) kept += 2;
        return bounds[..kept];
    }

    /// <summary>Returns what all events of a shape have in common: header, field positions, and the text between words.</summary>
    private ReadOnlySpan<byte> KeyOf(in FoundEvent found, in EventView view, ReadOnlySpan<ushort> bounds, int header, ulong numbers)
    {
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
            positions[used++] = PositionOf(start, bounds);
            positions[used++] = PositionOf(start + (int)(entries[i] >> 16), bounds);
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

    /// <summary>Returns an offset in the line as the number of words before it and the distance from the last of them.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private int PositionOf(int offset, ReadOnlySpan<ushort> bounds)
    {
        if (offset <= 0) return offset << 8; // In the values.
        var (ends, before) = _ranks[offset >> 6];
        var words = Math.Min(before + BitOperations.PopCount(ends << (63 - (offset & 63))), bounds.Length / 2);
        return words == 0 ? offset << 8 : ((offset - bounds[(2 * words) - 1]) << 8) | words;
    }

    private void MarkVarying(ref FoundShape shape, int rawAt, ReadOnlySpan<ushort> bounds)
    {
        ref readonly var first = ref Events[shape.First];
        var firstBounds = _bounds.AsSpan(first.BoundsAt, bounds.Length);
        var bytes = _batches.Bytes;
        for (var part = 0; part * 64 < shape.Words; part++)
        {
            var constant = ~shape.Varying[part] & (ulong.MaxValue >> Math.Max(0, ((part + 1) * 64) - shape.Words));
            for (; constant != 0; constant &= constant - 1)
            {
                var word = 2 * ((part * 64) + BitOperations.TrailingZeroCount(constant));
                var length = bounds[word + 1] - bounds[word];
                if (length != firstBounds[word + 1] - firstBounds[word]
                    || !AreEqual(bytes, rawAt + bounds[word], first.RawAt + firstBounds[word], length))
                {
                    shape.Varying[part] |= constant & (~constant + 1);
                }
            }
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static bool AreEqual(byte[] bytes, int left, int right, int length)
    {
        if (length > 16) return bytes.AsSpan(left, length).SequenceEqual(bytes.AsSpan(right, length));
        var same = Vector128.Equals(Vector128.Create(bytes, left), Vector128.Create(bytes, right)).ExtractMostSignificantBits();
        return BitOperations.TrailingZeroCount(~same) >= length;
    }
}

/// <summary>An event in <see cref="ShapeFinder"/>.</summary>
/// <param name="Shape">The number of its shape.</param>
/// <param name="FieldsAt">The offset of its field table.</param>
/// <param name="RawAt">The offset of its raw line.</param>
/// <param name="RawLength">The length of its raw line.</param>
/// <param name="BoundsAt">The index of its first word in <see cref="ShapeFinder.Bounds"/>.</param>
/// <param name="TimeObserved">The trusted time.</param>
/// <param name="Time">The time in the line.</param>
internal readonly record struct FoundEvent(int Shape, int FieldsAt, int RawAt, int RawLength, int BoundsAt, long TimeObserved, long Time);

/// <summary>A shape in <see cref="ShapeFinder"/>.</summary>
/// <param name="header">The number of its header.</param>
/// <param name="first">The number of its first event.</param>
/// <param name="words">The number of words in each of its lines.</param>
internal struct FoundShape(int header, int first, int words)
{
    public readonly int Header = header, First = first, Words = words;
    public int Events;
    public WordBits Varying;

    public readonly bool Varies(int word) => (Varying[word >> 6] >> (word & 63) & 1) != 0;

    [InlineArray(4)]
    public struct WordBits
    {
        private ulong _first;
    }
}

using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;

namespace Massif.Events.Columns;

/// <summary>A shape while events are being added: its first event, and the words in which later events differ from it.</summary>
/// <remarks>Objects are reused, so that encoding allocates nothing.</remarks>
internal sealed class FoundShape
{
    private readonly List<Variable> _variables = [];
    private ushort[] _bounds = [];
    private FieldPosition[] _fields = [];
    private int _entries, _valuesLength;
    private ulong _numbers;

    public int Header { get; private set; }

    public FoundEvent First { get; private set; }

    public int Events { get; private set; }

    public int Words { get; private set; }

    /// <summary>Gets the words that vary, in the order of the line.</summary>
    public ReadOnlySpan<Variable> Variables => CollectionsMarshal.AsSpan(_variables);

    /// <summary>Gets the position of each entry of the field table. Those of numbers have no meaning.</summary>
    public ReadOnlySpan<FieldPosition> Fields => _fields.AsSpan(0, _entries);

    /// <summary>Starts a shape with its first event, which is in the bytes of all batches.</summary>
    public void Start(int header, in EventView view, in FoundEvent first, ReadOnlySpan<ushort> bounds, byte[] bytes)
    {
        (Header, First, Events, Words) = (header, first, 1, bounds.Length / 2);
        (_entries, _numbers) = (BitOperations.PopCount(view.Mask), ColumnFormat.NumberEntries(view.Mask));
        _valuesLength = view.Values.Length;
        bounds.CopyTo(PaddedBuffer.Resize(ref _bounds, bounds.Length));
        _variables.Clear();
        PlaceFields(bytes);
    }

    /// <summary>Adds an event that has the same key as the first, and makes the words in which it differs variables.</summary>
    public void Add(in FoundEvent found, ReadOnlySpan<ushort> bounds, byte[] bytes)
    {
        var (next, before) = (0, _variables.Count);
        for (var word = 0; word < Words; word++)
        {
            if (next < _variables.Count && _variables[next].Word == word)
            {
                next++;
                continue;
            }

            int start = _bounds[2 * word], end = _bounds[(2 * word) + 1], own = bounds[2 * word];
            if (bounds[(2 * word) + 1] - own != end - start || !AreEqual(bytes, found.RawAt + own, First.RawAt + start, end - start))
                _variables.Insert(next++, new((ushort)word, (ushort)start, (ushort)end, (ushort)Events));
        }

        if (_variables.Count > before) PlaceFields(bytes);
        Events++;
    }

    /// <summary>
    /// Adds an event with the same header if it differs from the first only in the variables, and records their bounds. That is much
    /// cheaper than to split it into words and look up its key.
    /// </summary>
    public bool TryAdd(in FoundEvent found, LineWords line, Span<ushort> bounds, byte[] bytes, Span<int> ends)
    {
        var (at, from, variable, firstAt) = (0, 0, 0, First.RawAt);
        foreach (ref readonly var one in Variables)
        {
            var start = at + one.Start - from;
            if (start >= found.RawLength || !AreEqual(bytes, found.RawAt + at, firstAt + from, start - at)) return false;
            (at, from) = (line.EndOfWord(start), one.End);
            if ((uint)(at - start - 1) >= ColumnFormat.WordBytesMax) return false;
            (bounds[2 * one.Word], bounds[(2 * one.Word) + 1]) = ((ushort)start, (ushort)at);
            ends[++variable] = _valuesLength + at;
        }

        var tail = found.RawLength - at;
        if (tail != First.RawLength - from || !AreEqual(bytes, found.RawAt + at, firstAt + from, tail)) return false;
        var fields = Fields;
        var entries = MemoryMarshal.Cast<byte, int>(bytes.AsSpan(found.FieldsAt, ColumnFormat.EntryBytes * fields.Length));
        for (var i = 0; i < fields.Length; i++)
        {
            int start = ends[fields[i].StartVariable] + fields[i].Start, end = ends[fields[i].EndVariable] + fields[i].End;
            if (((ushort)entries[i] != start || entries[i] >>> 16 != end - start) && (_numbers >> i & 1) == 0) return false;
        }

        Events++;
        return true;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static bool AreEqual(byte[] bytes, int left, int right, int length)
    {
        if (length > 16) return bytes.AsSpan(left, length).SequenceEqual(bytes.AsSpan(right, length));
        var same = Vector128.Equals(Vector128.Create(bytes, left), Vector128.Create(bytes, right)).ExtractMostSignificantBits();
        return BitOperations.TrailingZeroCount(~same) >= length;
    }

    private void PlaceFields(byte[] bytes)
    {
        var fields = PaddedBuffer.Resize(ref _fields, _entries);
        for (var i = 0; i < fields.Length; i++)
        {
            var at = First.FieldsAt + (ColumnFormat.EntryBytes * i);
            var (startVariable, start) = Place(ColumnFormat.U16(bytes, at));
            var (endVariable, end) = Place(ColumnFormat.U16(bytes, at) + ColumnFormat.U16(bytes, at + 2));
            fields[i] = new(start, end, startVariable, endVariable);
        }
    }

    private (byte Variables, ushort Distance) Place(int offset)
    {
        var count = _variables.Count;
        while (count > 0 && _valuesLength + Variables[count - 1].End > offset) count--;
        return ((byte)count, (ushort)(count == 0 ? offset : offset - _valuesLength - Variables[count - 1].End));
    }

    /// <summary>A word that varies.</summary>
    /// <param name="Word">Its number among the words of the line.</param>
    /// <param name="Start">Its start in the first event.</param>
    /// <param name="End">Its end in the first event.</param>
    /// <param name="SameEvents">How many events at the start of the shape have the word of the first. They have no bounds for it.</param>
    public readonly record struct Variable(ushort Word, ushort Start, ushort End, ushort SameEvents);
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

using System.Buffers.Binary;
using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace Massif.Events.Columns;

/// <summary>
/// Restores single events or whole batches from a columnar encoding (<see cref="ColumnFormat"/>). The bytes may come from a faulty edge:
/// no method throws for any bytes, and each result depends on the bytes alone. It is reusable, and not thread-safe.
/// </summary>
public sealed class ColumnReader
{
    private readonly PaddedBuffer _variables = new(), _values = new(), _layout = new(), _numbers = new();
    private readonly PaddedBuffer _fields = new(), _raw = new(), _batch = new();
    private readonly int[] _ends = new int[ColumnFormat.WordsMax + 1];
    private readonly List<int> _usedHeaders = [];
    private int[] _starts = [], _rows = [], _batchStarts = [], _next = [], _headerNumbers = [];
    private ushort[] _shapeOf = [];
    private long[] _observed = [], _times = [];
    private int _batchBytes;
    private bool _isOpen, _hasTexts, _isLoaded;

    /// <summary>Gets the shapes, after <see cref="TryOpen"/>.</summary>
    public ColumnShapes Shapes { get; } = new();

    /// <summary>Gets the number of batches, after <see cref="TryOpen"/>.</summary>
    public int Batches { get; private set; }

    /// <summary>Gets all variables, one after another.</summary>
    public ReadOnlySpan<byte> Variables => _variables.Span;

    /// <summary>Gets the row of each event, in the original order of the events.</summary>
    public ReadOnlySpan<int> Rows => _rows.AsSpan(0, Shapes.Events);

    internal ReadOnlySpan<byte> Values => _values.Span;

    /// <summary>Gets the offset of each variable in <see cref="Variables"/>, and the end of the last.</summary>
    internal ReadOnlySpan<int> Starts => _starts.AsSpan(0, Shapes.Total.VariablesAt + 1);

    /// <summary>Reads the shapes. False if they are malformed. Events can be read only after <see cref="TryLoad"/>.</summary>
    /// <param name="encoded">The encoding.</param>
    /// <param name="batchBytes">The length of all its batches in bytes, which limits memory and time.</param>
    public bool TryOpen(ReadOnlySpan<byte> encoded, int batchBytes)
    {
        (_batchBytes, _hasTexts, _isLoaded) = (batchBytes, false, false);
        _isOpen = Shapes.TryOpen(encoded, batchBytes);
        Batches = _isOpen ? ColumnFormat.U16(encoded, ColumnFormat.BatchesAt) : 0;
        return _isOpen;
    }

    /// <summary>Reads only the variables and values of the encoding that was opened. False if they are malformed.</summary>
    public bool TryLoadTexts(ReadOnlySpan<byte> encoded) => _hasTexts = _hasTexts || (_isOpen
        && ColumnShapes.TryRead(encoded, ColumnSection.Variables, _batchBytes, _variables)
        && ColumnShapes.TryRead(encoded, ColumnSection.Values, _batchBytes, _values) && _values.Length == Shapes.Total.ValuesAt);

    /// <summary>Reads all that is still missing of the encoding that was opened. False if it is malformed.</summary>
    public bool TryLoad(ReadOnlySpan<byte> encoded) => _isLoaded = _isLoaded || (TryLoadTexts(encoded)
        && ColumnShapes.TryRead(encoded, ColumnSection.Numbers, _batchBytes, _numbers) && _numbers.Length == Shapes.Total.NumbersAt
        && ColumnShapes.TryRead(encoded, ColumnSection.Layout, _batchBytes, _layout) && TryReadLayout());

    /// <summary>Opens and loads the payload of an edge. False unless it encodes one batch of exactly the claimed length.</summary>
    public bool TryLoadBatch(ReadOnlySpan<byte> encoded, int unpackedLength)
    {
        if (unpackedLength > BatchBuilder.BytesMax || !TryOpen(encoded, unpackedLength) || Batches != 1 || !TryLoad(encoded)) return false;
        var length = LayoutOf(0).FieldsAt + _variables.Length;
        foreach (ref readonly var one in Shapes.All) length += one.Rows * (one.FieldsLength + one.TemplateLength - one.Variables);
        return length == unpackedLength;
    }

    /// <summary>Returns the events of a batch as numbers in the original order of all events.</summary>
    public (int First, int Count) EventsOf(int batch) => (_batchStarts[batch], _batchStarts[batch + 1] - _batchStarts[batch]);

    /// <summary>Returns the shape of an event, by its number in the original order.</summary>
    public int ShapeOf(int number) => _shapeOf[number];

    /// <summary>
    /// Restores the event in a row; it is valid until the next call. False if it has no binary form. Unless the encoding is known to be
    /// valid, check <see cref="EventView.IsValid"/> before reading a field.
    /// </summary>
    public bool TryRead(int shape, int row, out EventView view)
    {
        ref readonly var one = ref Shapes.All[shape];
        _fields.Reserve(one.FieldsLength);
        _raw.Reserve(one.LineBytesMax);
        var length = WriteLine(one, row, _raw.Bytes, 0);
        view = new(Shapes.HeaderBytes(one.Header), _fields.Bytes.AsSpan(0, one.FieldsLength), _raw.Bytes.AsSpan(0, length), length,
            _observed[row], _times[row]);
        return one.ValuesLength + length <= ushort.MaxValue && TryWriteFields(one, row, _fields.Bytes, 0);
    }

    /// <summary>Returns a batch in its binary form, valid until the next call; empty if it has none.</summary>
    public ReadOnlySpan<byte> ReadBatch(int batch)
    {
        var ((first, count), layout) = (EventsOf(batch), LayoutOf(batch));
        var shapes = Shapes.All;
        var textsAt = layout.FieldsAt;
        foreach (var shape in _shapeOf.AsSpan(first, count)) textsAt += shapes[shape].FieldsLength;
        _batch.Length = 0;
        _batch.Reserve(Math.Max(textsAt, Math.Min(_batchBytes, BatchBuilder.BytesMax)));
        var (fieldsAt, end) = (layout.FieldsAt, textsAt);
        for (var i = 0; i < count; i++)
        {
            ref readonly var one = ref shapes[_shapeOf[first + i]];
            var row = _rows[first + i];
            _batch.Length = end;
            _batch.Reserve(one.LineBytesMax);
            var bytes = _batch.Bytes;
            var length = WriteLine(one, row, bytes, end);
            if (one.ValuesLength + length > ushort.MaxValue || !TryWriteFields(one, row, bytes, fieldsAt)) return default;
            (fieldsAt, end) = (fieldsAt + one.FieldsLength, end + length);
            if (end > BatchBuilder.BytesMax) return default;
            var header = (ushort)(_headerNumbers[one.Header] - 1);
            BinaryPrimitives.WriteUInt16LittleEndian(bytes.AsSpan(layout.HeaderNumbersAt + (2 * i)), header);
            BinaryPrimitives.WriteUInt16LittleEndian(bytes.AsSpan(layout.RawLengthsAt + (2 * i)), (ushort)length);
            BinaryPrimitives.WriteInt64LittleEndian(bytes.AsSpan(layout.TimesObservedAt + (8 * i)), _observed[row]);
            BinaryPrimitives.WriteInt64LittleEndian(bytes.AsSpan(layout.TimesAt + (8 * i)), _times[row]);
        }

        _batch.Length = end;
        WriteHead(_batch.Span, count, textsAt);
        return _batch.Span;
    }

    /// <summary>Numbers the headers of a batch in the order of their first use.</summary>
    private BatchLayout LayoutOf(int batch)
    {
        foreach (var header in _usedHeaders) _headerNumbers[header] = 0;
        _usedHeaders.Clear();
        var numbers = PaddedBuffer.Resize(ref _headerNumbers, Shapes.Headers);
        var shapes = Shapes.All;
        var (first, count) = EventsOf(batch);
        foreach (var shape in _shapeOf.AsSpan(first, count))
        {
            if (numbers[shapes[shape].Header] != 0) continue;
            _usedHeaders.Add(shapes[shape].Header);
            numbers[shapes[shape].Header] = _usedHeaders.Count;
        }

        return new(count, _usedHeaders.Count);
    }

    private void WriteHead(Span<byte> batch, int events, int textsAt)
    {
        batch[..EventFormat.BatchHead].Clear();
        batch[0] = EventFormat.Version;
        BinaryPrimitives.WriteUInt16LittleEndian(batch[EventFormat.BatchCountAt..], (ushort)events);
        BinaryPrimitives.WriteInt32LittleEndian(batch[EventFormat.BatchLengthAt..], batch.Length);
        BinaryPrimitives.WriteUInt16LittleEndian(batch[EventFormat.BatchHeadersAt..], (ushort)_usedHeaders.Count);
        BinaryPrimitives.WriteInt32LittleEndian(batch[EventFormat.BatchTextsAt..], textsAt);
        for (var i = 0; i < _usedHeaders.Count; i++)
            Shapes.HeaderBytes(_usedHeaders[i]).CopyTo(batch[(EventFormat.BatchHead + (i * EventFormat.HeaderLength))..]);
    }

    /// <summary>Writes a raw line, records where its variables end, and returns its length.</summary>
    /// <remarks>
    /// The loop has no bounds checks, which would double its cost. Loading has verified that the gaps add up to the template and the
    /// lengths to the variables; the row and the room in the destination are checked here.
    /// </remarks>
    private int WriteLine(in Shape shape, int row, byte[] destination, int start)
    {
        if (!_isLoaded || (uint)(row - shape.FirstRow) >= (uint)shape.Rows) throw new InvalidOperationException("The row is not loaded.");
        ref var line = ref MemoryMarshal.GetReference(destination.AsSpan(start, shape.LineBytesMax + PaddedBuffer.Padding));
        ref var template = ref Shapes.Templates.Bytes[shape.TemplateAt];
        ref var variables = ref _variables.Bytes[0];
        ref var starts = ref _starts[0];
        var gaps = Shapes.GapsOf(shape);
        var ends = _ends.AsSpan(1, gaps.Length - 1);
        var (at, variable, rows, values) = (0, shape.VariablesAt + row - shape.FirstRow, shape.Rows, shape.ValuesLength);
        for (var i = 0; i < ends.Length; i++, variable += rows)
        {
            int gap = gaps[i], first = Unsafe.Add(ref starts, variable), length = Unsafe.Add(ref starts, variable + 1) - first;
            PaddedBuffer.CopyPadded(ref template, ref Unsafe.Add(ref line, at), gap);
            PaddedBuffer.CopyPadded(ref Unsafe.Add(ref variables, first), ref Unsafe.Add(ref line, at + gap), length);
            template = ref Unsafe.Add(ref template, gap + 1);
            at += gap + length;
            ends[i] = values + at;
        }

        PaddedBuffer.CopyPadded(ref template, ref Unsafe.Add(ref line, at), gaps[^1]);
        return at + gaps[^1];
    }

    /// <summary>Writes the field table and the values of the line that was written last. False if an entry is out of range.</summary>
    private bool TryWriteFields(in Shape shape, int row, byte[] destination, int at)
    {
        var positions = Shapes.FieldsOf(shape);
        var entries = MemoryMarshal.Cast<byte, int>(destination.AsSpan(at, ColumnFormat.EntryBytes * positions.Length))[..positions.Length];
        var ends = _ends.AsSpan(0, ColumnFormat.WordsMax + 1);
        var used = 0;
        for (var i = 0; i < positions.Length; i++) // The position of a number is all zeros.
        {
            ref readonly var position = ref positions[i];
            var start = ends[position.StartVariable] + position.Start;
            var length = ends[position.EndVariable] + position.End - start;
            entries[i] = start | (length << 16);
            used |= start | length;
        }

        var (numbers, number, rows) = (_numbers.Bytes, shape.NumbersAt + row - shape.FirstRow, shape.Rows);
        for (var left = shape.NumberEntries; left != 0; left &= left - 1, number += ColumnFormat.EntryBytes * rows)
        {
            entries[BitOperations.TrailingZeroCount(left)] = numbers[number] | (numbers[number + rows] << 8)
                | (numbers[number + (2 * rows)] << 16) | (numbers[number + (3 * rows)] << 24);
        }

        _values.Bytes.AsSpan(shape.ValuesAt + ((row - shape.FirstRow) * shape.ValuesLength), shape.ValuesLength)
            .CopyTo(destination.AsSpan(at + (ColumnFormat.EntryBytes * positions.Length)));
        return (uint)used <= ushort.MaxValue;
    }

    private bool TryReadLayout()
    {
        ReadOnlySpan<byte> layout = _layout.Span;
        var (events, variables) = (Shapes.Events, Shapes.Total.VariablesAt);
        var at = variables + (2 * Batches) + (2 * events);
        if (layout.Length < at || !TryReadLengths(layout[..variables])) return false;
        if (!TryReadCounts(layout.Slice(variables, 2 * Batches))) return false;
        if (!TryReadOrder(layout.Slice(at - (2 * events), events), layout.Slice(at - events, events))) return false;
        var times = PaddedBuffer.Resize(ref _times, events);
        var observed = PaddedBuffer.Resize(ref _observed, events);
        if (!ColumnFormat.TryReadDifferences(layout, ref at, times)) return false;
        for (var i = 0; i < times.Length; i++) observed[_rows[i]] = times[i];
        return ColumnFormat.TryReadDifferences(layout, ref at, times) && at == layout.Length;
    }

    private bool TryReadLengths(ReadOnlySpan<byte> lengths)
    {
        var starts = PaddedBuffer.Resize(ref _starts, lengths.Length + 1)[1..];
        var end = 0;
        for (var i = 0; i < lengths.Length; i++) starts[i] = end += lengths[i];
        return end == _variables.Length && !lengths.Contains((byte)0);
    }

    private bool TryReadCounts(ReadOnlySpan<byte> counts)
    {
        var starts = PaddedBuffer.Resize(ref _batchStarts, Batches + 1);
        for (var i = 0; i < Batches; i++)
        {
            var count = ColumnFormat.U16(counts, 2 * i);
            if (count is 0 or > BatchBuilder.EventsMax) return false;
            starts[i + 1] = starts[i] + count;
        }

        return starts[Batches] == Shapes.Events;
    }

    private bool TryReadOrder(ReadOnlySpan<byte> low, ReadOnlySpan<byte> high)
    {
        var shapes = Shapes.All;
        var next = PaddedBuffer.Resize(ref _next, shapes.Length);
        var rows = PaddedBuffer.Resize(ref _rows, low.Length);
        var shapeOf = PaddedBuffer.Resize(ref _shapeOf, low.Length);
        for (var i = 0; i < shapes.Length; i++) next[i] = shapes[i].FirstRow;
        for (var i = 0; i < low.Length; i++)
        {
            var shape = low[i] | (high[i] << 8);
            if (shape >= next.Length) return false;
            (shapeOf[i], rows[i]) = ((ushort)shape, next[shape]++);
        }

        for (var i = 0; i < shapes.Length; i++)
            if (next[i] != shapes[i].FirstRow + shapes[i].Rows) return false;
        return true;
    }
}

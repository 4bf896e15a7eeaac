using System.Buffers.Binary;
using System.Numerics;
using System.Runtime.InteropServices;
using ZstdSharp.Unsafe;

namespace Massif.Events.Columns;

/// <summary>Encodes one or more batches in <see cref="ColumnFormat"/>. It is reusable, and not thread-safe.</summary>
/// <param name="level">The zstd compression level.</param>
public sealed class ColumnEncoder(int level)
{
    /// <summary>The encoder is full at this number of events. One more batch still fits the 16-bit counts of the encoding.</summary>
    public const int EventsMax = 32 * 1024;

    /// <summary>The encoder is full when its batches have this many bytes.</summary>
    public const int BytesMax = 4 * 1024 * 1024;

    private const int ColumnMatchBytesMin = 7; // Shorter matches save almost nothing in columns, and slow down decoding.

    [ThreadStatic]
    private static ZstdSharp.Compressor? _compressor;

    private readonly ShapeFinder _found = new();
    private readonly PaddedBuffer[] _sections = [.. Enumerable.Range(0, ColumnFormat.Sections).Select(_ => new PaddedBuffer())];
    private readonly PaddedBuffer _encoded = new();
    private long[] _margins = [];
    private int[] _order = [], _next = [];

    /// <summary>Gets the length of the added batches in bytes.</summary>
    public int Length => _found.Batches.Length;

    /// <summary>Gets whether <see cref="Encode"/> must be called before another batch is added.</summary>
    public bool IsFull => _found.Events.Length >= EventsMax || Length >= BytesMax;

    /// <summary>
    /// Adds a copy of a batch. False if the encoding cannot restore it byte for byte: it is empty, has an event of 64 KiB or more, or
    /// was not laid out as <see cref="BatchBuilder"/> does.
    /// </summary>
    /// <param name="bytes">The bytes of the batch.</param>
    /// <param name="batch">The same bytes, opened. All its events must be valid.</param>
    public bool TryAdd(ReadOnlySpan<byte> bytes, BatchReader batch) =>
        IsFull ? throw new InvalidOperationException("The encoder is full.") : _found.TryAdd(bytes, batch);

    /// <summary>Returns the encoding of the added batches, valid until the next call, and removes them.</summary>
    public ReadOnlyMemory<byte> Encode()
    {
        foreach (var section in _sections) section.Length = 0;
        Section(ColumnSection.Shapes).Append(_found.Headers.All);
        var order = OrderByShape();
        var first = 0;
        foreach (var shape in _found.Shapes)
        {
            var events = order.Slice(first, shape.Events);
            WriteShape(shape);
            WriteVariables(shape, events);
            WriteFields(shape, events);
            first += shape.Events;
        }

        WriteLayout(order);
        WriteHead();
        for (var section = 0; section < _sections.Length; section++) Compress(section);
        _found.Clear();
        return _encoded.Bytes.AsMemory(0, _encoded.Length);
    }

    private PaddedBuffer Section(ColumnSection section) => _sections[(int)section];

    private Span<int> OrderByShape()
    {
        var events = _found.Events;
        var order = PaddedBuffer.Resize(ref _order, events.Length);
        var next = PaddedBuffer.Resize(ref _next, _found.Shapes.Length);
        for (var (shape, first) = (0, 0); shape < next.Length; first += _found.Shapes[shape++].Events) next[shape] = first;
        for (var i = 0; i < events.Length; i++) order[next[events[i].Shape]++] = i;
        return order;
    }

    /// <summary>Writes the record and the template of a shape, both taken from its first event.</summary>
    private void WriteShape(FoundShape shape)
    {
        var (records, templates) = (Section(ColumnSection.Shapes), Section(ColumnSection.Templates));
        var line = _found.Batches.Bytes.AsSpan(shape.First.RawAt, shape.First.RawLength);
        var (templateAt, from) = (templates.Length, 0);
        foreach (var variable in shape.Variables)
        {
            templates.Append(line[from..variable.Start]);
            templates.Append([ColumnFormat.Placeholder]);
            from = variable.End;
        }

        templates.Append(line[from..]);
        records.AppendU16(shape.Header);
        records.AppendU16(shape.Events);
        records.AppendU16(templates.Length - templateAt);
        records.Append([(byte)shape.Variables.Length]);
        for (var i = 0; i < shape.Variables.Length; i++)
            records.AppendU16(shape.Variables[i].Start - (i == 0 ? 0 : shape.Variables[i - 1].End));
        var numbers = ColumnFormat.NumberEntries(ColumnFormat.MaskOf(_found.Headers[shape.Header]));
        for (var i = 0; i < shape.Fields.Length; i++)
        {
            if ((numbers >> i & 1) != 0) continue;
            var (start, end, startVariable, endVariable) = shape.Fields[i];
            records.Append([startVariable, (byte)start, (byte)(start >> 8), endVariable, (byte)end, (byte)(end >> 8)]);
        }
    }

    private void WriteVariables(FoundShape shape, ReadOnlySpan<int> rows)
    {
        var events = _found.Events;
        var (text, bytes, bounds) = (Section(ColumnSection.Variables), _found.Batches.Bytes, _found.Bounds);
        foreach (var variable in shape.Variables)
        {
            var lengths = Section(ColumnSection.Layout).Append(rows.Length);
            var (from, length) = (shape.First.RawAt + variable.Start, variable.End - variable.Start);
            for (var row = 0; row < rows.Length; row++)
            {
                if (row >= variable.SameEvents)
                {
                    ref readonly var one = ref events[rows[row]];
                    var at = one.BoundsAt + (2 * variable.Word);
                    (from, length) = (one.RawAt + bounds[at], bounds[at + 1] - bounds[at]);
                }

                text.Reserve(length);
                PaddedBuffer.Copy(bytes, from, text.Bytes, text.Length, length);
                text.Length += length;
                lengths[row] = (byte)length;
            }
        }
    }

    private void WriteFields(FoundShape shape, ReadOnlySpan<int> rows)
    {
        var events = _found.Events;
        var header = _found.Headers[shape.Header];
        var (bytes, values, length) = (_found.Batches.Bytes, Section(ColumnSection.Values), EventFormat.ValuesLength(header));
        var table = EventFormat.FieldsLength(header) - length;
        values.Reserve(length * rows.Length);
        foreach (var row in rows)
        {
            PaddedBuffer.Copy(bytes, events[row].FieldsAt + table, values.Bytes, values.Length, length);
            values.Length += length;
        }

        for (var numbers = ColumnFormat.NumberEntries(ColumnFormat.MaskOf(header)); numbers != 0; numbers &= numbers - 1)
        {
            var at = ColumnFormat.EntryBytes * BitOperations.TrailingZeroCount(numbers);
            var planes = Section(ColumnSection.Numbers).Append(ColumnFormat.EntryBytes * rows.Length);
            for (var row = 0; row < rows.Length; row++)
            {
                var number = BinaryPrimitives.ReadUInt32LittleEndian(bytes.AsSpan(events[rows[row]].FieldsAt + at));
                for (var to = row; to < planes.Length; to += rows.Length, number >>= 8) planes[to] = (byte)number;
            }
        }
    }

    private void WriteLayout(ReadOnlySpan<int> order)
    {
        const int VarintBytesMax = 10;
        var events = _found.Events;
        var layout = Section(ColumnSection.Layout);
        layout.Append(MemoryMarshal.AsBytes(_found.Counts)); // Processors that run .NET are little-endian, as the format is.
        var shapes = layout.Append(2 * events.Length);
        for (var i = 0; i < events.Length; i++)
            (shapes[i], shapes[events.Length + i]) = ((byte)events[i].Shape, (byte)(events[i].Shape >> 8));
        layout.Reserve(2 * VarintBytesMax * events.Length);
        var (bytes, at, previous) = (layout.Bytes, layout.Length, 0L);
        foreach (ref readonly var one in events)
        {
            at += ColumnFormat.WriteVarint(bytes.AsSpan(at), one.TimeObserved - previous);
            previous = one.TimeObserved;
        }

        previous = 0;
        foreach (var row in order)
        {
            at += ColumnFormat.WriteVarint(bytes.AsSpan(at), events[row].Time - previous);
            previous = events[row].Time;
        }

        layout.Length = at;
    }

    private void WriteHead()
    {
        var hasInternal = false;
        for (var header = 0; header < _found.Headers.Count; header++) hasInternal |= ColumnFormat.IsInternal(_found.Headers[header]);
        _encoded.Length = 0;
        _encoded.Append([ColumnFormat.Marker, hasInternal ? (byte)1 : (byte)0]);
        foreach (var count in (ReadOnlySpan<int>)[_found.Events.Length, _found.Counts.Length, _found.Headers.Count, _found.Shapes.Length])
            _encoded.AppendU16(count);
        _encoded.Append(ColumnFormat.HeadBytes - ColumnFormat.SectionsAt);
        WriteStarts();
    }

    private void WriteStarts()
    {
        var margins = PaddedBuffer.Resize(ref _margins, _found.Shapes.Length);
        for (var shape = 0; shape < margins.Length; shape++)
            margins[shape] = Lateness.MarginOf(new(_found.Headers[_found.Shapes[shape].Header], default, default, 0, 0, 0));
        var (earliest, latest) = (long.MaxValue, long.MinValue);
        foreach (ref readonly var one in _found.Events)
        {
            var start = Lateness.StartOf(one.TimeObserved, margins[one.Shape]);
            (earliest, latest) = (Math.Min(earliest, start), Math.Max(latest, start));
        }

        BinaryPrimitives.WriteInt64LittleEndian(_encoded.Span[ColumnFormat.EarliestAt..], earliest);
        BinaryPrimitives.WriteInt64LittleEndian(_encoded.Span[ColumnFormat.LatestAt..], latest);
    }

    private void Compress(int section)
    {
        var plain = _sections[section].Span;
        _encoded.Reserve(plain.Length);
        var room = _encoded.Bytes.AsSpan(_encoded.Length, plain.Length);
        _compressor ??= new();
        _compressor.Level = level;
        var isColumn = (ColumnSection)section is ColumnSection.Variables or ColumnSection.Layout or ColumnSection.Numbers;
        _compressor.SetParameter(ZSTD_cParameter.ZSTD_c_minMatch, isColumn ? ColumnMatchBytesMin : 0);
        if (plain.IsEmpty || !_compressor.TryWrap(plain, room[..^1], out var stored))
        {
            plain.CopyTo(room);
            stored = plain.Length;
        }

        _encoded.Length += stored;
        BinaryPrimitives.WriteInt32LittleEndian(_encoded.Span[(ColumnFormat.SectionsAt + (8 * section))..], plain.Length);
        BinaryPrimitives.WriteInt32LittleEndian(_encoded.Span[(ColumnFormat.SectionsAt + (8 * section) + 4)..], stored);
    }
}

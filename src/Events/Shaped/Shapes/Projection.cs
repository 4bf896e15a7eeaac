using System.Buffers.Binary;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using Massif.Events.Columns;
using Point = (int Pieces, int Distance);

namespace Massif.Events.Shaped;

/// <summary>An event in a buffer, where its line follows its field table and its values.</summary>
internal record struct RestoredEvent(int At, int FieldsLength, int ValuesLength, int RawLength);

/// <summary>Presents the rows of a shape as events with only some fields, from only the columns of those. Not thread-safe.</summary>
/// <remarks>The header, the channel and the tags are always right. Other fields that were not requested are empty.</remarks>
internal sealed class Projection
{
    /// <summary>The length of the buffer for an event.</summary>
    public const int BufferBytes = (64 * ColumnFormat.EntryBytes) + TextPattern.Room;

    private readonly TextPattern _area = new();
    private readonly byte[] _header, _buffer;
    private readonly List<(int Entry, Point Start, Point End)> _texts = [];
    private readonly List<(int Entry, Column Column)> _numbers = [];
    private readonly Column? _observed, _time, _error;
    private readonly Point _endOfValues;
    private readonly int[] _ends;
    private readonly int _entries;

    /// <summary>Loads the columns of some fields, or of the whole event for null.</summary>
    public Projection(Template template, Column[] columns, FieldSet? fields, byte[] buffer)
    {
        (_header, _buffer, _entries) = ([.. template.HeaderBytes], buffer, template.Fields.Length);
        var spans = Array.FindAll(template.Fields, span => Has(span.Field) || (int)span.Field >= EventFormat.TagsBit);
        var slots = AppendSlots(template, columns, fields, spans);
        var gaps = AppendLine(template, columns, Has(EventField.Original) ? null : spans);
        _endOfValues = slots[^1];
        foreach (var span in spans)
        {
            var entry = template.Header.EntryOf(span.Field);
            if (span.IsInLine) _texts.Add((entry, After(gaps[span.Start], span.StartDistance), After(gaps[span.End], span.EndDistance)));
            else if (span.End < slots.Length) _texts.Add((entry, slots[span.Start], slots[span.End]));
            else _numbers.Add((entry, Use(columns[template.Slots[span.Start].Column])));
        }

        // Where an event has no time, its trusted time is shown instead.
        if (Has(EventField.TimeObserved) || Has(EventField.Late) || (Has(EventField.Time) && !template.Header.Has(EventField.Time)))
            _observed = Use(columns[Template.ObservedColumn]);
        if (Has(EventField.Time)) _time = Use(columns[Template.TimeColumn]);
        if (Has(EventField.TimeError) || Has(EventField.Late)) _error = Use(columns[Template.ErrorColumn]);
        foreach (var piece in _area.Pieces) Use(piece.Column);
        _ends = new int[_area.Pieces.Length + 1];

        bool Has(EventField field) => fields?.Has(field) is not false;

        static Point After(Point gap, int distance) => (gap.Pieces, gap.Distance + distance);
    }

    /// <summary>Gets the columns that it reads and that are not constant. One can be listed twice.</summary>
    public List<Column> Varying { get; } = [];

    /// <summary>Returns the event in a row. It is valid until the buffer is used again.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public EventView Read(int row)
    {
        var (table, ends) = (ColumnFormat.EntryBytes * _entries, _ends);
        var length = _area.Write(row, _buffer.AsSpan(table), ends.AsSpan(1));
        var entries = MemoryMarshal.Cast<byte, int>(_buffer.AsSpan(0, table));
        if (_texts.Count + _numbers.Count < entries.Length) entries.Clear();
        foreach (ref readonly var text in CollectionsMarshal.AsSpan(_texts))
        {
            var start = ends[text.Start.Pieces] + text.Start.Distance;
            entries[text.Entry] = start | ((ends[text.End.Pieces] + text.End.Distance - start) << 16);
        }

        foreach (var (entry, column) in CollectionsMarshal.AsSpan(_numbers)) entries[entry] = (int)column.NumberAt(row);
        var values = ends[_endOfValues.Pieces] + _endOfValues.Distance;
        var header = _header.AsSpan(0, EventFormat.HeaderLength);
        BinaryPrimitives.WriteUInt16LittleEndian(header[EventFormat.ValuesLengthAt..], (ushort)values);
        if (_error is not null) BinaryPrimitives.WriteUInt32LittleEndian(header[EventFormat.ErrorAt..], (uint)_error.NumberAt(row));
        return new(header, _buffer.AsSpan(0, table + values), _buffer.AsSpan(table + values, length - values), length - values,
            _observed is null ? 0 : _observed.NumberAt(row), _time is null ? 0 : _time.NumberAt(row));
    }

    /// <summary>Appends the whole events of consecutive rows to a buffer.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Restore(int first, Span<RestoredEvent> events, RowBlock block, PaddedBuffer restored)
    {
        for (var table = ColumnFormat.EntryBytes * _entries; !events.IsEmpty; events = events[block.Count..], first += block.Count)
        {
            block.Write(_area, first, events.Length, table);
            WriteTables(block, first, table);
            ReadOnlySpan<int> starts = block.After(0), lines = block.After(_endOfValues.Pieces), ends = block.After(_ends.Length);
            for (var row = 0; row < starts.Length; row++)
            {
                var values = lines[row] + _endOfValues.Distance - starts[row];
                events[row] = new(restored.Length, table + values, values, ends[row] - starts[row] - values);
                restored.Append(block.Bytes[(starts[row] - table)..ends[row]]);
            }

            ByteReader.Require(restored.Length <= BatchBuilder.BytesMax);
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void WriteTables(RowBlock block, int first, int table)
    {
        ReadOnlySpan<int> starts = block.After(0);
        foreach (var (entry, start, end) in CollectionsMarshal.AsSpan(_texts))
        {
            ref var place = ref block.Bytes[ColumnFormat.EntryBytes * entry];
            ReadOnlySpan<int> from = block.After(start.Pieces)[..starts.Length], to = block.After(end.Pieces)[..starts.Length];
            var common = start.Distance + ((end.Distance - start.Distance) << 16);
            for (var row = 0; row < starts.Length; row++)
            {
                var both = common + from[row] - starts[row] + ((to[row] - from[row]) << 16);
                Unsafe.WriteUnaligned(ref Unsafe.Add(ref place, starts[row] - table), both);
            }
        }

        foreach (var (entry, column) in CollectionsMarshal.AsSpan(_numbers))
        {
            ref var place = ref block.Bytes[ColumnFormat.EntryBytes * entry];
            for (var row = 0; row < starts.Length; row++)
                Unsafe.WriteUnaligned(ref Unsafe.Add(ref place, starts[row] - table), (int)column.NumberAt(first + row));
        }
    }

    private static bool Covers(FieldSpan[] spans, bool isInLine, int start, int end)
    {
        foreach (var span in spans)
            if (span.IsInLine == isInLine && span.Start <= start && span.End >= end) return true;
        return false;
    }

    private Column Use(Column column)
    {
        if (!column.IsConstant) Varying.Add(column.Load());
        return column;
    }

    private Point[] AppendSlots(Template template, Column[] columns, FieldSet? fields, FieldSpan[] spans)
    {
        var starts = new Point[template.Values + template.Labels + 1];
        for (var i = 0; i < starts.Length - 1; starts[++i] = _area.End)
        {
            var ((kind, name, column), isLabel) = (template.Slots[i], i >= template.Values);
            var isWanted =
                fields is null || (isLabel ? fields.Has(name) || fields.Has(EventField.Attributes) : Covers(spans, false, i, i + 1));
            if (!isWanted) continue;
            if (isLabel) _area.Append([(byte)kind, (byte)name.Count, sizeof(long), 0]);
            _area.Append(name);
            if (kind != SlotKind.Literal) _area.Append(columns[column], kind, isLabel ? name.Count + sizeof(ushort) : 0);
        }

        return starts;
    }

    private Point[] AppendLine(Template template, Column[] columns, FieldSpan[]? spans)
    {
        var gaps = new Point[template.Tokens + 1];
        for (var i = 0; i < gaps.Length; i++)
        {
            gaps[i] = _area.End;
            if (spans is not null && !Covers(spans, true, i, i)) continue;
            _area.Append(template.Gaps[i]);
            if (spans is null ? i < template.Tokens : Covers(spans, true, i, i + 1))
                _area.Append(columns[Template.FirstToken + i], SlotKind.Text);
        }

        return gaps;
    }
}

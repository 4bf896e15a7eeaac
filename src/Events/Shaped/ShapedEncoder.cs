using System.Buffers.Binary;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using Massif.Events.Columns;

namespace Massif.Events.Shaped;

/// <summary>Encodes batches in <see cref="ShapedFormat"/>. It is reusable, and not thread-safe.</summary>
internal sealed class ShapedEncoder
{
    private const int FrequentRows = 4, CandidatesMax = 128, ComparisonsMax = 4;

    [ThreadStatic]
    private static ZstdSharp.Compressor? _compressor;

    private readonly PaddedBuffer _batches = new(), _stems = new(), _template = new(), _encoded = new();
    private readonly ByteSet _headers = new(), _distinct = new(), _keys = new();
    private readonly List<Row> _events = [];
    private readonly List<ArraySegment<long>> _tokenNumbers = [];
    private readonly Splitter _splitter = new();
    private readonly Arena _arena = new();
    private readonly IntegerWriter _integers;
    private readonly ColumnBuilder _column;
    private (long Earliest, long Latest) _starts;
    private int _width, _nextToken, _lastKey;
    private bool _hasInternal;

    public ShapedEncoder() => _column = new(_arena, _integers = new(_arena, allowsPlanes: false));

    /// <summary>Gets whether <see cref="MemberNames"/> go into templates. Cores of release 0.4.0 keep them as tokens.</summary>
    public bool FixesNames { get; init; }

    public PaddedBuffer Texts { get; } = new();

    public PaddedBuffer Numbers { get; } = new();

    /// <summary>Gets the number of added events, and the length of their batches.</summary>
    public (int Events, int Bytes) Size => (_events.Count, _batches.Length);

    /// <summary>Adds a copy of a valid batch. False if the encoding cannot restore it byte for byte.</summary>
    public bool TryAdd(ReadOnlySpan<byte> bytes, BatchReader batch)
    {
        var (events, length, cells) = (_events.Count, _batches.Length, _splitter.Cells.Count);
        if (events == 0)
        {
            _headers.Clear();
            _keys.Clear();
        }

        _batches.Append(bytes);
        if (_headers.Count < short.MaxValue && TrySplit(batch, length)) return true;
        CollectionsMarshal.SetCount(_events, events);
        CollectionsMarshal.SetCount(_splitter.Cells, cells);
        _batches.Length = length;
        return false;
    }

    /// <summary>Returns the payload for the one batch that was added, valid until the next call; empty if it exceeds a limit.</summary>
    public ReadOnlySpan<byte> Pack()
    {
        var (events, bytes) = Size;
        Encode();
        if (_width > ShapedFormat.WidthMax || Math.Max(Texts.Length, Numbers.Length) > ColumnFormat.SectionFactorMax * bytes) return [];
        _encoded.Length = 0;
        var encoded = _encoded.Append(ColumnFormat.HeadBytes + Texts.Length + Numbers.Length);
        var body = encoded[ColumnFormat.HeadBytes..];
        if (!(_compressor ??= new(1)).TryWrap(Texts.Span, body[..(Texts.Length - 1)], out var stored))
            Texts.Span.CopyTo(body[..(stored = Texts.Length)]);
        Numbers.Span.CopyTo(body[stored..]);

        encoded[..ColumnFormat.HeadBytes].Clear();
        (encoded[0], encoded[ColumnFormat.HasInternalAt]) = (ShapedFormat.Marker, _hasInternal ? (byte)1 : (byte)0);
        BinaryPrimitives.WriteUInt16LittleEndian(encoded[ColumnFormat.EventsAt..], (ushort)events);
        MemoryMarshal.AsBytes<int>([Texts.Length, stored, Numbers.Length, Numbers.Length]).CopyTo(encoded[ColumnFormat.SectionsAt..]);
        MemoryMarshal.AsBytes<long>([_starts.Earliest, _starts.Latest]).CopyTo(encoded[ColumnFormat.EarliestAt..]);
        return encoded[..(ColumnFormat.HeadBytes + stored + Numbers.Length)];
    }

    /// <summary>Writes the added batches to <see cref="Texts"/> and <see cref="Numbers"/>, and removes them.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Encode()
    {
        (Texts.Length, Numbers.Length, _width, _hasInternal, _starts) = (0, 0, 0, false, (long.MaxValue, long.MinValue));
        _arena.Clear();
        var events = CollectionsMarshal.AsSpan(_events);
        var counts = _arena.Filled(_keys.Count, 0);
        foreach (ref readonly var one in events) counts[one.Key]++;
        foreach (ref var one in events)
            if (counts[one.Key] < FrequentRows) _ = TrySplit(ref one, isCoarse: true);

        var shapes = new IntegerSet(_arena, _keys.Count);
        Span<long> order = _arena.Rent(events.Length), sorted = _arena.Rent(events.Length), next = _arena.Filled(_keys.Count + 1, 0);
        for (var i = 0; i < events.Length; i++) next[1 + (int)(order[i] = shapes.Add(events[i].Key))]++;
        for (var shape = 0; shape < shapes.Count; shape++) next[shape + 1] += next[shape];
        for (var i = 0; i < events.Length; i++) sorted[(int)next[(int)order[i]]++] = i;
        _integers.Write(Numbers, order, isIndexes: true);
        for (var (shape, first) = (0, 0); shape < shapes.Count; first = (int)next[shape++])
            WriteShape(_keys[(int)shapes.Values[shape]], sorted[first..(int)next[shape]]);

        _events.Clear();
        _splitter.Cells.Clear();
        _batches.Length = 0;
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private bool TrySplit(BatchReader batch, int at)
    {
        Span<int> headers = stackalloc int[batch.HeaderCount];
        Span<byte> common = stackalloc byte[EventFormat.HeaderLength];
        _distinct.Clear();
        for (var i = 0; i < headers.Length; i++)
        {
            batch.Header(i).HeaderBytes.CopyTo(common);
            if (!ColumnFormat.IsNarrow(common) || _distinct.Add(common) != i) return false;
            common.Slice(EventFormat.ErrorAt, sizeof(uint)).Clear();
            common.Slice(EventFormat.ValuesLengthAt, sizeof(ushort)).Clear();
            headers[i] = _headers.Add(common);
        }

        var (fieldsAt, used) = (at + new BatchLayout(batch.Count, batch.HeaderCount).FieldsAt, 0);
        var rawAt = at + BitConverter.ToInt32(_batches.Bytes, at + EventFormat.BatchTextsAt);
        for (var events = batch.GetEnumerator(); events.MoveNext();)
        {
            var view = events.Current;
            var (header, values) = (events.HeaderNumber, EventFormat.ValuesLength(view.HeaderBytes));
            if (header > used || values + view.Raw.Length >= ushort.MaxValue) return false;
            used = Math.Max(used, header + 1);
            var bytes = new EventBytes(headers[header], view.Mask, fieldsAt, values, rawAt, view.Raw.Length)
            {
                HasFixedNames = FixesNames && (view.Flags & EventFlags.Json) != 0,
            };
            var row = new Row(bytes, view.TimeObserved, view.TimeStored, BitConverter.ToUInt32(view.HeaderBytes[EventFormat.ErrorAt..]));
            if (!TrySplit(ref row, isCoarse: false)) return false;
            _events.Add(row);
            (fieldsAt, rawAt) = (fieldsAt + view.FieldBytes.Length, rawAt + view.Raw.Length);
        }

        return used > 0 && used == headers.Length;
    }

    private bool TrySplit(ref Row row, bool isCoarse)
    {
        row.CellsAt = _splitter.Cells.Count;
        if (!_splitter.TrySplit(_batches.Bytes, row.Bytes, isCoarse)) return false;
        // Comparing is faster than hashing, and the lines of a busy program follow each other.
        var key = _splitter.Key.Span;
        row.Key = _lastKey = _lastKey < _keys.Count && key.SequenceEqual(_keys[_lastKey]) ? _lastKey : _keys.Add(key);
        return true;
    }

    private void WriteShape(ReadOnlySpan<byte> key, Span<long> rows)
    {
        (_template.Length, _stems.Length, _nextToken) = (0, 0, 0);
        _template.Append(_headers[ColumnFormat.U16(key, 0)]);
        _template.Append(key[Splitter.HeaderBytes..]);
        var reader = new ByteReader(_template.Contents);
        var template = new Template(ref reader, hasColumns: false);
        (_width, _hasInternal) = (_width + ShapedFormat.WidthOf(template), _hasInternal || ColumnFormat.IsInternal(template.HeaderBytes));
        Texts.AppendVarint(rows.Length);
        Texts.Append(_template.Span);

        using var scope = _arena.Enter();
        WriteTimes(template, rows);
        foreach (ref var row in rows) row = CollectionsMarshal.AsSpan(_events)[(int)row].CellsAt;
        _tokenNumbers.Clear();
        for (var token = 0; token < template.Tokens; token++)
        {
            WriteTexts(rows, template.Slots.Length + token, isBinary: false);
            _tokenNumbers.Add(new Notation(_column.Stems[0][0]).Kind == NotationKind.None ? default : _column.Numbers);
        }

        for (var (slot, columns) = (0, template.Columns); slot < template.Slots.Length; slot++)
            Texts.AppendU16(template.Slots[slot].Kind == SlotKind.Literal ? 0 : WriteSlot(template, slot, rows) ?? columns++);
        Texts.Append(_stems.Span);
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void WriteTimes(Template template, ReadOnlySpan<long> rows)
    {
        var events = CollectionsMarshal.AsSpan(_events);
        for (var column = 0; column < Template.FirstToken; column++)
        {
            var numbers = _column.Begin(rows.Length, NotationKind.Integer);
            for (var row = 0; row < rows.Length; row++)
            {
                ref readonly var one = ref events[(int)rows[row]];
                numbers[row] = column == Template.ObservedColumn ? one.Observed : column == Template.TimeColumn ? one.Time : one.Error;
            }

            EndColumn();
        }

        var (margin, errorUnit) = (Lateness.MarginOf(template.Header), template.Header.Has(EventField.TimeError) ? 1_000L : 0);
        foreach (var row in rows)
        {
            var start = Lateness.StartOf(events[(int)row].Observed, Math.Max(margin, errorUnit * events[(int)row].Error));
            _starts = (Math.Min(_starts.Earliest, start), Math.Max(_starts.Latest, start));
        }
    }

    /// <summary>Returns the column of a token that equals a slot in all rows. Otherwise it writes one, and returns null.</summary>
    private int? WriteSlot(Template template, int slot, ReadOnlySpan<long> rows)
    {
        var kind = template.Slots[slot].Kind;
        var isText = kind is SlotKind.Text or SlotKind.LongAddress;
        var numbers = isText ? default : ReadNumbers(rows, slot, kind);
        var candidates = kind == SlotKind.LongAddress ? 0 : Math.Min(template.Tokens, CandidatesMax);
        for (var (token, compared) = (_nextToken, 0); candidates-- > 0 && compared < ComparisonsMax; token++)
        {
            if (token == template.Tokens) token = 0;
            var own = _tokenNumbers[token].AsSpan();
            var equal = isText ? CountEqual(rows, slot, template.Slots.Length + token, isWithFirst: false)
                : own is [var constant] && !numbers.ContainsAnyExcept(constant) ? rows.Length : numbers.CommonPrefixLength(own);
            if (equal > FrequentRows) compared++;
            if (equal < rows.Length) continue;
            _nextToken = token + 1;
            return Template.FirstToken + token;
        }

        if (isText) WriteTexts(rows, slot, isBinary: kind == SlotKind.LongAddress);
        else EndColumn();
        return null;
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private Span<long> ReadNumbers(ReadOnlySpan<long> rows, int cell, SlotKind kind)
    {
        var cells = CollectionsMarshal.AsSpan(_splitter.Cells)[cell..];
        var numbers = _column.Begin(rows.Length, kind == SlotKind.Address ? NotationKind.Address : NotationKind.Integer);
        for (var row = 0; row < rows.Length; row++)
        {
            var number = BitConverter.ToInt64(_batches.Bytes.AsSpan(cells[(int)rows[row]].At, sizeof(long)));
            numbers[row] = kind == SlotKind.Number ? number
                : kind == SlotKind.Entry ? (uint)number : BinaryPrimitives.ReverseEndianness((uint)number);
        }

        return numbers;
    }

    /// <summary>Counts the leading rows in which a cell equals another one of the same row, or of the first row.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private int CountEqual(ReadOnlySpan<long> rows, int cell, int otherCell, bool isWithFirst)
    {
        var cells = CollectionsMarshal.AsSpan(_splitter.Cells);
        ref var bytes = ref _batches.Bytes[0];
        var other = cells[(int)rows[0] + otherCell];
        for (var row = 0; row < rows.Length; row++)
        {
            var one = cells[(int)rows[row] + cell];
            if (!isWithFirst) other = cells[(int)rows[row] + otherCell];
            if (one.Length != other.Length) return row;
            if (!PaddedBuffer.EqualsPadded(ref Unsafe.Add(ref bytes, one.At), ref Unsafe.Add(ref bytes, other.At), one.Length)) return row;
        }

        return rows.Length;
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void WriteTexts(ReadOnlySpan<long> rows, int cell, bool isBinary)
    {
        var cells = CollectionsMarshal.AsSpan(_splitter.Cells)[cell..];
        if (CountEqual(rows, cell, cell, isWithFirst: true) == rows.Length) rows = rows[..1];
        _column.Begin(_batches.Bytes, cells, rows, isBinary);
        EndColumn();
    }

    private void EndColumn()
    {
        _stems.AppendVarint(_column.Stems.Count);
        _stems.AppendVarint(_column.Stems.All.Length);
        _stems.Append(_column.Stems.All);
        _column.WriteRows(Numbers);
    }

    private record struct Row(EventBytes Bytes, long Observed, long Time, uint Error, int Key = 0, int CellsAt = 0);
}

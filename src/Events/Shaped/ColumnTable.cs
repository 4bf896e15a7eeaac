using System.Runtime.CompilerServices;
using Massif.Events.Columns;
using static Massif.Events.Shaped.ByteReader;

namespace Massif.Events.Shaped;

/// <summary>The events of a batch or a segment as shaped columns. It is reusable, and not thread-safe.</summary>
public sealed class ColumnTable
{
    /// <summary>The number of spare bytes that must follow the directory and each part of a segment.</summary>
    public const int Padding = PaddedBuffer.Padding;

    private readonly PaddedBuffer _texts = new(), _numbers = new();
    private readonly ShapeList _shapes;
    private readonly Arena _kept = new();
    private readonly ByteSet _headers = new();
    private readonly Dictionary<int, ArraySegment<byte>> _parts = [];
    private Func<int, ArraySegment<byte>>? _readPart;
    private ArraySegment<long> _order, _rows, _batchEnds;
    private (int First, int Count) _filter;
    private ArraySegment<byte> _directory;
    private BatchWriter? _writer;

    /// <summary>Creates an empty table.</summary>
    public ColumnTable() => _shapes = new(BuildShape);

    /// <summary>Gets the events by shape.</summary>
    public IReadOnlyList<ShapeRows> Shapes => _shapes;

    /// <summary>Gets the number of events.</summary>
    public int Events { get; private set; }

    /// <summary>Gets a callback that precedes each test and each column read. It may block, or throw to end a search.</summary>
    public Action? Pace { get; init; }

    /// <summary>Gets about the memory that the parts and columns of the open segment take so far, in bytes.</summary>
    public long LoadedBytes { get; private set; }

    /// <summary>Gets the shape of each event, in the original order.</summary>
    public ReadOnlySpan<long> Order => LoadOrder()._order;

    /// <summary>Gets the row of each event in its shape.</summary>
    public ReadOnlySpan<long> Rows => LoadOrder()._rows;

    internal Arena Temporary { get; } = new();

    /// <summary>Gets the memory that lasts until other events are loaded.</summary>
    internal Arena Kept => _kept;

    internal byte[] Buffer => field ??= GC.AllocateUninitializedArray<byte>(Projection.BufferBytes);

    /// <summary>Gets the shapes of a batch as they are encoded.</summary>
    internal List<EncodedShape> Encoded { get; } = [];

    /// <summary>Gets whether each batch is read into new memory, so that <see cref="Encoded"/> stays valid.</summary>
    internal bool KeepsSections { get; init; }

    /// <summary>
    /// Reads the payload of an edge, which may be faulty. True exactly if it encodes a valid batch of the claimed length. It never throws.
    /// </summary>
    public bool TryLoad(ReadOnlySpan<byte> packed, int unpackedLength) => Measure(packed, unpackedLength) == unpackedLength;

    /// <summary>Opens a segment of <see cref="SegmentBuilder"/>. Its shapes and parts are read when they are first needed.</summary>
    /// <exception cref="FormatException">It is malformed. Every later call can throw this too.</exception>
    public void Open(ArraySegment<byte> directory, Func<int, ArraySegment<byte>> readPart)
    {
        var reader = new ByteReader(_directory = directory);
        Begin(reader.Count(SegmentBuilder.EventsLimit), readPart);
        for (var (left, cells, width) = (Events, 0L, 0); left > 0; left -= _shapes.RowsOf(_shapes.Count - 1))
        {
            var (rows, outline, known) = (reader.Count(left), new ShapeOutline(ref reader, out var columns), _headers.Count);
            Require(rows > 0 && (cells += (long)rows * columns) <= SegmentBuilder.CellsLimit);
            Require((width += columns) <= SegmentBuilder.ColumnsLimit);
            Require(_headers.Add(outline.Header.HeaderBytes) < known || EventFormat.ValidateHeader(outline.Header.HeaderBytes) is null);
            for (; columns > 0; columns--) StoredColumn.Read(ref reader, rows, out _);
            _shapes.Add(outline, rows);
        }

        _filter = (reader.Count(), reader.Count());
    }

    /// <summary>Returns false if no row of a shape can pass a filter. That is much faster than to get the shape.</summary>
    public bool MayPass(int shape, ColumnFilter filter) => _shapes.OutlineOf(shape) is not { } outline || filter.MayPass(outline);

    /// <summary>Frees the memory of a shape that is unlikely to be needed again.</summary>
    public void Release(int shape) => _shapes.Release(shape);

    /// <summary>Returns the events of a batch as numbers in the original order.</summary>
    public (int First, int End) EventsOf(int batch) => ((int)LoadOrder()._batchEnds[batch], (int)_batchEnds[batch + 1]);

    /// <summary>Returns a batch in its binary form, valid until the next call.</summary>
    public ReadOnlySpan<byte> ReadBatch(int batch) => (_writer ??= new()).Write(this, _shapes, EventsOf(batch));

    /// <summary>Returns whether an IPv4 address with a key of <see cref="AddressFilter"/> may occur.</summary>
    internal bool MayHave(int key) =>
        _filter.Count == 0 || AddressFilter.MayHave(Part(_filter.First + AddressFilter.PageOf(key, _filter.Count)), key);

    /// <summary>Reads a payload, and returns the length of its batch; null if that is invalid or exceeds a limit.</summary>
    internal int? Measure(ReadOnlySpan<byte> packed, int limit)
    {
        var (texts, numbers) = KeepsSections ? (new(), new()) : (_texts, _numbers);
        if (packed.Length < ColumnFormat.HeadBytes || packed[0] != ShapedFormat.Marker || limit > BatchBuilder.BytesMax) return null;
        if (ColumnFormat.U16(packed, ColumnFormat.EventsAt) is not (> 0 and <= BatchBuilder.EventsMax and var events)) return null;
        if (!ColumnShapes.TryRead(packed, ShapedFormat.Texts, limit, texts)) return null;
        if (!ColumnShapes.TryRead(packed, ShapedFormat.Numbers, limit, numbers)) return null;
        try
        {
            Load(new(texts.Contents), new(numbers.Contents), events, limit, ShapedFormat.WidthMax);
            var (length, hasInternal) = (Measure(), _shapes.Any(shape => ColumnFormat.IsInternal(shape.Template.HeaderBytes)));
            return length <= limit && packed[ColumnFormat.HasInternalAt] == (hasInternal ? 1 : 0) ? (int)length : null;
        }
        catch (FormatException)
        {
            return null;
        }
    }

    internal void Load(ByteReader texts, ByteReader numbers, int events, long bytes, int width)
    {
        Begin(events, null);
        var integers = new Integers(Temporary, allowsPlanes: false);
        integers.Read(ref numbers, _order = _kept.Rent(events));
        for (var left = events; left > 0; left -= _shapes.RowsOf(_shapes.Count - 1))
        {
            // Every token and slot takes a byte of each event, which bounds the work by the length of the batch.
            var (rows, template) = (texts.Count(left), new Template(ref texts));
            Require(rows > 0 && (width -= ShapedFormat.WidthOf(template)) >= 0);
            Require((bytes -= (long)rows * ShapedFormat.WidthOf(template)) >= 0);
            Encoded.Add(new(template, rows, texts, numbers));
            var columns = new Column[template.Columns];
            foreach (ref var column in columns.AsSpan()) column = Column.Read(ref texts, ref numbers, rows, integers, _kept);
            _shapes.Add(new(this, template, columns, rows, _headers.Add(template.HeaderBytes)));
        }

        Require(texts.Left == 0 && numbers.Left == 0);
        _batchEnds = new([0, events]);
        NumberRows();
    }

    private void Begin(int events, Func<int, ArraySegment<byte>>? readPart)
    {
        (Events, LoadedBytes, _readPart, _rows, _filter) = (events, 0, readPart, default, default);
        _shapes.Clear();
        _parts.Clear();
        _headers.Clear();
        _kept.Clear();
        Encoded.Clear();
    }

    private ArraySegment<byte> Part(int number)
    {
        if (!_parts.TryGetValue(number, out var part)) LoadedBytes += (part = _parts[number] = _readPart!(number)).Count;
        return part;
    }

    private ShapeRows BuildShape(ShapeOutline outline, int rows)
    {
        var reader = new ByteReader(_directory[(outline.At - _directory.Offset)..]);
        var template = new Template(ref reader);
        var columns = new Column[template.Columns];
        foreach (ref var column in columns.AsSpan()) column = ReadColumn(ref reader, rows);
        return new(this, template, columns, rows, _headers.Add(template.HeaderBytes));
    }

    private Column ReadColumn(ref ByteReader reader, int rows)
    {
        StoredColumn.Read(ref reader, rows, out var stored);
        var column = new Column(rows, stored.Stems) { Bounds = (stored.Min, stored.Max) };
        if (stored.StemsPart == SegmentBuilder.OrderPart) column.StemBytes = new(reader.Bytes, stored.StemsAt, stored.StemsLength);
        else (column.FetchStems, column.DotsMax) = (StemsAt(stored.StemsPart, stored.StemsAt, stored.StemsLength), stored.DotsMax);
        if (!column.IsConstant) column.FetchRows = RowsAt(stored.RowsPart, stored.RowsAt);
        return column;
    }

    private Func<ArraySegment<byte>> StemsAt(int part, int at, int length) => () => Part(part).Slice(at, length);

    private Action<Column> RowsAt(int part, int at) => column =>
    {
        Pace?.Invoke();
        var reader = new ByteReader(Part(part)[at..]);
        column.ReadRows(ref reader, new(Temporary, allowsPlanes: true), _kept);
        LoadedBytes += sizeof(long) * (column.Codes.Length + column.Numbers.Length);
    };

    private ColumnTable LoadOrder()
    {
        if (_rows.Array is not null) return this;
        var (reader, integers) = (new ByteReader(Part(SegmentBuilder.OrderPart)), new Integers(Temporary, allowsPlanes: true));
        integers.ReadIndexes(ref reader, _batchEnds = _kept.Rent(reader.Count(Events + 1)), Events + 1);
        integers.Read(ref reader, _order = _kept.Rent(Events));
        NumberRows();
        return this;
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void NumberRows()
    {
        Span<long> order = _order, rows = _rows = _kept.Rent(Events), next = _kept.Filled(_shapes.Count, 0);
        Require(Integers.BoundsOf(order) is ( >= 0, var max) && max < next.Length);
        for (var i = 0; i < order.Length; i++) rows[i] = next[(int)order[i]]++;
        for (var shape = 0; shape < next.Length; shape++) Require(next[shape] == _shapes.RowsOf(shape));
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private long Measure()
    {
        using var scope = Temporary.Enter();
        var headers = new IntegerSet(Temporary, Events);
        var length = (long)EventFormat.BatchHead;
        foreach (var shape in _shapes)
        {
            Span<long> values = Temporary.Rent(shape.Count);
            length += ShapeCheck.Measure(shape.Template, shape.Columns, values, Temporary);
            for (var (row, previous) = (0, -1L); row < values.Length; row++)
                if (shape.HeaderKey(row, values[row]) is var key && (row == 0 || key != previous)) headers.Add(previous = key);
        }

        return length + (headers.Count * EventFormat.HeaderLength);
    }

    /// <summary>A column in the directory of a segment.</summary>
    private struct StoredColumn
    {
        public int Stems, StemsLength, StemsPart, StemsAt, DotsMax, RowsPart, RowsAt;
        public long Min, Max;

        public static void Read(ref ByteReader reader, int rows, out StoredColumn column)
        {
            column = default;
            (column.Stems, column.Min) = (reader.Count(rows), reader.Varint());
            (column.Max, column.StemsLength, column.StemsPart) = (column.Min + reader.Varint(), reader.Count(), reader.Count());
            if (column.StemsPart == SegmentBuilder.OrderPart) column.StemsAt = reader.Skip(column.StemsLength);
            else (column.StemsAt, column.DotsMax) = (reader.Count(), reader.Count());
            if (column.Stems != 1 || column.Min != column.Max) (column.RowsPart, column.RowsAt) = (reader.Count(), reader.Count());
        }
    }
}

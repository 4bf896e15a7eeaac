using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Text;
using Massif.Events.Columns;

namespace Massif.Events.Shaped;

/// <summary>A part of a segment that can be read singly.</summary>
/// <param name="Bytes">Its bytes.</param>
/// <param name="IsText">Whether it is worth compressing.</param>
public readonly record struct SegmentPart(ReadOnlyMemory<byte> Bytes, bool IsText);

/// <summary>Merges the equal shapes of many batches. The result depends on the batches alone. Reusable, and not thread-safe.</summary>
/// <remarks>
/// <code>
/// directory  events; for each shape: rows, the template, its columns; the first part of the address filter, and its pages
/// a column   stems, least number, range, length of the stems; 0 and the stems, or their part, offset and most dots;
///            unless it is constant, the part and offset of its rows
/// part 0     the count and the array of where batches begin and end; the array of each event's shape
/// </code>
/// Single numbers are varints. The columns of one field share their parts, so that a search reads few.
/// </remarks>
public sealed class SegmentBuilder
{
    /// <summary>The number of events at which a segment is full.</summary>
    public const int EventsMax = 64 * 1024;

    internal const int OrderPart = 0;

    // What readers accept. A full segment exceeds its limits by at most one batch and one group of small batches.
    internal const int EventsLimit = 2 * EventsMax, CellsLimit = 2 * CellsMax,
        ColumnsLimit = ColumnsMax + GroupBytes;

    private const int CellsMax = 4 * 1024 * 1024, ColumnsMax = 100_000, EncodedBytesMax = 8 * 1024 * 1024;
    private const int AddressesMax = 4 * EventsMax; // A segment with more has no filter.
    private const int GroupEvents = 8 * 1024, GroupBytes = 1024 * 1024;
    private const int PartBytes = 64 * 1024, SmallBytes = 256, InlineBytesMin = 48, InlineBytesMax = 1_024;

    private readonly ColumnTable _table = new() { KeepsSections = true };
    private readonly ByteSet _templates = new();
    private readonly List<List<EncodedShape>> _shapes = [];
    private readonly List<long> _order = [], _batchEnds = [0];
    private readonly List<int> _addresses = [];
    private readonly List<(PaddedBuffer Bytes, bool IsText)> _parts = [];
    private readonly Dictionary<(string?, bool), int> _openParts = [];
    private readonly PaddedBuffer _directory = new(), _rows = new();
    private readonly Arena _arena = new();
    private readonly IntegerWriter _integers;
    private readonly ColumnBuilder _column;
    private ShapedEncoder? _group;
    private long _cells, _columns, _bytes;

    /// <summary>Creates an empty builder.</summary>
    public SegmentBuilder() => _column = new(_arena, _integers = new(_arena, allowsPlanes: true));

    /// <summary>Gets the number of events.</summary>
    public int Events => (int)_batchEnds[^1];

    /// <summary>Gets whether the segment must be built before another batch is added.</summary>
    public bool IsFull => Events >= EventsMax || _cells >= CellsMax || _columns >= ColumnsMax || _bytes >= EncodedBytesMax;

    /// <summary>Adds the columns of an edge's payload without restoring its events. False unless it is shaped and valid.</summary>
    public bool TryAdd(ReadOnlySpan<byte> packed, int unpackedLength)
    {
        EncodeGroup();
        if (!_table.TryLoad(packed, unpackedLength)) return false;
        _batchEnds.Add(Events + _table.Events);
        AddTable();
        return true;
    }

    /// <summary>Adds a valid batch in its binary form, to be encoded with its neighbors. False if it has no shaped encoding.</summary>
    public bool TryAdd(ReadOnlySpan<byte> bytes, BatchReader batch)
    {
        if (!(_group ??= new()).TryAdd(bytes, batch)) return false;
        _batchEnds.Add(Events + batch.Count);
        if (_group.Size.Events >= GroupEvents || _group.Size.Bytes >= GroupBytes) EncodeGroup();
        return true;
    }

    /// <summary>Returns the segment for <see cref="ColumnTable.Open"/>, valid until the next call, and starts the next one.</summary>
    public (ArraySegment<byte> Directory, List<SegmentPart> Parts) Build()
    {
        EncodeGroup();
        var order = new PaddedBuffer();
        order.AppendVarint(_batchEnds.Count);
        _integers.Write(order, CollectionsMarshal.AsSpan(_batchEnds));
        _integers.Write(order, CollectionsMarshal.AsSpan(_order), isIndexes: true);
        _parts.Add((order, false));
        _directory.Length = 0;
        _directory.AppendVarint(Events);
        _shapes.ForEach(WriteShape);
        var pages = BuildFilter();
        _directory.AppendVarint(_parts.Count);
        _directory.AppendVarint(pages.Length);
        var parts = _parts.ConvertAll(part => new SegmentPart(part.Bytes.Contents, part.IsText));
        foreach (var page in pages) parts.Add(new(page, IsText: false));

        _templates.Clear();
        _shapes.Clear();
        _order.Clear();
        _addresses.Clear();
        _parts.Clear();
        _openParts.Clear();
        CollectionsMarshal.SetCount(_batchEnds, 1);
        (_cells, _columns, _bytes) = (0, 0, 0);
        return (_directory.Contents, parts);
    }

    /// <summary>Names the field that each column is the value of; empty for words of the message.</summary>
    private static string[] RolesOf(Template template)
    {
        var roles = new string[template.Columns];
        Array.Fill(roles, "");
        Array.Fill(roles, nameof(EventField.Time), 0, Template.FirstToken);
        foreach (var label in template.Slots.AsSpan(template.Values, template.Labels))
            roles[label.Column] = Encoding.Latin1.GetString(label.Name);
        foreach (var span in template.Fields)
        {
            if (span.End != span.Start + 1 || (int)span.Field >= EventFormat.TagsBit) continue;
            roles[span.IsInLine ? Template.FirstToken + span.Start : template.Slots[span.Start].Column] = FieldNames.NameOf(span.Field);
        }

        return roles;
    }

    private void EncodeGroup()
    {
        if (_group?.Size is not ( > 0 and var events, var bytes)) return;
        _group.Encode();
        _table.Load(Copy(_group.Texts), Copy(_group.Numbers), events, bytes, int.MaxValue);
        AddTable();

        static ByteReader Copy(PaddedBuffer section) =>
            new(new(section.Bytes[..(section.Length + PaddedBuffer.Padding)], 0, section.Length));
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void AddTable()
    {
        // Two shapes with one template would interleave their rows, so a faulty edge's second one stays apart.
        var (numbers, seen) = (new int[_table.Encoded.Count], new HashSet<int>());
        for (var i = 0; i < numbers.Length; i++)
        {
            var shape = _table.Encoded[i];
            if (!seen.Add(numbers[i] = _templates.Add(shape.Template.Bytes)))
                numbers[i] = _templates.Add(BitConverter.GetBytes(_shapes.Count));
            if (numbers[i] == _shapes.Count)
            {
                _shapes.Add([]);
                _columns += ShapedFormat.WidthOf(shape.Template);
            }

            _shapes[numbers[i]].Add(_shapes[numbers[i]] is [var first, ..] ? shape with { Template = first.Template } : shape);
            _cells += (long)shape.Rows * shape.Template.Columns;
        }

        foreach (var shape in _table.Order) _order.Add(numbers[shape]);
        _bytes += _table.Encoded[0].Texts.At + _table.Encoded[0].Texts.Left + _table.Encoded[0].Numbers.Left;
    }

    private void WriteShape(List<EncodedShape> sources)
    {
        var (template, rows, integers) =
            (sources[0].Template, sources.Sum(source => source.Rows), new Integers(_arena, allowsPlanes: false));
        var (columns, readers) = (new Column[sources.Count], sources.Select(source => (source.Texts, source.Numbers)).ToArray());
        _directory.AppendVarint(rows);
        _directory.Append(template.Bytes);
        foreach (var role in RolesOf(template))
        {
            using var scope = _arena.Enter();
            var isConstant = true;
            for (var i = 0; i < columns.Length; i++)
            {
                var column = columns[i] = Column.Read(ref readers[i].Texts, ref readers[i].Numbers, sources[i].Rows, integers, _arena);
                isConstant = isConstant && column is { StemCount: 1, Numbers.IsEmpty: true } && column.Bounds == columns[0].Bounds
                    && column.StemBytes.AsSpan().SequenceEqual(columns[0].StemBytes);
            }

            _column.Begin(isConstant ? 1 : rows);
            for (var i = 0; i < (isConstant ? 1 : columns.Length); i++) _column.Add(columns[i], isConstant ? 1 : sources[i].Rows);
            WriteColumn(role, rows);
        }
    }

    private void WriteColumn(string role, int rows)
    {
        var ((min, max), stems) = (Integers.BoundsOf(_column.Numbers), _column.Stems);
        foreach (var number in (ReadOnlySpan<long>)[stems.Count, min, max - min, stems.All.Length]) _directory.AppendVarint(number);
        if (stems.All.Length > Math.Clamp(rows / 2, InlineBytesMin, InlineBytesMax))
        {
            Place(stems.All, role, isText: true);
            _directory.AppendVarint(Enumerable.Range(0, stems.Count).Max(stem => Stem.DotsIn(stems[stem])));
        }
        else
        {
            _directory.AppendVarint(OrderPart);
            _directory.Append(stems.All);
        }

        if (stems.Count == 1 && min == max) return;
        _rows.Length = 0;
        _column.WriteRows(_rows);
        Place(_rows.Span, role, isText: false);
        AddAddresses();
    }

    // Rare shapes share parts, so that reading all their columns does not fetch a large part for each.
    private void Place(ReadOnlySpan<byte> bytes, string role, bool isText)
    {
        var key = (bytes.Length < SmallBytes ? null : role, isText);
        if (!_openParts.TryGetValue(key, out var part) || _parts[part].Bytes.Length >= PartBytes)
        {
            _openParts[key] = part = _parts.Count;
            _parts.Add((new(), isText));
        }

        _directory.AppendVarint(part);
        _directory.AppendVarint(_parts[part].Bytes.Length);
        _parts[part].Bytes.Append(bytes);
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void AddAddresses()
    {
        Span<long> kinds = _arena.Rent(_column.Stems.Count), numbers = _column.Numbers;
        for (var stem = 0; stem < kinds.Length; stem++) kinds[stem] = (long)new Notation(_column.Stems[stem][0]).Kind;
        var codes = _addresses.Count <= AddressesMax && kinds.Contains((long)NotationKind.Address) ? _column.Codes : [];
        for (var row = 0; row < codes.Length; row++)
            if (kinds[(int)codes[row]] == (long)NotationKind.Address) _addresses.Add(AddressFilter.KeyOf(numbers[row]));
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private byte[][] BuildFilter()
    {
        if (_addresses.Count > AddressesMax) return [];
        using var scope = _arena.Enter();
        var keys = new IntegerSet(_addresses.Count < EventsLimit ? _arena : new(), _addresses.Count);
        foreach (var key in _addresses) keys.Add(key);
        return AddressFilter.Build(keys.Values);
    }
}

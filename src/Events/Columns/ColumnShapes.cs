using System.Buffers.Binary;
using System.Numerics;
using System.Runtime.InteropServices;

namespace Massif.Events.Columns;

/// <summary>
/// Reads the shapes of a columnar encoding (<see cref="ColumnFormat"/>) without its events. The bytes may come from a faulty edge, so
/// everything is checked. It is reusable, and not thread-safe.
/// </summary>
public sealed class ColumnShapes
{
    [ThreadStatic]
    private static ZstdSharp.Decompressor? _decompressor;

    private readonly PaddedBuffer _records = new();
    private readonly List<Shape> _shapes = [];
    private readonly List<ushort> _gaps = [];
    private readonly List<FieldPosition> _fields = [];

    /// <summary>Gets the number of shapes.</summary>
    public int Count => _shapes.Count;

    /// <summary>Gets the number of events.</summary>
    public int Events => Total.FirstRow;

    /// <summary>Gets all templates, one after another.</summary>
    public ReadOnlySpan<byte> AllTemplates => Templates.Span;

    internal int Headers { get; private set; }

    internal PaddedBuffer Templates { get; } = new();

    /// <summary>Gets where a further shape would start in each section, which is the length of that section.</summary>
    internal Shape Total { get; private set; }

    internal ReadOnlySpan<Shape> All => CollectionsMarshal.AsSpan(_shapes);

    /// <summary>Returns how many bytes of an encoding are shapes and templates, as its head claims.</summary>
    public static long StoredLength(ReadOnlySpan<byte> encoded) =>
        (long)BinaryPrimitives.ReadUInt32LittleEndian(encoded[(ColumnFormat.SectionsAt + (8 * (int)ColumnSection.Shapes) + 4)..])
        + BinaryPrimitives.ReadUInt32LittleEndian(encoded[(ColumnFormat.SectionsAt + (8 * (int)ColumnSection.Templates) + 4)..]);

    /// <summary>Returns the rows of a shape's events. Rows number all events by shape, then in their original order.</summary>
    public (int First, int Count) RowsOf(int shape) => (All[shape].FirstRow, All[shape].Rows);

    /// <summary>Returns an event that has only the header of a shape.</summary>
    public EventView HeaderOf(int shape) => new(HeaderBytes(All[shape].Header), default, default, 0, 0, 0);

    /// <summary>
    /// Returns the text of a stored field that all events of a shape have, with 0xFF in place of each variable. False if the field is not
    /// a non-empty part of the template.
    /// </summary>
    public bool TryGetTemplate(int shape, EventField field, out ReadOnlySpan<byte> text)
    {
        ref readonly var one = ref All[shape];
        var position = FieldsOf(one)[HeaderOf(shape).EntryOf(field)];
        var (start, end) = (InTemplate(one, position.StartVariable, position.Start), InTemplate(one, position.EndVariable, position.End));
        text = start >= 0 && end > start ? Templates.Span.Slice(one.TemplateAt + start, end - start) : default;
        return !text.IsEmpty;
    }

    /// <summary>Returns whether a stored field of a shape's events is among their values, and not in their raw lines.</summary>
    public bool IsInValues(int shape, EventField field) =>
        FieldsOf(All[shape])[HeaderOf(shape).EntryOf(field)] is { StartVariable: 0 } position && position.Start < All[shape].ValuesLength;

    internal ReadOnlySpan<byte> HeaderBytes(int header) => _records.Span.Slice(header * EventFormat.HeaderLength, EventFormat.HeaderLength);

    /// <summary>Returns the length of the text before each variable, and after the last.</summary>
    internal ReadOnlySpan<ushort> GapsOf(in Shape shape) => CollectionsMarshal.AsSpan(_gaps).Slice(shape.GapsAt, shape.Variables + 1);

    internal ReadOnlySpan<FieldPosition> FieldsOf(in Shape shape) =>
        CollectionsMarshal.AsSpan(_fields).Slice(shape.FieldsAt, shape.Entries);

    /// <summary>Decompresses a section. False if it is damaged, or too long for batches of the given length.</summary>
    internal static bool TryRead(ReadOnlySpan<byte> encoded, ColumnSection section, int batchBytes, PaddedBuffer destination)
    {
        if (!ColumnFormat.TryFind(encoded, section, batchBytes, out var source, out var length)) return false;
        destination.Length = 0;
        var plain = destination.Append(length);
        if (source.Length == length) return source.TryCopyTo(plain);
        try
        {
            return (_decompressor ??= new()).TryUnwrap(source, plain, out var written) && written == length;
        }
        catch (ZstdSharp.ZstdException)
        {
            return false;
        }
    }

    /// <summary>Reads the shapes. False if they are malformed.</summary>
    internal bool TryOpen(ReadOnlySpan<byte> encoded, int batchBytes)
    {
        _shapes.Clear();
        _gaps.Clear();
        _fields.Clear();
        Total = default;
        if (encoded.Length < ColumnFormat.HeadBytes || encoded[0] != ColumnFormat.Marker) return false;
        if (!TryRead(encoded, ColumnSection.Shapes, batchBytes, _records)) return false;
        if (!TryRead(encoded, ColumnSection.Templates, batchBytes, Templates)) return false;
        Headers = ColumnFormat.U16(encoded, ColumnFormat.HeadersAt);
        if (Headers * EventFormat.HeaderLength > _records.Length) return false;
        var hasInternal = false;
        for (var i = 0; i < Headers; i++)
        {
            if (EventFormat.ValidateHeader(HeaderBytes(i)) is not null || !ColumnFormat.IsNarrow(HeaderBytes(i))) return false;
            hasInternal |= ColumnFormat.IsInternal(HeaderBytes(i));
        }

        ReadOnlySpan<byte> rest = _records.Span[(Headers * EventFormat.HeaderLength)..];
        var leastBytes = 0L;
        for (var left = ColumnFormat.U16(encoded, ColumnFormat.ShapesAt); left > 0; left--)
            if (!TryAddShape(ref rest, ref leastBytes, batchBytes)) return false;
        return rest.IsEmpty && Total.TemplateAt == Templates.Length && Events == ColumnFormat.U16(encoded, ColumnFormat.EventsAt)
            && encoded[ColumnFormat.HasInternalAt] == (hasInternal ? 1 : 0);
    }

    private bool TryAddShape(ref ReadOnlySpan<byte> rest, ref long leastBytes, int batchBytes)
    {
        if (rest.Length < ColumnFormat.ShapeHeadBytes || ColumnFormat.U16(rest, 0) >= Headers) return false;
        var header = HeaderBytes(ColumnFormat.U16(rest, 0));
        var shape = Total with
        {
            Header = ColumnFormat.U16(rest, 0),
            Rows = ColumnFormat.U16(rest, 2),
            TemplateLength = ColumnFormat.U16(rest, 4),
            Variables = rest[6],
            Entries = BitOperations.PopCount(ColumnFormat.MaskOf(header)),
            NumberEntries = ColumnFormat.NumberEntries(ColumnFormat.MaskOf(header)),
            ValuesLength = EventFormat.ValuesLength(header),
            GapsAt = _gaps.Count,
            FieldsAt = _fields.Count,
        };
        rest = rest[ColumnFormat.ShapeHeadBytes..];

        // A variable has at least one byte, so this bounds all offsets and all work by the length of the batches.
        leastBytes += (long)shape.Rows * (BatchLayout.ColumnBytes + shape.FieldsLength + shape.TemplateLength);
        if (shape.Rows == 0 || leastBytes > batchBytes || !TryAddGaps(ref rest, shape) || !TryAddFields(ref rest, shape)) return false;
        _shapes.Add(shape);
        Total = new()
        {
            FirstRow = shape.FirstRow + shape.Rows,
            TemplateAt = shape.TemplateAt + shape.TemplateLength,
            VariablesAt = shape.VariablesAt + (shape.Rows * shape.Variables),
            ValuesAt = shape.ValuesAt + (shape.Rows * shape.ValuesLength),
            NumbersAt = shape.NumbersAt + (shape.Rows * ColumnFormat.EntryBytes * BitOperations.PopCount(shape.NumberEntries)),
        };
        return true;
    }

    private bool TryAddGaps(ref ReadOnlySpan<byte> rest, in Shape shape)
    {
        if (rest.Length < 2 * shape.Variables || shape.TemplateLength > Templates.Length - shape.TemplateAt) return false;
        var template = Templates.Span.Slice(shape.TemplateAt, shape.TemplateLength);
        var at = 0;
        for (var i = 0; i < shape.Variables; i++, at++)
        {
            var gap = ColumnFormat.U16(rest, 2 * i);
            at += gap;
            if (at >= template.Length || template[at] != ColumnFormat.Placeholder) return false;

            // Searches rely on this: no word of a line is partly in the template and partly in a variable.
            if ((at > 0 && Words.Has(template[at - 1])) || (at + 1 < template.Length && Words.Has(template[at + 1]))) return false;
            _gaps.Add((ushort)gap);
        }

        _gaps.Add((ushort)(template.Length - at));
        rest = rest[(2 * shape.Variables)..];
        return true;
    }

    private bool TryAddFields(ref ReadOnlySpan<byte> rest, in Shape shape)
    {
        for (var entry = 0; entry < shape.Entries; entry++)
        {
            if ((shape.NumberEntries >> entry & 1) != 0)
            {
                _fields.Add(default);
                continue;
            }

            if (rest.Length < ColumnFormat.FieldBytes || rest[0] > shape.Variables || rest[3] > shape.Variables) return false;
            _fields.Add(new((ushort)ColumnFormat.U16(rest, 1), (ushort)ColumnFormat.U16(rest, 4), rest[0], rest[3]));
            rest = rest[ColumnFormat.FieldBytes..];
        }

        return true;
    }

    /// <summary>Returns the offset of a position in the template; -1 if it is in the values or inside a variable.</summary>
    private int InTemplate(in Shape shape, int variables, int distance)
    {
        var gaps = GapsOf(shape);
        if (variables == 0) distance -= shape.ValuesLength;
        if (distance < 0 || distance > gaps[variables]) return -1;
        foreach (var gap in gaps[..variables]) distance += gap + 1;
        return distance;
    }
}

/// <summary>A checked shape. Members that end in "At" are its start in a section, or in a list of <see cref="ColumnShapes"/>.</summary>
internal struct Shape
{
    public int Header, Rows, TemplateLength, Variables, Entries, ValuesLength;
    public int FirstRow, TemplateAt, VariablesAt, ValuesAt, NumbersAt, GapsAt, FieldsAt;
    public ulong NumberEntries;

    public readonly int FieldsLength => (ColumnFormat.EntryBytes * Entries) + ValuesLength;

    public readonly int LineBytesMax => TemplateLength + (ColumnFormat.WordBytesMax * Variables);
}

/// <summary>The start and the end of a field, each as a distance from the end of a variable (counted from 1; 0 for none).</summary>
internal readonly record struct FieldPosition(ushort Start, ushort End, byte StartVariable, byte EndVariable);

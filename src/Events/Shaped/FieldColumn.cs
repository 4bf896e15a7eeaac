using System.Globalization;
using System.Runtime.CompilerServices;

namespace Massif.Events.Shaped;

/// <summary>Reads one field or label of a shape as text, straight from its columns. Not thread-safe.</summary>
public sealed class FieldColumn
{
    private readonly byte[] _buffer;
    private readonly TextPattern? _text;
    private readonly int[] _ends = [];
    private readonly Column? _numbers;
    private readonly SlotKind _kind;
    private readonly bool _isLabel;

    private FieldColumn(byte[] buffer, TextPattern text, bool isLabel)
    {
        foreach (var piece in text.Pieces) piece.Column.Load();
        _buffer = buffer;
        _text = text;
        _isLabel = isLabel;
        _ends = new int[text.Pieces.Length];
    }

    private FieldColumn(byte[] buffer, Column numbers, SlotKind kind) => (_buffer, _numbers, _kind) = (buffer, numbers.Load(), kind);

    /// <summary>Gets whether it is stored as text, and not as an integer or an address.</summary>
    public bool IsText => _text is not null;

    /// <summary>Returns the reader of the only one among some fields and labels that a shape has.</summary>
    /// <returns>Null if it has none or several, or if that is not a text, an integer or an IPv4 address with a column.</returns>
    public static FieldColumn? Of(ShapeRows shape, FieldSet fields)
    {
        if (fields.Fields.Any(field => field >= EventField.Channel)) return null;
        var template = shape.Template;
        var spans = fields.Fields.Select(template.Find).Concat(fields.Labels.Select(label => template.Find(label)));
        if (spans.OfType<FieldSpan>().ToList() is not [var span]) return null;

        var kind = FieldNames.KindOf(span.Field);
        if (kind is FieldKind.Text or FieldKind.Attributes && shape.PatternOf(span) is { } text)
            return new(shape.Table.Buffer, text, isLabel: kind == FieldKind.Attributes);
        if (kind is not (FieldKind.Address or FieldKind.Number or FieldKind.Attributes)) return null;
        var slot = template.Slots[span.Start];
        return slot.Kind == SlotKind.LongAddress ? null : new(shape.Table.Buffer, shape.Columns[slot.Column], slot.Kind);
    }

    /// <summary>Returns the reader of its numbers; null unless it is a number field or a label with one column.</summary>
    internal PlainNumbers? AsNumbers() => _text is null ? _kind == SlotKind.Address ? null : new(_numbers!, _kind)
        : _isLabel && _text is { Text: [], Pieces: [var piece] } ? new(piece.Column, SlotKind.Text) : null;

    /// <summary>Returns the text in a row, with addresses and integers in their usual form, until the table is used again.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public ReadOnlySpan<byte> Read(int row)
    {
        if (_text is not null) return _buffer.AsSpan(0, _text.Write(row, _buffer, _ends));
        var number = _numbers!.NumberAt(row);
        if (_kind == SlotKind.Address) return _buffer.AsSpan(0, new Notation(NotationKind.Address).Write(number, ref _buffer[0]));
        if (_kind == SlotKind.Entry) number = (uint)number;
        number.TryFormat(_buffer, out var length, default, CultureInfo.InvariantCulture);
        return _buffer.AsSpan(0, length);
    }
}

using System.Buffers;
using System.Text;
using Massif.Events;
using Massif.Events.Shaped;

namespace Massif.Query.Stages;

/// <summary>Writes the keys of groups straight from the columns of a shape, without an event or a value. Not thread-safe.</summary>
internal sealed class ColumnKeys
{
    private readonly (FieldColumn Column, bool IsAlwaysText)[] _columns;
    private readonly ArrayBufferWriter<byte> _key;

    private ColumnKeys((FieldColumn, bool)[] columns, ArrayBufferWriter<byte> key) => (_columns, _key) = (columns, key);

    /// <summary>Returns the writer for some fields, each of which has one place; null unless the shape has a column for each.</summary>
    public static ColumnKeys? Of(ShapeRows shape, FieldSet[] fields, ArrayBufferWriter<byte> buffer)
    {
        var columns = new (FieldColumn, bool)[fields.Length];
        for (var i = 0; i < columns.Length; i++)
        {
            if (FieldColumn.Of(shape, fields[i]) is not { } column) return null;
            columns[i] = (column, column.IsText && fields[i].Labels is []);
        }

        return new(columns, buffer);
    }

    /// <summary>Returns the key of a row until the next call; empty if it has an array, a boolean, or text that needs decoding.</summary>
    public ReadOnlySpan<byte> Read(int row)
    {
        _key.ResetWrittenCount();
        foreach (var (column, isAlwaysText) in _columns)
        {
            var text = column.Read(row);
            var type = isAlwaysText ? FieldType.Text : FieldValue.TypeOf(text);
            if (type is FieldType.Array or FieldType.Boolean || !Ascii.IsValid(text)) return [];
            _key.Advance(FieldValue.Write(type, text, _key.GetSpan(FieldValue.HeadBytes + text.Length)));
        }

        return _key.WrittenSpan;
    }
}

using System.Buffers;
using System.Text;
using System.Text.Json;
using Massif.Archive.Blocks;
using Massif.Events;

namespace Massif.Archive.Sql;

/// <summary>Writes events as rows that have only the wanted columns; not thread-safe.</summary>
internal sealed class EventWriter(RowSender rows, IReadOnlyList<EventColumn> columns)
{
    private readonly ArrayBufferWriter<byte> _labels = new();
    private readonly Dictionary<EventFlags, byte[]> _tags = [];

    /// <summary>Writes an event.</summary>
    public void Write(in EventView view, in PlacedBatch batch, int index)
    {
        for (var i = 0; i < columns.Count; i++)
        {
            if (columns[i].Field is { } field) WriteField(i, view, field);
            else WritePlace(i, view, batch, index);
        }

        rows.EndRow();
    }

    private void WritePlace(int column, in EventView view, in PlacedBatch batch, int index)
    {
        switch (columns[column].Name)
        {
            case EventColumn.Time: rows.Set(column, Finite(view.EventTime)); break;
            case EventColumn.Position: rows.Set(column, (long)batch.Position); break;
            case EventColumn.Edge: rows.Set(column, Encoding.UTF8.GetBytes(batch.Edge)); break;
            default:
                rows.Set(column, Encoding.UTF8.GetBytes(new EventId(batch.Edge, batch.Incarnation, batch.Seq, index).ToString()));
                break;
        }
    }

    private void WriteField(int column, in EventView view, EventField field)
    {
        if (!view.Has(field)) return;
        Span<byte> text = stackalloc byte[IpAddress.TextLengthMax];
        switch (FieldNames.KindOf(field))
        {
            case FieldKind.Number when view.TryGetNumber(field, out var number): rows.Set(column, number); break;
            case FieldKind.Time when view.TryGetNumber(field, out var time): rows.Set(column, Finite(time)); break;
            case FieldKind.Address when view.TryGetAddress(field, out var address):
                address.TryFormat(text, out var length);
                rows.Set(column, text[..length]);
                break;
            case FieldKind.Set when view.HasTags:
                rows.Set(column, view.Flags == EventFlags.None ? view.Tags : [.. TagsOf(view.Flags), (byte)',', .. view.Tags]);
                break;
            case FieldKind.Set when view.Flags == EventFlags.None: break;
            case FieldKind.Set: rows.Set(column, TagsOf(view.Flags)); break;
            case FieldKind.Attributes: rows.Set(column, LabelsOf(view.Attributes)); break;
            default: rows.Set(column, view.Text(field)); break;
        }
    }

    // The largest number and the least ones mean infinity to DuckDB. An attacker may have written such a time into a line.
    private static long Finite(long nanoseconds) => Math.Clamp(nanoseconds, long.MinValue + 2, long.MaxValue - 1);

    private byte[] TagsOf(EventFlags flags)
    {
        if (_tags.TryGetValue(flags, out var text)) return text;
        if (_tags.Count == 1_000) _tags.Clear();
        return _tags[flags] = Encoding.UTF8.GetBytes(string.Join(',', FlagNames.NamesOf(flags)));
    }

    private ReadOnlySpan<byte> LabelsOf(AttributeReader attributes)
    {
        _labels.ResetWrittenCount();
        using (var json = new Utf8JsonWriter(_labels))
        {
            json.WriteStartObject();
            var keys = default(LabelKeys);
            while (attributes.MoveNext())
            {
                var name = LabelKeys.Next(attributes.Name, ref keys);
                if (attributes.IsNumber) json.WriteNumber(name, attributes.Number);
                else json.WriteString(name, EventText.Decode(attributes.Value));
            }

            json.WriteEndObject();
        }

        return _labels.WrittenSpan;
    }
}

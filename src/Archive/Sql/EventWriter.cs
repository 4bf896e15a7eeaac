using System.Buffers;
using System.Text;
using System.Text.Json;
using System.Text.Unicode;
using Massif.Archive.Blocks;
using Massif.Archive.Search;
using Massif.Events;

namespace Massif.Archive.Sql;

/// <summary>Writes events as rows that have only the wanted columns; not thread-safe.</summary>
/// <param name="columns">The columns.</param>
/// <param name="labels">The labels to keep; empty for all.</param>
/// <param name="clock">The clock of the column <c>time</c>.</param>
internal sealed class EventWriter(EventColumn[] columns, string[] labels, EventClock clock) : IDisposable
{
    private readonly byte[][] _wanted = [.. labels.Select(Encoding.UTF8.GetBytes)];
    private readonly ArrayBufferWriter<byte> _labels = new();
    private readonly Utf8JsonWriter _json = new(Stream.Null, new() { SkipValidation = true });
    private readonly Dictionary<EventFlags, byte[]> _tags = [];

    /// <summary>Gets the fields that it reads.</summary>
    public FieldSet Reads => FieldSet.Union(columns.Select(column => column.Field switch
    {
        null => column.Name == EventColumn.Time ? Needs.Times : FieldSet.None,
        EventField.Attributes when _wanted.Length > 0 => new([], _wanted),
        { } one => FieldSet.Of(one),
    }));

    /// <summary>Writes an event.</summary>
    public void Write(ArrayBufferWriter<byte> rows, in EventView view, in PlacedBatch batch, int index)
    {
        for (var i = 0; i < columns.Length; i++)
        {
            if (columns[i].Field is { } field) WriteField(rows, i, view, field);
            else WritePlace(rows, i, view, batch, index);
        }

        rows.EndRow();
    }

    public void Dispose() => _json.Dispose();

    private void WritePlace(ArrayBufferWriter<byte> rows, int column, in EventView view, in PlacedBatch batch, int index)
    {
        switch (columns[column].Name)
        {
            case EventColumn.Time: rows.Set(column, Finite(view.TimeOn(clock))); break;
            case EventColumn.Position: rows.Set(column, (long)batch.Position); break;
            case EventColumn.Edge: rows.Set(column, Encoding.UTF8.GetBytes(batch.Edge)); break;
            default:
                rows.Set(column, Encoding.UTF8.GetBytes(new EventId(batch.Edge, batch.Incarnation, batch.Seq, index).ToString()));
                break;
        }
    }

    private void WriteField(ArrayBufferWriter<byte> rows, int column, in EventView view, EventField field)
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
        _json.Reset(_labels);
        _json.WriteStartObject();
        var keys = default(LabelKeys);
        while (attributes.MoveNext())
        {
            if (!IsWanted(attributes.Name)) continue;
            if (Ascii.IsValid(attributes.Name)) _json.WritePropertyName(attributes.Name);
            else _json.WritePropertyName(LabelKeys.Next(attributes.Name, ref keys));
            if (attributes.IsNumber) _json.WriteNumberValue(attributes.Number);
            else if (Utf8.IsValid(attributes.Value)) _json.WriteStringValue(attributes.Value);
            else _json.WriteStringValue(EventText.Decode(attributes.Value));
        }

        _json.WriteEndObject();
        _json.Flush();
        return _labels.WrittenSpan;
    }

    private bool IsWanted(ReadOnlySpan<byte> name)
    {
        foreach (var wanted in _wanted)
            if (name.SequenceEqual(wanted)) return true;
        return _wanted.Length == 0;
    }
}

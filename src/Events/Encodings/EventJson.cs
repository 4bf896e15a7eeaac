using System.Collections.Frozen;
using System.Collections.Immutable;
using System.Globalization;
using System.Text.Json;
using System.Text.Unicode;

namespace Massif.Events;

/// <summary>
/// Events as JSON with the names of the Elastic Common Schema: one flat object with dotted names, the same as in rules. Times are RFC
/// 3339 in UTC with nanoseconds. Bytes that are not UTF-8 appear as U+FFFD.
/// </summary>
public static class EventJson
{
    private const int IdBytes = 256; // The name of an edge has at most 63 bytes.

    private static readonly JsonEncodedText Id = JsonEncodedText.Encode("event.id");
    private static readonly JsonEncodedText Timestamp = NameOf(EventField.Time);

    // All fields in output order, with their names as they stand in JSON.
    private static readonly ImmutableArray<(EventField Field, FieldKind Kind, JsonEncodedText Name)> Fields =
        [.. FieldNames.All.Select(field => (field, FieldNames.KindOf(field), NameOf(field)))];

    private static readonly FrozenDictionary<EventField, JsonEncodedText> Names =
        Fields.ToFrozenDictionary(field => field.Field, field => field.Name);

    /// <summary>Writes one event as an object. Fields that the event does not have are left out.</summary>
    public static void Write(Utf8JsonWriter writer, in EventView view, EventId id)
    {
        writer.WriteStartObject();
        WriteId(writer, id);
        if (!view.Has(EventField.Time)) WriteTime(writer, Timestamp, view.TimeObserved); // ECS requires @timestamp.
        foreach (var (field, kind, name) in Fields)
            if (view.Has(field)) WriteField(writer, view, field, kind, name);
        writer.WriteEndObject();
    }

    /// <summary>Writes one field as a property; nothing if the event does not have it.</summary>
    public static void WriteField(Utf8JsonWriter writer, in EventView view, EventField field)
    {
        if (view.Has(field)) WriteField(writer, view, field, FieldNames.KindOf(field), Names[field]);
    }

    /// <summary>Writes text as a value. Bytes that are not UTF-8 appear as U+FFFD.</summary>
    public static void WriteText(Utf8JsonWriter writer, ReadOnlySpan<byte> text)
    {
        if (Utf8.IsValid(text)) writer.WriteStringValue(text);
        else writer.WriteStringValue(EventText.Decode(text));
    }

    private static JsonEncodedText NameOf(EventField field) => JsonEncodedText.Encode(FieldNames.NameOf(field));

    private static void WriteId(Utf8JsonWriter writer, EventId id)
    {
        Span<byte> text = stackalloc byte[IdBytes];
        var fits = Utf8.TryWrite(text, CultureInfo.InvariantCulture, $"{id.Edge}/{id.Incarnation}/{id.Seq}/{id.Index}", out var length);
        if (fits) writer.WriteString(Id, text[..length]);
        else writer.WriteString(Id, id.ToString());
    }

    private static void WriteField(Utf8JsonWriter writer, in EventView view, EventField field, FieldKind kind, JsonEncodedText name)
    {
        switch (kind)
        {
            case FieldKind.Time when view.TryGetNumber(field, out var time):
                WriteTime(writer, name, time);
                break;
            case FieldKind.Number when view.TryGetNumber(field, out var number):
                writer.WriteNumber(name, number);
                break;
            case FieldKind.Address when view.TryGetAddress(field, out var address):
                WriteAddress(writer, name, address);
                break;
            case FieldKind.Text when field == EventField.StructuredData:
                WriteStructuredData(writer, name, view.Text(field));
                break;
            case FieldKind.Text or FieldKind.Word:
                WriteText(writer, name, view.Text(field));
                break;
            case FieldKind.Set:
                WriteTags(writer, name, view);
                break;
            case FieldKind.Attributes:
                WriteAttributes(writer, view.Attributes);
                break;
        }
    }

    private static void WriteText(Utf8JsonWriter writer, JsonEncodedText name, ReadOnlySpan<byte> text)
    {
        if (Utf8.IsValid(text)) writer.WriteString(name, text);
        else writer.WriteString(name, EventText.Decode(text));
    }

    private static void WriteAddress(Utf8JsonWriter writer, JsonEncodedText name, IpAddress address)
    {
        Span<byte> text = stackalloc byte[IpAddress.TextLengthMax];
        address.TryFormat(text, out var length);
        writer.WriteString(name, text[..length]);
    }

    private static void WriteTime(Utf8JsonWriter writer, JsonEncodedText name, long nanoseconds)
    {
        Span<byte> text = stackalloc byte[Rfc3339.Length];
        Rfc3339.Format(nanoseconds, text);
        writer.WriteString(name, text);
    }

    private static void WriteTags(Utf8JsonWriter writer, JsonEncodedText name, in EventView view)
    {
        if (!EventTags.Any(view)) return;
        writer.WriteStartArray(name);
        for (var rest = (ulong)(view.Flags & FlagNames.All); rest != 0; rest &= rest - 1) // Without an iterator, which is an object.
            writer.WriteStringValue(FlagNames.NameOf((EventFlags)(rest & ~(rest - 1))));
        if (view.HasTags)
            foreach (var word in view.Tags.Split(EventTags.Separator)) writer.WriteStringValue(view.Tags[word]);
        writer.WriteEndArray();
    }

    private static void WriteAttributes(Utf8JsonWriter writer, AttributeReader attributes)
    {
        var keys = default(LabelKeys);
        while (attributes.MoveNext())
        {
            var name = "labels." + LabelKeys.Next(attributes.Name, ref keys);
            if (attributes.IsNumber) writer.WriteNumber(name, attributes.Number);
            else writer.WriteString(name, EventText.Decode(attributes.Value));
        }
    }

    // ECS defines this field as "flattened": an object of objects. A name that occurs more than once gets an array.
    private static void WriteStructuredData(Utf8JsonWriter writer, JsonEncodedText name, ReadOnlySpan<byte> text)
    {
        writer.WriteStartObject(name);
        foreach (var (id, parameters) in Group(text))
        {
            writer.WriteStartObject(id);
            foreach (var (parameter, values) in parameters)
            {
                writer.WritePropertyName(parameter);
                if (values.Count > 1) writer.WriteStartArray();
                foreach (var value in values) writer.WriteStringValue(value);
                if (values.Count > 1) writer.WriteEndArray();
            }

            writer.WriteEndObject();
        }

        writer.WriteEndObject();
    }

    private static OrderedDictionary<string, OrderedDictionary<string, List<string>>> Group(ReadOnlySpan<byte> text)
    {
        var elements = new OrderedDictionary<string, OrderedDictionary<string, List<string>>>(StringComparer.Ordinal);
        var reader = new StructuredDataReader(text);
        var buffer = new byte[text.Length];
        while (reader.NextElement())
        {
            var id = EventText.Decode(reader.Id);
            if (!elements.TryGetValue(id, out var parameters)) elements.Add(id, parameters = new(StringComparer.Ordinal));
            while (reader.NextParameter())
            {
                var name = EventText.Decode(reader.Name);
                var value = buffer.AsSpan(0, StructuredDataReader.Unescape(reader.Value, buffer));
                if (!parameters.TryGetValue(name, out var values)) parameters.Add(name, values = []);
                values.Add(EventText.Decode(value));
            }
        }

        return elements;
    }
}

using System.Buffers;
using System.Text.Json;

namespace Massif.Events;

/// <summary>What a value in a template is.</summary>
internal enum JsonValue : byte
{
    /// <summary>Text from the fields.</summary>
    Text,

    /// <summary>A number from the fields.</summary>
    Number,

    /// <summary>An address from the fields.</summary>
    Address,

    /// <summary>The raw line.</summary>
    Raw,

    /// <summary>A time.</summary>
    Time,

    /// <summary>The milliseconds by which the event is late.</summary>
    Late,

    /// <summary>Members with names of their own.</summary>
    Members,
}

/// <summary>A value in a template.</summary>
/// <param name="Before">The text before it.</param>
/// <param name="Kind">What it is.</param>
/// <param name="Field">Its field.</param>
/// <param name="Entry">The number of its entry in the fields of the event.</param>
internal readonly record struct JsonPart(byte[] Before, JsonValue Kind, EventField Field, int Entry);

/// <summary>The JSON of all events with one header: the text that they have in common, and what stands in between.</summary>
internal sealed class EventJsonTemplate
{
    // These values stand in the header.
    private static readonly HashSet<EventField> OfHeader =
    [
        EventField.TimeQuality, EventField.TimeError, EventField.TimeOffset, EventField.Category, EventField.Action, EventField.Outcome,
        EventField.Dataset, EventField.Parser, EventField.ParserName, EventField.ParserVersion, EventField.Confidence, EventField.Severity,
        EventField.Level, EventField.Facility, EventField.Transport, EventField.Count, EventField.Flags,
    ];

    /// <summary>Makes the template of an event's header.</summary>
    /// <param name="view">The event.</param>
    /// <param name="json">A writer that is free.</param>
    public EventJsonTemplate(in EventView view, Utf8JsonWriter json)
    {
        var (parts, text) = (new List<JsonPart>(), new ArrayBufferWriter<byte>());
        if (!view.Has(EventField.Time)) AddPart(EventField.Time, entry: 0);
        foreach (var field in FieldNames.All)
        {
            if (!view.Has(field)) continue;
            if (field == EventField.Flags && view.HasTags) Take(JsonValue.Members, field, entry: 0); // The header lacks the words.
            else if (OfHeader.Contains(field) || (field == EventField.Channel && view.IsOfDefaultChannel)) AddValue(view, field);
            else if (field is EventField.StructuredData or EventField.Attributes) Take(JsonValue.Members, field, entry: 0);
            else AddPart(field, (int)field < 64 ? view.EntryOf(field) : 0);
        }

        text.Write("}"u8);
        (Parts, End) = ([.. parts], text.WrittenSpan.ToArray());

        void AddPart(EventField field, int entry)
        {
            text.Write(",\""u8);
            text.Write(JsonEncodedText.Encode(FieldNames.NameOf(field)).EncodedUtf8Bytes);
            text.Write("\":"u8);
            Take(field == EventField.Original ? JsonValue.Raw : KindOf(field), field, entry);
        }

        void Take(JsonValue kind, EventField field, int entry)
        {
            parts.Add(new(text.WrittenSpan.ToArray(), kind, field, entry));
            text.ResetWrittenCount();
        }

        void AddValue(in EventView view, EventField field)
        {
            var value = new ArrayBufferWriter<byte>();
            json.Reset(value);
            json.WriteStartObject();
            EventJson.WriteField(json, view, field);
            json.WriteEndObject();
            json.Flush();
            if (value.WrittenCount == 2) return; // No flag is set.
            text.Write(","u8);
            text.Write(value.WrittenSpan[1..^1]);
        }
    }

    /// <summary>Gets the values in their order, each with the text before it.</summary>
    public JsonPart[] Parts { get; }

    /// <summary>Gets the text behind the last value.</summary>
    public byte[] End { get; }

    private static JsonValue KindOf(EventField field) => FieldNames.KindOf(field) switch
    {
        FieldKind.Time => JsonValue.Time,
        FieldKind.Number => field == EventField.Late ? JsonValue.Late : JsonValue.Number,
        FieldKind.Address => JsonValue.Address,
        _ => JsonValue.Text,
    };
}

using System.Text.Json;
using Massif.Events;
using Massif.Get.Parsers;

namespace Massif.Get.Records;

/// <summary>
/// An object in JSON that a program writes to its log, for example with slog, zap, pino or structlog: a text, a level, and any other
/// fields, which become labels. Objects that a parser of their program knows do not come here.
/// </summary>
internal sealed class JsonLogParser : IMessageParser
{
    private static readonly string[] TextNames = ["msg", "message", "event"];

    /// <inheritdoc />
    public IReadOnlyList<string> Applications => [];

    /// <inheritdoc />
    public bool MayBegin(byte first) => first == '{';

    /// <inheritdoc />
    public bool TryRead(ReadOnlySpan<byte> app, ReadOnlySpan<byte> message, scoped in ReceiveContext context, EventDraft draft)
    {
        if (message.IndexOf("level\""u8) < 0 && message.IndexOf("severity\""u8) < 0) return false; // Most other objects cost no memory.
        var reader = new Utf8JsonReader(message);
        try
        {
            using var document = JsonDocument.ParseValue(ref reader);
            return message[(int)reader.BytesConsumed..].TrimStart((byte)' ').IsEmpty && TryRead(document.RootElement, message, draft);
        }
        catch (Exception wrong) when (wrong is JsonException or InvalidOperationException)
        {
            return false; // Broken, or with an escape for half a character in a name.
        }
    }

    private static bool TryRead(JsonElement record, ReadOnlySpan<byte> message, EventDraft draft)
    {
        if (TextOf(record) is not { } element) return false;
        // What is known of the program counts, so that such a field becomes a label.
        var given = new MessageFacts
        {
            App = draft.Text(EventField.App).ToArray(),
            ProcId = draft.Text(EventField.ProcId).ToArray(),
            Facility = draft.Facility,
        };
        var fields = new RecordFields(given, message.Length + RecordFields.LabelBytesMax); // The draft cuts long values.
        JsonRecord.Take(record, element, isOfShipper: false, [], fields);
        var facts = fields.Facts;
        if (facts.Severity is not { } severity) return false;

        var text = JsonParts.TextOf(element);
        var at = message.IndexOf(text); // A part of the line needs no room in the event.
        if (fields.IsFull) draft.Flags |= EventFlags.FieldOverLimit; // The message stays the whole object, with what is no label.
        else draft.SetText(EventField.Message, at < 0 ? text : message.Slice(at, text.Length));
        ControlCharacters.Mark(text, draft);
        draft.Severity = severity;
        if (draft.Time is null && facts.Time is not null)
            (draft.Time, draft.Flags) = (facts.Time, draft.Flags & ~EventFlags.NoTimestamp);
        if (!draft.Has(EventField.Host) && !facts.Host.IsEmpty) draft.Flags &= ~EventFlags.NoHost;
        SetIfMissing(EventField.Host, facts.Host, draft);
        SetIfMissing(EventField.App, facts.App, draft);
        SetIfMissing(EventField.ProcId, facts.ProcId, draft);
        foreach (var label in facts.Labels) draft.AddAttribute(label.Name.Span, label.Value.Span);
        return true;
    }

    private static void SetIfMissing(EventField field, ReadOnlyMemory<byte> value, EventDraft draft)
    {
        if (!draft.Has(field) && !value.IsEmpty) draft.SetText(field, value.Span);
    }

    private static JsonElement? TextOf(JsonElement record)
    {
        foreach (var name in TextNames)
            if (record.TryGetProperty(name, out var text) && text.ValueKind == JsonValueKind.String) return text;
        return null;
    }
}

using System.Runtime.InteropServices;
using System.Text.Json;
using Massif.Events;
using Massif.Get.Parsers;
using Massif.Get.Parsers.Syslog;

namespace Massif.Get.Records;

/// <summary>
/// An object in JSON that a program writes to its log, for example with slog, zap, pino or structlog: a text, a level, and any other
/// fields, which become labels. Objects that a parser of their program knows do not come here.
/// </summary>
internal sealed class JsonLogParser : IMessageParser
{
    private const int Informational = 6;

    /// <summary>Gets the names of the field with the message, in the order of precedence.</summary>
    internal static string[] TextNames { get; } =
        ["msg", "message", "event", "Message", "@m", "@message", "RenderedMessage", "@mt", "MessageTemplate"];

    /// <inheritdoc />
    public IReadOnlyList<string> Applications => [];

    /// <inheritdoc />
    public bool MayBegin(byte first) => first == '{';

    /// <inheritdoc />
    public bool TryRead(ReadOnlySpan<byte> app, ReadOnlySpan<byte> message, scoped in ReceiveContext context, EventDraft draft)
    {
        if (!MayHaveLevel(message)) return false; // Most other objects cost no memory.
        return TryParse(message, message, context, draft)
            || (QuoteNonNumbers(message) is { } valid && TryParse(valid, message, context, draft));
    }

    /// <summary>Sets a time that was read as UTC. If its text names no zone, that of the input applies.</summary>
    internal static void SetTime(long utc, ReadOnlySpan<byte> text, scoped in ReceiveContext context, EventDraft draft)
    {
        (draft.Time, draft.Flags) = (utc, draft.Flags & ~EventFlags.NoTimestamp);
        var time = IsoTimestamp.Read(text, context.DefaultOffsetMinutes);
        if ((time.Flags & EventFlags.TimeZoneAssumed) != 0) time.Set(text, draft);
    }

    /// <summary>Sets the host, program and process ID that the header lacks.</summary>
    internal static void SetOrigin(ReadOnlySpan<byte> host, ReadOnlySpan<byte> app, ReadOnlySpan<byte> procId, EventDraft draft)
    {
        if (!draft.Has(EventField.Host) && !host.IsEmpty) draft.Flags &= ~EventFlags.NoHost;
        SetIfMissing(EventField.Host, host, draft);
        SetIfMissing(EventField.App, app, draft);
        SetIfMissing(EventField.ProcId, procId, draft);
    }

    private static bool MayHaveLevel(ReadOnlySpan<byte> json) =>
        json.IndexOf("evel"u8) >= 0 || json.IndexOf("everity\""u8) >= 0 || json.IndexOf("\"lvl\""u8) >= 0 || json.IndexOf("\"@t\""u8) >= 0;

    private static bool TryParse(ReadOnlySpan<byte> json, ReadOnlySpan<byte> message, scoped in ReceiveContext context, EventDraft draft)
    {
        var reader = new Utf8JsonReader(json);
        try
        {
            if (json == message && FlatJsonLog.TryRead(json, context, draft)) return true;
            using var document = JsonDocument.ParseValue(ref reader);
            return json[(int)reader.BytesConsumed..].TrimStart((byte)' ').IsEmpty && TryRead(document.RootElement, message, context, draft);
        }
        catch (Exception wrong) when (wrong is JsonException or InvalidOperationException)
        {
            return false; // Broken, or with an escape for half a character in a name.
        }
    }

    /// <summary>Python writes NaN and Infinity without quotes, which is not JSON. Returns null if the text has neither.</summary>
    private static byte[]? QuoteNonNumbers(ReadOnlySpan<byte> json)
    {
        if (json.IndexOf("NaN"u8) < 0 && json.IndexOf("Infinity"u8) < 0) return null;
        var (valid, inString) = (new List<byte>(json.Length + 16), false);
        while (!json.IsEmpty)
        {
            var word = inString ? 0
                : json.StartsWith("NaN"u8) ? 3 : json.StartsWith("Infinity"u8) ? 8 : json.StartsWith("-Infinity"u8) ? 9 : 0;
            var length = word > 0 ? word : Math.Min(json.Length, json[0] == '\\' ? 2 : 1);
            inString ^= json[0] == '"';
            if (word > 0) valid.Add((byte)'"');
            valid.AddRange(json[..length]);
            if (word > 0) valid.Add((byte)'"');
            json = json[length..];
        }

        return [.. valid];
    }

    private static bool TryRead(JsonElement record, ReadOnlySpan<byte> message, scoped in ReceiveContext context, EventDraft draft)
    {
        var element = TextOf(record);
        // What is known of the program counts, so that such a field becomes a label.
        var given = new MessageFacts
        {
            App = draft.Text(EventField.App).ToArray(),
            ProcId = draft.Text(EventField.ProcId).ToArray(),
            Facility = draft.Facility,
        };
        var fields = new RecordFields(given, message.Length + RecordFields.LabelBytesMax); // The draft cuts long values.
        JsonRecord.Take(record, element ?? record, isOfShipper: false, [], fields);
        var facts = fields.Facts;
        // Serilog's compact format omits the level Information.
        var level = facts.Severity ?? (record.TryGetProperty("@t"u8, out _) ? Informational : null);
        if (level is not { } severity || (element is null && facts.Time is null)) return false;

        var text = element is { } found ? JsonParts.TextOf(found) : message;
        var at = message.IndexOf(text); // A part of the line needs no room in the event.
        if (fields.IsFull) draft.Flags |= EventFlags.FieldOverLimit; // The message stays the whole object, with what is no label.
        else draft.SetText(EventField.Message, at < 0 ? text : message.Slice(at, text.Length));
        ControlCharacters.Mark(text, draft);
        draft.Severity = severity;
        if (draft.Time is null && facts.Time is { } time) SetTime(time, FirstTimeOf(record), context, draft);
        SetOrigin(facts.Host.Span, facts.App.Span, facts.ProcId.Span, draft);
        foreach (var label in facts.Labels) draft.AddAttribute(label.Name.Span, label.Value.Span);
        return true;
    }

    private static ReadOnlySpan<byte> FirstTimeOf(JsonElement record)
    {
        foreach (var field in record.EnumerateObject())
            if (FactNames.Of(JsonMarshal.GetRawUtf8PropertyName(field)) == Fact.Time) return JsonParts.TextOf(field.Value);
        return [];
    }

    private static void SetIfMissing(EventField field, ReadOnlySpan<byte> value, EventDraft draft)
    {
        if (!draft.Has(field) && !value.IsEmpty) draft.SetText(field, value);
    }

    private static JsonElement? TextOf(JsonElement record)
    {
        foreach (var name in TextNames)
            if (record.TryGetProperty(name, out var text) && text.ValueKind == JsonValueKind.String) return text;
        return null;
    }
}

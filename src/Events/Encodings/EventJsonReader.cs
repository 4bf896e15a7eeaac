using System.Collections.Frozen;
using System.Text;
using System.Text.Json;

namespace Massif.Events;

/// <summary>Reads an event from what <see cref="EventJson"/> writes. What the object does not have is as in an empty draft.</summary>
public static class EventJsonReader
{
    private const string LabelPrefix = "labels.";

    private static readonly FrozenDictionary<string, EventCategory> Categories = Words<EventCategory>(EventWords.Of);
    private static readonly FrozenDictionary<string, EventOutcome> Outcomes = Words<EventOutcome>(EventWords.Of);
    private static readonly FrozenDictionary<string, EventParser> Parsers = Words<EventParser>(EventWords.Of);
    private static readonly FrozenDictionary<string, TimeQuality> Qualities = Words<TimeQuality>(EventWords.Of);
    private static readonly FrozenDictionary<string, EventTransport> Transports = Words<EventTransport>(EventWords.Of);

    /// <summary>Fills the draft; its old contents are removed. Members that are no fields of an event are ignored.</summary>
    /// <exception cref="InvalidOperationException">A field has a value of another kind.</exception>
    public static void Read(JsonElement json, EventDraft draft)
    {
        draft.Reset(json.TryGetProperty(FieldNames.NameOf(EventField.Original), out var raw) ? Bytes(raw) : []);
        draft.Flags = EventFlags.None;
        foreach (var member in json.EnumerateObject())
        {
            if (FieldNames.TryParse(member.Name, out var field)) Set(field, member.Value, draft);
            else if (member.Name.StartsWith(LabelPrefix, StringComparison.Ordinal))
                AddLabel(Encoding.UTF8.GetBytes(member.Name[LabelPrefix.Length..]), member.Value, draft);
        }

        if (draft.Time == draft.TimeObserved) draft.Time = null; // Only written because ECS requires it.
        SetSpan(json, draft);
    }

    /// <summary>Sets the first and last time of an aggregated event, if the object has both.</summary>
    public static void SetSpan(JsonElement json, EventDraft draft)
    {
        if (json.TryGetProperty(FieldNames.NameOf(EventField.TimeFirst), out var first)
            && json.TryGetProperty(FieldNames.NameOf(EventField.TimeLast), out var last)) draft.SetSpan(Time(first), Time(last));
    }

    /// <summary>Sets one field.</summary>
    /// <exception cref="InvalidOperationException">The value is of another kind.</exception>
    public static void Set(EventField field, JsonElement value, EventDraft draft)
    {
        switch (field)
        {
            case EventField.Time: draft.Time = Time(value); break;
            case EventField.TimeObserved: draft.TimeObserved = Time(value); break;
            case EventField.TimeQuality: draft.Quality = Qualities.GetValueOrDefault(value.GetString()!); break;
            case EventField.TimeError: draft.ErrorMicros = value.GetUInt32(); break;
            case EventField.TimeOffset: draft.TimeOffsetMinutes = value.GetInt16(); break;
            case EventField.Facility: draft.Facility = value.GetInt32(); break;
            case EventField.Severity: draft.Severity = value.GetInt32(); break;
            case EventField.Category: draft.Category = Categories.GetValueOrDefault(value.GetString()!); break;
            case EventField.Outcome: draft.Outcome = Outcomes.GetValueOrDefault(value.GetString()!); break;
            case EventField.Parser: draft.Parser = Parsers.GetValueOrDefault(value.GetString()!); break;
            case EventField.Transport: draft.Transport = Transports.GetValueOrDefault(value.GetString()!); break;
            case EventField.Action: draft.Action = Word(value); break;
            case EventField.Dataset: draft.Dataset = Word(value) ?? Datasets.Generic; break;
            case EventField.ParserName: draft.ParserName = Word(value); break;
            case EventField.ParserVersion: draft.ParserVersion = value.GetByte(); break;
            case EventField.Confidence: draft.ConfidencePercent = value.GetByte(); break;
            case EventField.Count: draft.Count = value.GetUInt32(); break;
            case EventField.Flags: AddTags(value, draft); break;
            case EventField.Channel: draft.Channel = EventChannel.Encode(value.GetString()!); break;
            case EventField.StructuredData: draft.SetText(field, StructuredData(value)); break;
            default: SetInTable(field, value, draft); break;
        }
    }

    private static void SetInTable(EventField field, JsonElement value, EventDraft draft)
    {
        if ((int)field >= (int)EventField.Channel) return; // The line itself, and what follows from other fields.
        var kind = FieldNames.KindOf(field);
        if (kind == FieldKind.Text) draft.SetText(field, InLine(Bytes(value), draft));
        else if (kind == FieldKind.Number) draft.SetNumber(field, value.GetUInt32());
        else if (kind == FieldKind.Address && IpAddress.TryParse(value.GetString()!, out var address)) draft.SetAddress(field, address);
    }

    // A part of the line needs no room in the event, so it is never cut.
    private static ReadOnlySpan<byte> InLine(ReadOnlySpan<byte> text, EventDraft draft) =>
        draft.Raw.IndexOf(text) is >= 0 and var at ? draft.Raw.Slice(at, text.Length) : text;

    private static void AddLabel(byte[] name, JsonElement value, EventDraft draft)
    {
        if (value.ValueKind == JsonValueKind.Number) draft.AddAttribute(name, value.GetInt64());
        else draft.CopyAttribute(AttributeReader.TextKind, name, Bytes(value));
    }

    /// <summary>Returns the elements as RFC 5424 writes them (section 6.3).</summary>
    private static byte[] StructuredData(JsonElement elements)
    {
        var text = new StringBuilder();
        foreach (var element in elements.EnumerateObject())
        {
            text.Append('[').Append(element.Name);
            foreach (var parameter in element.Value.EnumerateObject())
            {
                var isOne = parameter.Value.ValueKind != JsonValueKind.Array;
                foreach (var value in isOne ? [parameter.Value] : parameter.Value.EnumerateArray().ToArray())
                {
                    text.Append(' ').Append(parameter.Name).Append("=\"");
                    foreach (var letter in value.GetString()!) (letter is '"' or '\\' or ']' ? text.Append('\\') : text).Append(letter);
                    text.Append('"');
                }
            }

            text.Append(']');
        }

        return Encoding.UTF8.GetBytes(text.ToString());
    }

    private static void AddTags(JsonElement names, EventDraft draft)
    {
        foreach (var name in names.EnumerateArray())
        {
            if (FlagNames.TryParse(name.GetString()!, out var flag)) draft.Flags |= flag;
            else if (Word(name) is { } word) draft.AddTag(word);
        }
    }

    private static EventWord? Word(JsonElement value) => EventWord.TryCreate(value.GetString()!, out var word) ? word : null;

    private static long Time(JsonElement value) => Rfc3339.TryParse(value.GetString()!, out var time) ? time : 0;

    private static byte[] Bytes(JsonElement value) => Encoding.UTF8.GetBytes(value.GetString()!);

    private static FrozenDictionary<string, T> Words<T>(WordOf<T> word)
        where T : struct, Enum => Enum.GetValues<T>().Select(value => (value, Text: Encoding.UTF8.GetString(word(value))))
        .Where(one => one.Text.Length > 0).ToFrozenDictionary(one => one.Text, one => one.value, StringComparer.Ordinal);

    private delegate ReadOnlySpan<byte> WordOf<in T>(T value);
}

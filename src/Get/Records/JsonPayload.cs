using System.Text.Json;
using Massif.Events;
using Massif.Get.Parsers;

namespace Massif.Get.Records;

/// <summary>Turns a published JSON object that no specific parser knows, such as a sensor reading, into labels.</summary>
/// <remarks>As in <see cref="JsonRecord"/>, nested names are joined with dots, arrays stay JSON text, and nulls are omitted.</remarks>
internal static class JsonPayload
{
    private const int StackBytes = 1024;
    private static readonly EventWord Name = EventWord.Of("json");

    /// <summary>Adds the labels if the raw line is an object. An invalid one keeps those before the error, and stays unparsed.</summary>
    public static void Read(EventDraft draft)
    {
        // The generic log parser takes a reading with a "level" for a log record, and keeps no label for that.
        if (draft.ParserName is { } parser && !parser.Utf8.SequenceEqual(Name.Utf8)) return;
        var json = draft.Raw.Trim(" \t\r\n\0"u8);
        if (json is not [(byte)'{', .., (byte)'}']) return;
        Span<byte> path = stackalloc byte[RecordFields.NameBytesMax + 1];
        var reader = new Utf8JsonReader(json);
        try
        {
            reader.Read();
            ReadObject(ref reader, json, path, 0, draft);
            if (reader.BytesConsumed == json.Length) draft.ParserName = Name;
        }
        catch (Exception invalid) when (invalid is JsonException or InvalidOperationException)
        {
            // Malformed, too deep, or with an escape for half a character.
        }
    }

    private static void ReadObject(ref Utf8JsonReader reader, ReadOnlySpan<byte> json, scoped Span<byte> path, int start, EventDraft draft)
    {
        while (reader.Read() && reader.TokenType == JsonTokenType.PropertyName)
        {
            var end = start + reader.ValueSpan.Length;
            if (end >= path.Length)
            {
                draft.Flags |= EventFlags.FieldOverLimit;
                reader.Skip();
                continue;
            }

            reader.ValueSpan.CopyTo(path[start..]);
            reader.Read();
            if (reader.TokenType == JsonTokenType.StartObject)
            {
                path[end] = (byte)'.';
                ReadObject(ref reader, json, path, end + 1, draft);
            }
            else if (reader.TokenType == JsonTokenType.StartArray)
            {
                var from = (int)reader.TokenStartIndex;
                reader.Skip();
                Add(path[..end], json[from..(int)reader.BytesConsumed], draft);
            }
            else if (reader.TokenType != JsonTokenType.Null)
            {
                if (reader.ValueIsEscaped) AddUnescaped(path[..end], reader, draft);
                else Add(path[..end], reader.ValueSpan, draft);
            }
        }
    }

    private static void AddUnescaped(ReadOnlySpan<byte> name, in Utf8JsonReader reader, EventDraft draft)
    {
        var text = reader.ValueSpan.Length <= StackBytes ? stackalloc byte[StackBytes] : new byte[reader.ValueSpan.Length];
        Add(name, text[..reader.CopyString(text)], draft);
    }

    private static void Add(ReadOnlySpan<byte> name, ReadOnlySpan<byte> value, EventDraft draft)
    {
        if (name.IsEmpty || value.IsEmpty) return;
        if (name[0] == 'h' && value.Length <= RecordFields.NameBytesMax && FactNames.Of(name) == Fact.Host)
            JsonLogParser.SetOrigin(value, [], [], draft);
        draft.AddAttribute(MessageLabel.IsReserved(name) ? LabelNames.Further(name, 2) : name, value);
    }
}

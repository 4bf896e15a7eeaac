using System.Text.Json;
using Massif.Events;
using Massif.Get.Parsers;
using Massif.Get.Records;

namespace Massif.Get.Structured;

/// <summary>Any JSON object that no other parser knows. Nested names are joined with dots, and arrays stay JSON text.</summary>
internal sealed class JsonLogParser : IMessageParser
{
    /// <summary>Gets the name of the parser.</summary>
    public static EventWord Name { get; } = EventWord.Of("json");

    /// <inheritdoc />
    public IReadOnlyList<string> Applications => [];

    private static ReadOnlySpan<byte> Blanks => " \t\r\n\0"u8;

    /// <inheritdoc />
    public bool MayBegin(byte first) => first == '{';

    /// <inheritdoc />
    public bool TryRead(ReadOnlySpan<byte> app, ReadOnlySpan<byte> message, scoped in ReceiveContext context, EventDraft draft)
    {
        message = message.TrimEnd(Blanks);
        if (message is not [(byte)'{', .., (byte)'}'] || message[1..].TrimStart(Blanks)[0] != '"') return false; // Saves an exception.
        var fields = new LogFields(message);
        if (!TryCollect(message, ref fields))
        {
            fields = new(message);
            if (Repair(message) is not { } valid || !TryCollect(valid, ref fields)) return false;
        }

        LogRecord.Fill(ref fields, isJson: true, context, draft);
        return true;
    }

    /// <summary>Reads a published payload that no parser took. An invalid object keeps the fields before the error.</summary>
    public static void ReadPublished(scoped in ReceiveContext context, EventDraft draft)
    {
        var json = draft.Raw.Trim(Blanks);
        if (json is not [(byte)'{', .., (byte)'}']) return;
        var fields = new LogFields(json);
        if (TryCollect(json, ref fields)) draft.ParserName = Name;
        LogRecord.Fill(ref fields, isJson: true, context, draft);
    }

    private static bool TryCollect(scoped ReadOnlySpan<byte> json, ref LogFields fields)
    {
        Span<byte> path = stackalloc byte[RecordFields.NameBytesMax + 1];
        Span<short> outer = stackalloc short[SentLines.DepthMax]; // The length of the path at each depth.
        var reader = new Utf8JsonReader(json, new JsonReaderOptions { MaxDepth = int.MaxValue });
        var (depth, start) = (0, 0);
        try
        {
            reader.Read();
            while (reader.Read())
            {
                if (reader.TokenType == JsonTokenType.EndObject)
                {
                    if (depth == 0) break;
                    start = outer[--depth];
                    continue;
                }

                var own = reader.ValueIsEscaped ? JsonEscapes.Remove(reader.ValueSpan) : reader.ValueSpan;
                var end = start + own.Length;
                reader.Read();
                var isObject = reader.TokenType == JsonTokenType.StartObject;
                if (end >= path.Length || (isObject && depth == outer.Length))
                {
                    fields.IsFull = true;
                    reader.Skip();
                    continue;
                }

                if (start > 0 || isObject) own.CopyTo(path[start..]);
                var name = start > 0 ? path[..end] : own;
                if (isObject)
                {
                    (outer[depth++], path[end], start) = ((short)start, (byte)'.', end == 0 ? 0 : end + 1);
                }
                else if (reader.TokenType == JsonTokenType.StartArray)
                {
                    var from = (int)reader.TokenStartIndex;
                    reader.Skip();
                    fields.Add(name, json[from..(int)reader.BytesConsumed], isText: false);
                }
                else if (reader.TokenType != JsonTokenType.Null)
                {
                    fields.Add(name, reader.ValueSpan, reader.ValueIsEscaped, reader.TokenType == JsonTokenType.String);
                }
            }
        }
        catch (JsonException)
        {
            return false;
        }

        return reader.BytesConsumed == json.Length;
    }

    /// <summary>Quotes Python's NaN and Infinity, and escapes the <c>\x22</c> of nginx. Null if the text has none of them.</summary>
    private static byte[]? Repair(ReadOnlySpan<byte> json)
    {
        if (json.IndexOf("NaN"u8) < 0 && json.IndexOf("Infinity"u8) < 0 && json.IndexOf("\\x"u8) < 0) return null;
        var (valid, inString) = (new List<byte>(json.Length + 16), false);
        while (!json.IsEmpty)
        {
            var word = inString ? 0
                : json.StartsWith("NaN"u8) ? 3 : json.StartsWith("Infinity"u8) ? 8 : json.StartsWith("-Infinity"u8) ? 9 : 0;
            var length = word > 0 ? word : Math.Min(json.Length, json[0] == '\\' ? 2 : 1);
            inString ^= json[0] == '"';
            if (json.StartsWith("\\x"u8)) valid.Add((byte)'\\');
            if (word > 0) valid.Add((byte)'"');
            valid.AddRange(json[..length]);
            if (word > 0) valid.Add((byte)'"');
            json = json[length..];
        }

        return [.. valid];
    }
}

using System.Globalization;
using System.Runtime.InteropServices;
using System.Text;
using System.Text.Json;

namespace Massif.Get.Records.Otlp;

/// <summary>Logs of OpenTelemetry in the JSON encoding (OTLP specification, "JSON Protobuf Encoding").</summary>
public static class OtlpJson
{
    /// <summary>Reads the log records of an <c>ExportLogsServiceRequest</c> one by one.</summary>
    /// <exception cref="MalformedRecordException">The text is not a valid object.</exception>
    public static IEnumerable<SentRecord> Read(ReadOnlyMemory<byte> text)
    {
        text = JsonParts.SkipBlanks(text);
        var length = JsonParts.LengthOfObject(text.Span);
        if (length == 0) throw new MalformedRecordException("The body is not a JSON object", 0);
        text = text[..length];
        using var writer = new OtlpRecord();
        foreach (var group in JsonParts.Items(JsonParts.Member(text, "resourceLogs"u8)))
        {
            var resource = writer.Write(json => WriteAttributes(json, JsonParts.Member(group, "resource"u8)));
            foreach (var scope in JsonParts.Items(JsonParts.Member(group, "scopeLogs"u8)))
            {
                var name = JsonParts.Member(JsonParts.Member(scope, "scope"u8), "name"u8);
                foreach (var record in JsonParts.Items(JsonParts.Member(scope, "logRecords"u8)))
                    yield return OtlpRecord.Read(writer.Write(json => WriteRecord(json, record, resource, name)));
            }
        }
    }

    private static void WriteRecord(
        Utf8JsonWriter json, ReadOnlyMemory<byte> text, ReadOnlyMemory<byte> resource, ReadOnlyMemory<byte> scope)
    {
        json.WriteStartObject();
        WriteRaw(json, "time"u8, JsonParts.Member(text, "timeUnixNano"u8).Span);
        WriteRaw(json, "observed"u8, JsonParts.Member(text, "observedTimeUnixNano"u8).Span);
        WriteRaw(json, "severity"u8, JsonParts.Member(text, "severityNumber"u8).Span);
        WriteRaw(json, "severityText"u8, JsonParts.Member(text, "severityText"u8).Span);
        WriteRaw(json, "scope"u8, scope.Span);
        WriteRaw(json, "resource"u8, resource.Span);
        json.WritePropertyName("attributes"u8);
        WriteAttributes(json, text);
        var body = JsonParts.Member(text, "body"u8);
        if (!body.IsEmpty)
        {
            using var value = JsonDocument.Parse(body);
            json.WritePropertyName("body"u8);
            WriteValue(json, value.RootElement);
        }

        json.WriteEndObject();
    }

    private static void WriteAttributes(Utf8JsonWriter json, ReadOnlyMemory<byte> text)
    {
        json.WriteStartObject();
        foreach (var item in JsonParts.Items(JsonParts.Member(text, "attributes"u8)))
        {
            using var pair = JsonDocument.Parse(item);
            WritePair(json, pair.RootElement);
        }

        WriteRaw(json, "trace_id"u8, JsonParts.Member(text, "traceId"u8).Span);
        WriteRaw(json, "span_id"u8, JsonParts.Member(text, "spanId"u8).Span);
        WriteRaw(json, "event.name"u8, JsonParts.Member(text, "eventName"u8).Span);
        json.WriteEndObject();
    }

    private static void WritePair(Utf8JsonWriter json, JsonElement pair)
    {
        if (pair.ValueKind != JsonValueKind.Object || !pair.TryGetProperty("key"u8, out var key)) return;
        json.WritePropertyName(Encoding.UTF8.GetString(JsonParts.TextOf(key)));
        if (pair.TryGetProperty("value"u8, out var value)) WriteValue(json, value);
        else json.WriteNullValue();
    }

    private static void WriteValue(Utf8JsonWriter json, JsonElement value)
    {
        if (value.ValueKind == JsonValueKind.Object)
        {
            foreach (var typed in value.EnumerateObject())
            {
                switch (Encoding.UTF8.GetString(JsonMarshal.GetRawUtf8PropertyName(typed)))
                {
                    case "arrayValue":
                        json.WriteStartArray();
                        foreach (var item in Values(typed.Value)) WriteValue(json, item);
                        json.WriteEndArray();
                        return;
                    case "kvlistValue":
                        json.WriteStartObject();
                        foreach (var pair in Values(typed.Value)) WritePair(json, pair);
                        json.WriteEndObject();
                        return;
                    case "intValue" when long.TryParse(JsonParts.TextOf(typed.Value), CultureInfo.InvariantCulture, out var number):
                        json.WriteNumberValue(number); // 64-bit numbers are texts in this encoding.
                        return;
                    default:
                        json.WriteRawValue(JsonMarshal.GetRawUtf8Value(typed.Value), skipInputValidation: true);
                        return;
                }
            }
        }

        json.WriteNullValue();
    }

    private static JsonElement.ArrayEnumerator Values(JsonElement list) =>
        list.ValueKind == JsonValueKind.Object && list.TryGetProperty("values"u8, out var values) && values.ValueKind == JsonValueKind.Array
            ? values.EnumerateArray()
            : default;

    private static void WriteRaw(Utf8JsonWriter json, ReadOnlySpan<byte> name, ReadOnlySpan<byte> value)
    {
        if (value.IsEmpty) return;
        json.WritePropertyName(name);
        json.WriteRawValue(value, skipInputValidation: true);
    }
}

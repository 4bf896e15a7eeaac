using System.Buffers;
using System.Text;
using System.Text.Json;
using System.Text.Unicode;
using Massif.Events;

namespace Massif.Outputs;

/// <summary>The line of JSON in which a gateway stores a rejected record.</summary>
internal static class RejectionLine
{
    private const int ReasonMax = 300;

    /// <summary>Writes a line, including its line end.</summary>
    public static void Write(IBufferWriter<byte> line, in OutputRecord record, string reason, DateTimeOffset now)
    {
        using (var json = new Utf8JsonWriter(line))
        {
            json.WriteStartObject();
            json.WriteString("id", record.Id.ToString());
            json.WriteString("refused_at", now);
            json.WriteString("reason", EventText.Printable(reason.Length > ReasonMax ? reason[..ReasonMax] : reason));
            json.WriteNumber("time", record.Time);
            // A raw line need not be UTF-8, and must come back as it was.
            if (Utf8.IsValid(record.Bytes.Span)) json.WriteString("record", record.Bytes.Span);
            else json.WriteBase64String("record_base64", record.Bytes.Span);
            if (record.Quotes is { } quotes) json.WriteString("quotes", string.Join(' ', quotes));
            json.WriteEndObject();
        }

        line.Write("\n"u8);
    }

    /// <summary>Reads a line. Returns null if a crash truncated it; its record was not confirmed then, and is delivered again.</summary>
    public static (OutputRecord Record, string Reason)? Read(string line)
    {
        try
        {
            using var json = JsonDocument.Parse(line);
            var root = json.RootElement;
            var bytes = root.TryGetProperty("record_base64", out var encoded)
                ? encoded.GetBytesFromBase64()
                : Encoding.UTF8.GetBytes(root.GetProperty("record").GetString()!);
            var reason = root.TryGetProperty("reason", out var text) ? text.GetString() : null;
            var quotes = root.TryGetProperty("quotes", out text) ? text.GetString()!.Split(' ') : null;
            var record = new OutputRecord(IdOf(root.GetProperty("id").GetString()!), root.GetProperty("time").GetInt64(), bytes);
            return (record with { Quotes = quotes }, reason ?? "");
        }
        catch (JsonException)
        {
            return null;
        }
    }

    // Routing keys and partition keys depend on the edge of an event, so its ID must not come back as plain text.
    private static RecordId IdOf(string text) => EventId.TryParse(text, out var id) ? new(id) : new(text);
}

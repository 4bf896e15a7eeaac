using System.Text;
using System.Text.Json;
using Massif.Get.Parsers;

namespace Massif.Get.Records;

/// <summary>The events that Splunk's HTTP Event Collector takes: objects in JSON, one after another.</summary>
/// <remarks>
/// Source: Splunk, "Format events for HTTP Event Collector". Unlike Splunk, it takes every object, also one with a blank event or none:
/// shippers do not repeat a refused request, so the events after it would be lost.
/// </remarks>
public static class HecEvents
{
    /// <summary>Reads the events one by one.</summary>
    /// <exception cref="MalformedRecordException">The rest is not an object in JSON; the events before it were returned.</exception>
    public static IEnumerable<SentRecord> Read(ReadOnlyMemory<byte> text) => RecordEnvelope.Split(ReadWhole(text));

    private static IEnumerable<SentRecord> ReadWhole(ReadOnlyMemory<byte> text)
    {
        var rest = JsonParts.SkipBlanks(text);
        for (var number = 0; !rest.IsEmpty; number++)
        {
            var length = JsonParts.LengthOfObject(rest.Span, depthMax: int.MaxValue);
            if (length == 0) throw new MalformedRecordException("Invalid data format", number);
            var json = rest[..length];
            yield return JsonParts.Read(json, null, root => ReadOne(root, json));
            rest = JsonParts.SkipBlanks(rest[length..]);
        }
    }

    /// <summary>Returns what the address of a request says of its messages; null for nothing.</summary>
    public static MessageFacts? Given(string? host, string? source, string? sourcetype)
    {
        if (string.IsNullOrEmpty(host) && string.IsNullOrEmpty(source) && string.IsNullOrEmpty(sourcetype)) return null;
        var fields = new RecordFields(new());
        fields.TrySet(Fact.Host, Encoding.UTF8.GetBytes(host ?? ""));
        fields.AddLabel("source"u8, Encoding.UTF8.GetBytes(source ?? ""));
        TakeSourcetype(Encoding.UTF8.GetBytes(sourcetype ?? ""), fields);
        return fields.Facts;
    }

    private static SentRecord ReadOne(JsonElement root, ReadOnlyMemory<byte> json)
    {
        var fields = new RecordFields(new());
        // The OpenTelemetry Collector writes this word if a record has no host. It must not replace the host in the text.
        if (Member(root, "host"u8) is var host && !host.SequenceEqual("unknown"u8)) fields.TrySet(Fact.Host, host);
        fields.TrySet(Fact.Time, Member(root, "time"u8));
        fields.AddLabel("source"u8, Member(root, "source"u8));
        fields.AddLabel("index"u8, Member(root, "index"u8));
        if (root.TryGetProperty("fields"u8, out var more) && more.ValueKind == JsonValueKind.Object)
        {
            foreach (var field in more.EnumerateObject())
            {
                var name = JsonParts.NameOf(field);
                fields.Take(FactNames.Of(name), name, JsonParts.TextOf(field.Value));
            }
        }

        TakeSourcetype(Member(root, "sourcetype"u8), fields);
        if (!root.TryGetProperty("event"u8, out var content) || content.ValueKind == JsonValueKind.Null)
        {
            // Fluent Bit with splunk_send_raw sends its records as they are. Any other object stays whole.
            if (JsonRecord.HasText(root)) return JsonRecord.Read(root, new() { App = fields.Facts.App });
            return WindowsRecord.FromFluentBit(root, fields) ?? new(json, fields.Facts);
        }

        var record = JsonRecord.Read(content, fields.Facts);
        return fields.IsFull ? record.Within(json) : record;
    }

    private static ReadOnlySpan<byte> Member(JsonElement root, ReadOnlySpan<byte> name) =>
        root.TryGetProperty(name, out var value) && value.ValueKind != JsonValueKind.Null ? JsonParts.TextOf(value) : [];

    /// <summary>
    /// A source type is the name of a program (sshd) or of a format (syslog, linux_secure, cisco:asa). Texts in such a format have a
    /// header of their own.
    /// </summary>
    private static void TakeSourcetype(ReadOnlySpan<byte> name, RecordFields fields)
    {
        fields.AddLabel("sourcetype"u8, name);
        var isFormat = name.ContainsAny("_:"u8) || name.SequenceEqual("syslog"u8) || name.SequenceEqual("json"u8)
            || name.SequenceEqual("httpevent"u8);
        if (!isFormat) fields.TrySet(Fact.App, name);
    }
}

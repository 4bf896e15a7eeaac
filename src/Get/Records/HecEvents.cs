using System.Runtime.InteropServices;
using System.Text;
using System.Text.Json;
using Massif.Get.Parsers;

namespace Massif.Get.Records;

/// <summary>The events that Splunk's HTTP Event Collector takes: objects in JSON, one after another.</summary>
/// <remarks>Source: Splunk, "Format events for HTTP Event Collector".</remarks>
public static class HecEvents
{
    /// <summary>Reads the events one by one.</summary>
    /// <exception cref="MalformedRecordException">An event has a mistake; those before it were returned.</exception>
    public static IEnumerable<SentRecord> Read(ReadOnlyMemory<byte> text)
    {
        var rest = JsonParts.SkipBlanks(text);
        for (var next = 0; !rest.IsEmpty; next++)
        {
            var number = next;
            var length = JsonParts.LengthOfObject(rest.Span);
            if (length == 0) throw new MalformedEventException(MalformedEventException.InvalidData, "Invalid data format", number);
            var json = rest[..length];
            yield return JsonParts.Read(json, null, root => ReadOne(root, json, number));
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

    private static SentRecord ReadOne(JsonElement root, ReadOnlyMemory<byte> json, int number)
    {
        if (!root.TryGetProperty("event"u8, out var content) || content.ValueKind == JsonValueKind.Null)
            throw new MalformedEventException(MalformedEventException.NoEvent, "Event field is required", number);
        if (content.ValueKind == JsonValueKind.String && content.ValueEquals(""u8))
            throw new MalformedEventException(MalformedEventException.BlankEvent, "Event field cannot be blank", number);

        var fields = new RecordFields(new());
        fields.TrySet(Fact.Host, Member(root, "host"u8));
        fields.TrySet(Fact.Time, Member(root, "time"u8));
        fields.AddLabel("source"u8, Member(root, "source"u8));
        fields.AddLabel("index"u8, Member(root, "index"u8));
        if (root.TryGetProperty("fields"u8, out var more) && more.ValueKind == JsonValueKind.Object)
        {
            foreach (var field in more.EnumerateObject())
            {
                var name = JsonMarshal.GetRawUtf8PropertyName(field);
                fields.Take(FactNames.Of(name), name, JsonParts.TextOf(field.Value));
            }
        }

        TakeSourcetype(Member(root, "sourcetype"u8), fields);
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

/// <summary>An event that Splunk's HTTP Event Collector would refuse.</summary>
/// <param name="code">The code of the answer.</param>
/// <param name="message">The text of the answer.</param>
/// <param name="number">The number of the event, from 0.</param>
public sealed class MalformedEventException(int code, string message, int number) : MalformedRecordException(message, number)
{
    internal const int InvalidData = 6;
    internal const int NoEvent = 12;
    internal const int BlankEvent = 13;

    /// <summary>Gets the code of the answer (Splunk, "Troubleshoot HTTP Event Collector").</summary>
    public int Code => code;
}

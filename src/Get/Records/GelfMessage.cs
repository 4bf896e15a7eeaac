using System.Text.Json;

namespace Massif.Get.Records;

/// <summary>A message in the Graylog Extended Log Format, version 1.1 (Graylog, "GELF Payload Specification").</summary>
public static class GelfMessage
{
    /// <summary>Reads a message. If it has another format, it is a text, so that nothing is lost.</summary>
    public static SentRecord Read(ReadOnlyMemory<byte> text)
    {
        text = JsonParts.SkipBlanks(text);
        var length = JsonParts.LengthOfObject(text.Span);
        if (length == 0) return ReadCut(text);
        // Some senders end a datagram with a zero byte, as over TCP.
        var isOneObject = !text.Span[length..].ContainsAnyExcept(" \t\r\n\0"u8);
        return isOneObject ? JsonParts.Read(text[..length], null, root => Read(root, text[..length])) : new(text, null);
    }

    // Padding can make an event of Windows longer than an input collects. The fields before the cut still say what happened, and where.
    private static SentRecord ReadCut(ReadOnlyMemory<byte> text)
    {
        var length = JsonParts.LengthOfWholeFields(text.Span);
        if (length == 0) return new(text, null);
        byte[] closed = [.. text.Span[..length], (byte)'}'];
        var record = JsonParts.Read(closed, null, root => WindowsRecord.FromGelf(root, StandardFields(root)) ?? default);
        if (record.Facts is null) return new(text, null);
        byte[] open = [.. WindowsRecord.WithLongValuesLast(record.Message).Span[..^1], .. text.Span[length..]];
        return record with { Message = open };
    }

    private static RecordFields StandardFields(JsonElement root)
    {
        var fields = new RecordFields(new());
        fields.TrySet(Fact.Host, Member(root, "host"u8)); // Before the fields of the author, which cannot change it.
        fields.TrySet(Fact.Time, Member(root, "timestamp"u8));
        fields.TrySet(Fact.Priority, Member(root, "level"u8));
        return fields;
    }

    private static SentRecord Read(JsonElement root, ReadOnlyMemory<byte> text)
    {
        var summary = Member(root, "short_message"u8);
        var whole = Member(root, "full_message"u8);
        if (summary.IsEmpty && whole.IsEmpty) return JsonRecord.Read(root, new());

        var fields = StandardFields(root);
        if (WindowsRecord.FromGelf(root, fields) is { } windows) return windows;
        foreach (var field in root.EnumerateObject())
        {
            var name = JsonParts.NameOf(field);
            var value = JsonParts.TextOf(field.Value);
            if (name.StartsWith("_"u8)) fields.Take(FactNames.Of(name[1..]), name[1..], value);
            else if (!IsStandard(name)) fields.Take(FactNames.Of(name), name, value);
        }

        // The short message is often the first line of the full one.
        var hasBoth = !whole.IsEmpty && !whole.StartsWith(summary);
        if (hasBoth) fields.AddLabel("full_message"u8, whole);
        var record = new SentRecord(hasBoth || whole.IsEmpty ? summary.ToArray() : whole.ToArray(), fields.Facts);
        return fields.IsFull ? record.Within(text) : record;
    }

    private static bool IsStandard(ReadOnlySpan<byte> name) =>
        name.SequenceEqual("version"u8) || name.SequenceEqual("host"u8) || name.SequenceEqual("timestamp"u8)
        || name.SequenceEqual("level"u8) || name.SequenceEqual("short_message"u8) || name.SequenceEqual("full_message"u8);

    private static ReadOnlySpan<byte> Member(JsonElement root, ReadOnlySpan<byte> name) =>
        root.TryGetProperty(name, out var value) && value.ValueKind != JsonValueKind.Null ? JsonParts.TextOf(value) : [];
}

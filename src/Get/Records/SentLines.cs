using System.Text.Json;
using Massif.Get.Parsers;

namespace Massif.Get.Records;

/// <summary>
/// Messages in lines: texts, objects in JSON, or both. Several objects can stand in one line, and all can stand in one list. Objects at
/// the start can have several lines. What is not valid JSON is a text, so nothing is refused. After 1,000 mistakes the rest is read as
/// texts.
/// </summary>
public static class SentLines
{
    // To find a mistake takes 20 microseconds, so a text full of them could keep the edge busy for minutes.
    private const int MaxErrors = 1_000;

    internal const int DepthMax = 64; // That of JsonDocument.

    private static readonly MessageFacts Nothing = new();

    /// <summary>Reads the messages one by one. An envelope such as <c>{"Records":[...]}</c> gives one for each record.</summary>
    /// <param name="text">The whole text.</param>
    /// <param name="given">What is known of all messages; null for nothing.</param>
    public static IEnumerable<SentRecord> Read(ReadOnlyMemory<byte> text, MessageFacts? given = null) =>
        RecordEnvelope.Split(ReadWhole(text, given));

    private static IEnumerable<SentRecord> ReadWhole(ReadOnlyMemory<byte> text, MessageFacts? given)
    {
        var rest = text;
        var isInJson = TryOpenList(ref rest);
        if (isInJson)
        {
            while (!rest.Span.StartsWith("]"u8) && TryTake(ref rest, given, out var record))
            {
                yield return record;
                if (rest.Span.StartsWith(","u8)) rest = JsonParts.SkipBlanks(rest[1..]);
                else if (!rest.Span.StartsWith("{"u8)) break;
            }

            if (rest.Span.StartsWith("]"u8)) rest = rest[1..];
        }

        while (!isInJson && TryTakeSeveralLines(ref rest, given, out var indented)) yield return indented;

        for (var errors = 0; !rest.IsEmpty; isInJson = false)
        {
            var end = rest.Span.IndexOf((byte)'\n');
            var line = end < 0 ? rest : rest[..end];
            rest = end < 0 ? default : rest[(end + 1)..];
            while (line.Span.StartsWith("{"u8) && errors < MaxErrors)
            {
                if (!TryTake(ref line, given, out var record))
                {
                    errors++;
                    break;
                }

                isInJson = true;
                yield return record;
            }

            if (!JsonParts.SkipBlanks(line).IsEmpty)
                yield return new(line.TrimEnd((byte)'\r'), given) { MayBeSeveral = isInJson || HasSeveralObjects(line.Span) };
        }
    }

    /// <summary>Takes an object of several lines. It is tried only at the start, because each try can read the whole text.</summary>
    private static bool TryTakeSeveralLines(ref ReadOnlyMemory<byte> text, MessageFacts? given, out SentRecord record)
    {
        record = default;
        var start = JsonParts.SkipBlanks(text);
        var rest = start;
        if (!start.Span.StartsWith("{"u8) || !TryTake(ref rest, given, out record)) return false;
        if (!start.Span[..^rest.Length].TrimEnd(" \t\r\n"u8).Contains((byte)'\n')) return false;
        text = rest;
        return true;
    }

    /// <summary>Takes the value in JSON at the start of a text. It becomes a text if it is no object, or is nested too deeply.</summary>
    private static bool TryTake(ref ReadOnlyMemory<byte> text, MessageFacts? given, out SentRecord record)
    {
        record = default;
        var reader = new Utf8JsonReader(text.Span, new JsonReaderOptions { MaxDepth = int.MaxValue });
        var isReadable = text.Span.StartsWith("{"u8);
        try
        {
            while (reader.Read())
            {
                if (reader.TokenType is JsonTokenType.StartObject or JsonTokenType.StartArray) isReadable &= reader.CurrentDepth < DepthMax;
                else if (reader.CurrentDepth == 0) break;
            }
        }
        catch (JsonException)
        {
            return false;
        }

        var value = text[..(int)reader.BytesConsumed];
        record = isReadable ? JsonRecord.Read(value, given ?? Nothing) : new(value, given);
        text = JsonParts.SkipBlanks(text[value.Length..]);
        return true;
    }

    private static bool HasSeveralObjects(ReadOnlySpan<byte> line) =>
        line.TrimStart(" \t[,"u8).StartsWith("{"u8)
        && (line.IndexOf("}{"u8) >= 0 || line.IndexOf("} {"u8) >= 0 || line.IndexOf("},{"u8) >= 0 || line.IndexOf("}, {"u8) >= 0);

    // A text can begin with a bracket too: "[error] no route".
    private static bool TryOpenList(ref ReadOnlyMemory<byte> text)
    {
        var start = JsonParts.SkipBlanks(text);
        if (!start.Span.StartsWith("["u8)) return false;
        start = JsonParts.SkipBlanks(start[1..]);
        if (start.IsEmpty || start.Span[0] is not ((byte)'{' or (byte)']')) return false;
        text = start;
        return true;
    }
}

using System.Buffers;
using Massif.Get.Parsers;

namespace Massif.Get.Records.Shippers;

/// <summary>Recognizes the records in which shippers wrap a line for Loki. The line of a program stays whole, for the parsers.</summary>
/// <remarks>Sources: <c>record_to_line</c> in Grafana's plug-in for Fluentd, and <c>pack_record</c> in Fluent Bit's output.</remarks>
internal static class LokiLine
{
    private const int PairsMax = 64; // A shipper's record has far fewer fields before its text.

    private static readonly SearchValues<byte> NameBytes =
        SearchValues.Create("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_.-@"u8);

    private static ReadOnlySpan<byte> OnlyMessage => "{\"message\":"u8;

    /// <summary>Returns whether a line looks like a record of Fluent Bit, Fluentd or Vector in JSON.</summary>
    public static bool IsJsonRecord(ReadOnlySpan<byte> line) => line.StartsWith("{"u8)
        && (line.IndexOf("\"log\":\""u8) > 0 || line.IndexOf("\"MESSAGE\":"u8) > 0 || line.IndexOf("\"ident\":"u8) > 0
            || line.IndexOf("\"source_type\":"u8) > 0
            || (line.StartsWith(OnlyMessage) && line.EndsWith("}"u8) && IsString(line[OnlyMessage.Length..^1])));

    /// <summary>Reads a line that is one JSON string, or a record in the format <c>key_value</c>; null for any other.</summary>
    public static SentRecord? TryRead(ReadOnlyMemory<byte> line, MessageFacts given)
    {
        var lastWord = line.Span[(line.Span.LastIndexOf((byte)' ') + 1)..];
        if (!lastWord.EndsWith("\""u8) && !lastWord.StartsWith("log="u8) && !lastWord.StartsWith("message="u8)) return null;
        if (IsString(line.Span)) return new(JsonParts.TextOf(line), given);
        var (rest, pairs) = (line, new List<MessageLabel>());
        while (pairs.Count < PairsMax && NameAt(rest.Span) is > 0 and var length)
        {
            var name = rest[..length];
            var value = rest[(length + 1)..];
            if (name.Span.SequenceEqual("log"u8) || name.Span.SequenceEqual("message"u8))
                return Unwrap(line, new(name, value), pairs, given);
            var end = value.Span.StartsWith("\""u8) ? ClosingQuote(value.Span) + 1 : value.Span.IndexOf((byte)' ');
            if (end < 0 || end == value.Length || value.Span[end] != ' ') return null;
            pairs.Add(new(name, end == 0 ? default : JsonParts.TextOf(value[..end])));
            rest = value[(end + 1)..];
        }

        return null;
    }

    /// <summary>
    /// Fluent Bit does not escape quotation marks, so the author of a text could add fields after it. The text therefore reaches to the
    /// end of the line, and where fields may follow it, the whole line is stored.
    /// </summary>
    private static SentRecord? Unwrap(ReadOnlyMemory<byte> line, MessageLabel last, List<MessageLabel> before, MessageFacts given)
    {
        var isBare = IsBare(last.Value.Span);
        if (!isBare && last.Value.Span is not [(byte)'"', _, .., (byte)'"']) return null;
        var text = isBare ? last.Value : last.Value[1..^1];
        var isLog = last.Name.Span.SequenceEqual("log"u8) && (!isBare || text.Span.IndexOf("\\\""u8) >= 0); // Not log=app.log.
        var isOneValue = isBare || ClosingQuote(last.Value.Span) == last.Value.Length - 1;
        var isOfShipper = isLog || before.Exists(pair => pair.Name.Span.SequenceEqual("ident"u8));
        if (!isOfShipper && !(before.Count == 0 && isOneValue)) return null; // Programs write "message" in logfmt too.
        var fields = new RecordFields(given);
        foreach (var (name, value) in before) fields.Take(FactNames.Of(name.Span), name.Span, value.Span);
        var isEscaped = isOneValue && (!isLog || text.Span.Contains((byte)'"'));
        var record = new SentRecord(isEscaped ? WithoutEscapes(text.Span) : text, fields.Facts);
        var mayHaveMore = !isOneValue && text.Span.IndexOf("=\""u8) > 0;
        return fields.IsFull || mayHaveMore ? record.Within(line) : record;
    }

    // Fluentd quotes only a value that has a blank or an equals sign, but it escapes every value.
    private static bool IsBare(ReadOnlySpan<byte> value) => value is [not (byte)'"', ..] && !value.ContainsAny(" ="u8);

    private static int NameAt(ReadOnlySpan<byte> text) => text.IndexOfAnyExcept(NameBytes) is > 0 and var end && text[end] == '=' ? end : 0;

    /// <summary>Returns the place of the quotation mark that ends a value which begins with one; negative if there is none.</summary>
    private static int ClosingQuote(ReadOnlySpan<byte> value)
    {
        for (var at = 1; at < value.Length; at += value[at] == '\\' ? 2 : 1)
            if (value[at] == '"') return at;
        return -2;
    }

    private static bool IsString(ReadOnlySpan<byte> text) => text is [(byte)'"', _, _, ..] && ClosingQuote(text) == text.Length - 1;

    // Fluentd escapes only quotation marks and backslashes.
    private static byte[] WithoutEscapes(ReadOnlySpan<byte> text)
    {
        var plain = new List<byte>(text.Length);
        for (var at = 0; at < text.Length; at++)
        {
            if (text[at..] is [(byte)'\\', (byte)'\\' or (byte)'"', ..]) at++;
            plain.Add(text[at]);
        }

        return [.. plain];
    }
}

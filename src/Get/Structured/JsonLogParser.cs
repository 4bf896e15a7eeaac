using System.Runtime.CompilerServices;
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
        if (message is not [(byte)'{', .., (byte)'}'] || message[1..].TrimStart(Blanks)[0] != '"') return false;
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
        var (depth, start, isFirst) = (0, 0, true);
        for (var at = 1; at > 0 && at < json.Length;)
        {
            at = JsonTokens.SkipBlanks(json, at);
            if (json[at] == '}')
            {
                if (depth == 0) return at == json.Length - 1;
                (start, isFirst, at) = (outer[--depth], false, at + 1);
                continue;
            }

            if (!isFirst && json[at++] != ',') return false;
            var from = ReadName(json, at, out var own);
            if (from < 0) return false;
            var (kind, end, isEscaped) = ((char)json[from], start + own.Length, false);
            var isLeftOut = end >= path.Length || (kind == '{' && depth == outer.Length);
            isFirst = kind == '{' && !isLeftOut;
            at = kind == '"' ? JsonTokens.EndOfString(json, from, out isEscaped)
                : isFirst ? from + 1
                : kind is '{' or '[' ? JsonTokens.EndOfContainer(json, from)
                : JsonTokens.EndOfScalar(json, from);
            if (isLeftOut && (at > 0 || kind is '{' or '[')) fields.IsFull = true;
            if (isLeftOut || at < 0 || kind == 'n') continue;

            if (start > 0 || isFirst) own.CopyTo(path[start..]);
            var quote = kind == '"' ? 1 : 0;
            if (isFirst) (outer[depth++], path[end], start) = ((short)start, (byte)'.', end == 0 ? 0 : end + 1);
            else fields.Add(start > 0 ? path[..end] : own, json[(from + quote)..(at - quote)], isEscaped, isText: quote > 0);
        }

        return false;
    }

    /// <summary>Reads a name and its colon, and returns the position of the value; -1 if they are invalid.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static int ReadName(ReadOnlySpan<byte> json, int at, out ReadOnlySpan<byte> name)
    {
        name = [];
        at = JsonTokens.SkipBlanks(json, at);
        if (json[at] != '"') return -1;
        var end = JsonTokens.EndOfString(json, at, out var isEscaped);
        if (end < 0) return -1;
        name = json[(at + 1)..(end - 1)];
        if (isEscaped) name = JsonEscapes.Remove(name);
        end = JsonTokens.SkipBlanks(json, end);
        return json[end] == ':' ? JsonTokens.SkipBlanks(json, end + 1) : -1;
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

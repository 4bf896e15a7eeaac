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

    private static bool TryCollect(scoped ReadOnlySpan<byte> json, ref LogFields fields) =>
        EndOfObject(json, 0, stackalloc byte[RecordFields.NameBytesMax + 1], 0, 0, ref fields) == json.Length;

    /// <summary>Adds the members of the object at a position, and returns its end; -1 if it is invalid.</summary>
    /// <param name="json">The text.</param>
    /// <param name="at">The position.</param>
    /// <param name="path">It begins with the object's name and a dot.</param>
    /// <param name="start">Their length.</param>
    /// <param name="depth">The number of objects around it.</param>
    /// <param name="fields">The list.</param>
    private static int EndOfObject(
        scoped ReadOnlySpan<byte> json, int at, scoped Span<byte> path, int start, int depth, ref LogFields fields)
    {
        at = JsonTokens.SkipBlanks(json, at + 1);
        if (json[at] == '}') return at + 1;
        for (; ; at++)
        {
            var from = JsonTokens.EndOfName(json, at, out var name, out var isEscaped);
            if (from < 0) return -1;
            if (isEscaped) name = JsonEscapes.Remove(name);
            var (kind, end) = (json[from], start + name.Length);
            if (end >= path.Length || (kind == '{' && depth == SentLines.DepthMax))
            {
                at = LeaveOut(json, from, ref fields);
            }
            else if (kind == '{')
            {
                name.CopyTo(path[start..]);
                path[end] = (byte)'.';
                at = EndOfObject(json, from, path, end == 0 ? 0 : end + 1, depth + 1, ref fields);
            }
            else
            {
                at = JsonTokens.EndOfValue(json, from, out isEscaped);
                if (at < 0) return -1;
                if (start > 0) name.CopyTo(path[start..]);
                var quote = kind == '"' ? 1 : 0;
                if (kind != 'n') fields.Add(start > 0 ? path[..end] : name, json[(from + quote)..(at - quote)], isEscaped, quote > 0);
            }

            if ((uint)at >= (uint)json.Length) return -1;
            if (json[at] != ',' && json[at = JsonTokens.SkipBlanks(json, at)] != ',') return json[at] == '}' ? at + 1 : -1;
        }
    }

    private static int LeaveOut(scoped ReadOnlySpan<byte> json, int from, ref LogFields fields)
    {
        var end = JsonTokens.EndOfValue(json, from, out _);
        if (end > 0 || (char)json[from] is '{' or '[') fields.IsFull = true;
        return end;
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

using System.Buffers;
using Massif.Events;
using Massif.Get.Parsers;

namespace Massif.Get.Structured;

/// <summary>A line of <c>name=value</c> pairs, as slog, logrus, Grafana and Heroku write it. A name without a value is true.</summary>
internal sealed class LogfmtParser : IMessageParser
{
    private static readonly SearchValues<byte> NameEnds = SearchValues.Create("= \t\r\n\""u8);
    private static readonly SearchValues<byte> NotInFirstName = SearchValues.Create("|,;:?&<({"u8);

    /// <inheritdoc />
    public IReadOnlyList<string> Applications => [];

    private static ReadOnlySpan<byte> Blanks => " \t\r\n"u8;

    /// <inheritdoc />
    public bool MayBegin(byte first) => char.IsAsciiLetter((char)first) || first is (byte)'_' or (byte)'@' or (byte)'"' or >= 0x80;

    /// <inheritdoc />
    public bool TryRead(ReadOnlySpan<byte> app, ReadOnlySpan<byte> message, scoped in ReceiveContext context, EventDraft draft)
    {
        var isLogr = message.StartsWith("\""u8); // It quotes every name.
        var end = isLogr ? ClosingQuote(message) + 1 : message.IndexOfAny(NameEnds);
        if (end <= 0 || end >= message.Length || message[end] != '=' || message[..end].ContainsAny(NotInFirstName)) return false;
        var fields = new LogFields(message);
        var pairs = Collect(message, hasBrackets: isLogr, ref fields, out var isCut);
        if (pairs < (message.StartsWith("msg=\""u8) ? 1 : 2)) return false;
        if (fields.Find("msg"u8).StartsWith("audit("u8) && message[0] is (byte)'t' or (byte)'n' && !fields.Find("type"u8).IsEmpty)
            return false; // The "msg" of auditd is no message.
        if (isCut) draft.Flags |= EventFlags.Truncated;
        LogRecord.Fill(ref fields, isJson: false, context, draft);
        return true;
    }

    /// <summary>Collects the pairs and returns their number; -1 if the text is a sentence rather than pairs.</summary>
    /// <param name="text">The pairs.</param>
    /// <param name="hasBrackets">Whether a value in brackets can contain blanks, as in klog.</param>
    /// <param name="fields">Gets the pairs.</param>
    /// <param name="isCut">Whether the last value lacks its closing quote.</param>
    public static int Collect(ReadOnlySpan<byte> text, bool hasBrackets, scoped ref LogFields fields, out bool isCut)
    {
        var (pairs, words) = (0, 0);
        isCut = false;
        while (!(text = text.TrimStart(Blanks)).IsEmpty)
        {
            var isQuoted = text[0] == '"';
            var end = isQuoted ? ClosingQuote(text) + 1 : EndAt(text.IndexOfAny(NameEnds), text);
            if (end == 0 || end > text.Length) return -1;
            var name = isQuoted ? JsonEscapes.Remove(text[1..(end - 1)]) : text[..end];
            text = text[end..];
            if (!text.StartsWith("="u8))
            {
                if (isQuoted || text.StartsWith("\""u8)) return -1;
                fields.Add(name, "true"u8, isText: false);
                words++;
                continue;
            }

            pairs++;
            text = text[1..];
            if (text.StartsWith("\""u8))
            {
                end = ClosingQuote(text);
                isCut = end == text.Length;
                fields.Add(name, text[1..end], isEscaped: text[..end].Contains((byte)'\\'));
                text = isCut ? [] : text[(end + 1)..].TrimStart(",;"u8);
                continue;
            }

            end = hasBrackets ? EndOfBrackets(text)
                : name.SequenceEqual("msg"u8) || name.SequenceEqual("message"u8) ? EndOfWords(text)
                : EndAt(text.IndexOfAny(Blanks), text);
            fields.Add(name, text[..end]);
            text = text[end..];
        }

        return words == 0 || words < pairs ? pairs : -1;
    }

    /// <summary>Returns the index of the quote that closes the one at the start; the length of the text if there is none.</summary>
    public static int ClosingQuote(ReadOnlySpan<byte> text)
    {
        for (var at = 1; at < text.Length && text[at..].IndexOfAny((byte)'"', (byte)'\\') is >= 0 and var next; at += next + 2)
            if (text[at + next] == '"') return at + next;
        return text.Length;
    }

    private static int EndAt(int index, ReadOnlySpan<byte> text) => index < 0 ? text.Length : index;

    // Format strings often leave the message unquoted. It then ends before the next pair.
    private static int EndOfWords(ReadOnlySpan<byte> text)
    {
        var first = EndAt(text.IndexOfAny(Blanks), text);
        var equals = text[first..].IndexOf((byte)'=');
        if (equals > 0 && text[first + equals - 1] == '"') return first; // A quoted name.
        return (equals < 0 ? text : text[..text[..(first + equals)].LastIndexOfAny(Blanks)]).TrimEnd(Blanks).Length;
    }

    // Go's values end at a blank outside brackets: map[a:1 b:2], &Pod{a b}, []string{"a", "b"}.
    private static int EndOfBrackets(ReadOnlySpan<byte> text)
    {
        for (var (at, depth, open) = (0, 0, 0); at < text.Length; at++)
        {
            var next = text[at];
            if (depth == 0)
            {
                if (Blanks.Contains(next)) return at;
                if (next is (byte)'[' or (byte)'{' || (next == '<' && at == 0)) (open, depth) = (next, 1);
                continue;
            }

            if (next == '"') at += ClosingQuote(text[at..]);
            else if (next == open) depth++;
            else if (next == open + 2) depth--; // The closing bracket of all three kinds in ASCII.
        }

        return text.Length;
    }
}

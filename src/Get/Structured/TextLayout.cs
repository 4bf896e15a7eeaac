using System.Buffers;
using Massif.Events;
using Massif.Get.Parsers;
using Massif.Get.Parsers.Syslog;
using Massif.Get.Records;

namespace Massif.Get.Structured;

/// <summary>
/// Finds the time and level with which logging libraries begin a line of text, in either order. Between them can stand punctuation,
/// numbers, anything in brackets, and one name or several with separators. The message stays as it is.
/// </summary>
internal static class TextLayout
{
    private const int PrefixBytesMax = 200;

    private static readonly SearchValues<byte> DateBytes = SearchValues.Create("0123456789/-.,"u8);
    private static readonly SearchValues<byte> WordEnds = SearchValues.Create(" \t|:,/[]()<>\e\r\n"u8);

    /// <summary>Reads a message that no parser knows.</summary>
    public static void Read(ReadOnlySpan<byte> message, scoped in ReceiveContext context, EventDraft draft)
    {
        const EventFlags OfProgram = EventFlags.NoTag | EventFlags.NoHost;
        // A time at the start of a line was taken for a header.
        var hasTime = draft.Parser == EventParser.Rfc3164 && (draft.Flags & EventFlags.IsoTimestamp) != 0 && (draft.Flags & OfProgram) != 0;
        var hasLevel = draft.Parser == EventParser.Input
            ? context.Known is not { Severity: null }
            : (draft.Flags & (EventFlags.NoPri | EventFlags.BadPri)) == 0;
        if (hasLevel && !hasTime && char.IsAsciiLetterLower((char)message[0])) return;

        var text = message[..Math.Min(message.Length, PrefixBytesMax)];
        if (text is [_, (byte)',', (byte)' ', (byte)'[', ..]) text = text[3..]; // Ruby begins with the initial of the level.
        var (level, depth, hasName, isFirst) = (default(int?), 0, false, true);
        var isNest = false; // NestJS puts the process ID before the time, and has a level LOG.
        while (!(hasTime && level is not null) && SkipPunctuation(ref text, ref depth))
        {
            if (!hasTime && TimeLength(text, context, draft) is > 0 and var length)
            {
                hasTime = true;
                text = text[length..];
                continue;
            }

            if (hasTime && text[0] == '{' && text.IndexOfAny("} \""u8) is > 0 and var close && text[close] == '}')
            {
                text = text[(close + 1)..]; // Airflow: "{file.py:1}".
                continue;
            }

            var word = text[..(text.IndexOfAny(WordEnds) is >= 0 and var end ? end : text.Length)];
            text = text[word.Length..];
            if (word.IsEmpty) break; // The end of the first line.
            if (isNest && word.SequenceEqual("LOG"u8)) word = "INFO"u8;
            if (level is null && (level = LevelOf(word, text, hasTime, isExpected: depth > 0 || !hasName)) is not null) continue;
            if (depth > 0 && (hasTime || isFirst || level is not null))
            {
                isNest |= isFirst && word.SequenceEqual("Nest"u8);
                isFirst = false;
                continue;
            }

            if ((hasTime || isNest) && Digits.Run(word, 0) == word.Length) continue;
            if (!hasTime || (hasName && text is not [(byte)' ', (byte)'-' or (byte)'|', ..])) break;
            hasName = true;
        }

        // Without a time, the word may just begin a sentence, so a level from the header or the input counts.
        if (level is { } severity && (hasTime || !hasLevel)) draft.Severity = severity;
    }

    private static bool SkipPunctuation(ref ReadOnlySpan<byte> text, ref int depth)
    {
        for (; !text.IsEmpty; text = text[1..])
        {
            switch ((char)text[0])
            {
                case '[' or '(' or '<': depth++; break;
                case ']' or ')' or '>': depth = Math.Max(0, depth - 1); break;
                case '\e' when text.IndexOf((byte)'m') is > 0 and var end: text = text[end..]; break; // A color.
                case ' ' or '\t' or '-' or '|' or ':' or ',' or '/': break;
                default: return true;
            }
        }

        return false;
    }

    /// <summary>Sets a timestamp at the start of the text, and returns its length. One without a clear date is only skipped.</summary>
    private static int TimeLength(ReadOnlySpan<byte> text, scoped in ReceiveContext context, EventDraft draft)
    {
        if (!char.IsAsciiDigit((char)text[0])) return 0;
        if (text.IndexOfAny("])>|\e"u8) is > 0 and var end) text = text[..end]; // These also end a zone.
        var time = FactValues.Date(text, context.DefaultOffsetMinutes);
        LogRecord.TrySetTime(time, text, isVague: false, context, draft);
        if (time.Length > 0) return time.Length;
        var hasDate = text.IndexOfAnyExcept(DateBytes) is >= 6 and <= 11 and var date && text[date] == ' '; // "26/12/01", "12/1/2026,"
        return EndOfTimeOfDay(text, hasDate ? text.IndexOf((byte)' ') + 1 : 0);
    }

    /// <summary>Returns the end of "10:00:00.250", "9:00:00 AM" or "9:00AM" at this position; 0 if there is none.</summary>
    private static int EndOfTimeOfDay(ReadOnlySpan<byte> text, int at)
    {
        var hour = Digits.Run(text, at);
        if (hour is not (1 or 2) || !HasTimePart(text, at + hour)) return 0;
        at += hour + 3;
        var hasSeconds = HasTimePart(text, at);
        if (hasSeconds) at += text[(at + 3)..] is [(byte)'.' or (byte)',', ..] ? 4 + Digits.Run(text, at + 4) : 3;
        var half = text[at..].StartsWith(" "u8) ? at + 1 : at;
        return text[half..] is [(byte)'A' or (byte)'P', (byte)'M', ..] && ZoneNames.Ends(text, half + 2) ? half + 2 : hasSeconds ? at : 0;
    }

    private static bool HasTimePart(ReadOnlySpan<byte> text, int at) => Digits.Two(text, at + 1) >= 0 && text[at] == ':';

    /// <summary>A level is in upper case, or set off by punctuation where one is expected. "Alert sent" has none.</summary>
    private static int? LevelOf(ReadOnlySpan<byte> word, ReadOnlySpan<byte> rest, bool hasTime, bool isExpected)
    {
        var own = hasTime && rest.StartsWith(":"u8) ? word[(word.LastIndexOf((byte)'.') + 1)..] : word; // Monolog: "app.ERROR:".
        if (FactValues.Level(Fact.LevelWord, own, out _) is not { } level) return null;
        if (!own.ContainsAnyInRange((byte)'a', (byte)'z')) return level;
        var isSetOff = rest.TrimStart((byte)' ') is [var next, ..] && ":[]>|-\t\e"u8.Contains(next);
        return isExpected && own.Length == word.Length && (isSetOff || (hasTime && word[0] >= 'a' && level is 3 or 4 or 6)) ? level : null;
    }
}

using System.Buffers;
using Massif.Events;

namespace Massif.Get.Parsers.Syslog;

/// <summary>
/// The BSD syslog format: TIMESTAMP SP HOSTNAME SP TAG MSG (RFC 3164 section 4.1), and its variants. The RFC describes observed
/// messages instead of strict rules. So this parser chooses the most likely meaning and sets flags.
/// </summary>
internal sealed class Rfc3164Parser : IHeaderParser
{
    private const int HostMax = 255;

    // A word with one of these characters is part of the message, not a host name.
    private static readonly SearchValues<byte> NoHostBytes = SearchValues.Create("\"{}=<>|()';"u8);

    /// <inheritdoc />
    public string? FirstCharacters => null;

    /// <inheritdoc />
    public bool TryRead(ReadOnlySpan<byte> text, scoped in ReceiveContext context, EventDraft draft, out ReadOnlySpan<byte> message)
    {
        var time = ReadTime(text, context);
        if (time.Length == 0) time = ReadUnusualTime(text, context);
        if (time.Length == 0) return TryReadWithoutTime(text, draft, out message);

        var mayBeOfProgram = char.IsAsciiDigit((char)text[0]) && (draft.Flags & EventFlags.NoPri) != 0;
        if (mayBeOfProgram) time = ProgramLog.AddZone(time, text, context.DefaultOffsetMinutes);
        if ((time.Flags & EventFlags.TimeZoneName) != 0) time = WithoutHostAsZone(time, text, context);
        var stamp = text[..time.Length];
        text = SkipSpace(text[time.Length..].TrimStart((byte)':'), draft);
        var isOfProgram = mayBeOfProgram && !ProgramLog.HasHost(text) && !ProgramLog.HasHostWithoutTag(stamp, text)
            && !HeaderWords.IsPriority(text[..Math.Max(0, text.IndexOf((byte)' '))])
            && !IsBareMessage(text[(text.IndexOf((byte)' ') + 1)..]);
        if (isOfProgram) time.SetInWrapper(stamp, draft);
        else time.Set(stamp, draft); // A container that prints a real header relays an earlier event.
        Recognised(draft, 95);
        message = isOfProgram ? ProgramLog.TakeTag(text, draft) : ReadHostAndTag(text, draft);
        return true;
    }

    /// <summary>Reads a timestamp in any form that occurs in such headers; its length is 0 if there is none.</summary>
    public static StatedTime ReadTime(ReadOnlySpan<byte> text, scoped in ReceiveContext context)
    {
        if (text.IsEmpty) return default;
        var time = BsdTimestamp.Read(text, context.NearestNanoseconds, context.DefaultOffsetMinutes);
        if (time.Length > 0 || text[0] is < (byte)'0' or > (byte)'9') return time;

        time = IsoTimestamp.Read(text, context.DefaultOffsetMinutes);
        if (time.Length > 0)
        {
            if (time.Length < text.Length && text[time.Length] is not ((byte)' ' or (byte)':')) return default;
            var flags = time.Nanoseconds is null ? time.Flags : time.Flags | EventFlags.IsoTimestamp;
            return time with { Flags = flags };
        }

        return IsoTimestamp.ReadEpoch(text);
    }

    // Programs begin their own lines with such dates too, and their parsers read them. Only a host and a tag make it a header.
    private static StatedTime ReadUnusualTime(ReadOnlySpan<byte> text, scoped in ReceiveContext context)
    {
        var time = WrittenDate.Read(text, context.DefaultOffsetMinutes, DateOrder.MonthFirst);
        if (time.Length == 0) return default;
        var other = WrittenDate.Read(text, context.DefaultOffsetMinutes, DateOrder.DayFirst);
        if (time.Nanoseconds is null || text.IndexOf((byte)'.') is 1 or 2) time = other;
        else if (other.Nanoseconds is { } swapped && swapped != time.Nanoseconds) time = StatedTime.Bad(time.Length); // 01/12/2026
        if (!text[time.Length..].StartsWith(" "u8)) return default;
        var rest = text[(time.Length + 1)..];
        return ProgramLog.HasHost(rest) && ProgramLog.IsHostName(rest[..rest.IndexOf((byte)' ')]) ? time : default;
    }

    // In "Dec  1 10:00:00 WEST sshd[81]: ", the name stands where the host belongs.
    private static StatedTime WithoutHostAsZone(StatedTime time, ReadOnlySpan<byte> text, scoped in ReceiveContext context)
    {
        var name = text[..time.Length].LastIndexOf((byte)' ');
        if ((time.Flags & EventFlags.YearAssumed) == 0 || text[name..].StartsWith(" UTC"u8) || text[name..].StartsWith(" GMT"u8))
            return time;
        return text[time.Length..].StartsWith(" "u8) && SyslogTag.Read(text[(time.Length + 1)..]).HasColon
            ? ReadTime(text[..name], context)
            : time;
    }

    private static void Recognised(EventDraft draft, byte confidencePercent)
    {
        draft.Parser = EventParser.Rfc3164;
        draft.ConfidencePercent = confidencePercent;
    }

    // Embedded devices omit time and host: "<30>dnsmasq[7]: query". If there is no PRI either, only a process id proves that the
    // word is a tag.
    private static bool TryReadWithoutTime(ReadOnlySpan<byte> text, EventDraft draft, out ReadOnlySpan<byte> message)
    {
        message = [];
        var hasPri = (draft.Flags & EventFlags.NoPri) == 0;
        var tag = SyslogTag.Read(text);
        if (tag.IsPresent && tag.HasColon && (hasPri || tag.ProcIdLength > 0))
        {
            Recognised(draft, 60);
            draft.Flags |= EventFlags.NoHost | EventFlags.NoTimestamp;
            message = tag.Take(text, draft);
            return true;
        }

        var space = text.IndexOf((byte)' ');
        if (!hasPri || space <= 0 || !IsHost(text[..space])) return false;
        tag = SyslogTag.Read(text[(space + 1)..]);
        if (!tag.HasColon || tag.ProcIdLength <= 0) return false;
        Recognised(draft, 50);
        draft.Flags |= EventFlags.NoTimestamp;
        draft.SetText(EventField.Host, text[..space]);
        message = tag.Take(text[(space + 1)..], draft);
        return true;
    }

    private static ReadOnlySpan<byte> ReadHostAndTag(ReadOnlySpan<byte> text, EventDraft draft)
    {
        if (UsualHeader.TryTakeHostAndTag(ref text, draft)) return text;
        if (TryTakeForwarded(ref text, draft)) return SyslogTag.TakeFrom(text, draft);

        var end = text.IndexOfAny((byte)' ', (byte)'\t');
        if (end < 0) end = text.Length;
        var word = text[..end];
        var rest = SkipSpace(text[end..], null);
        // Only local files have a priority in this place. On the wire, "mail.info" is a host.
        var isPriority = HeaderWords.IsPriority(word) && ((draft.Flags & EventFlags.NoPri) != 0 || !ProgramLog.IsHostName(word));
        if (isPriority && ProgramLog.HasHost(rest) && ProgramLog.IsHostName(rest[..rest.IndexOf((byte)' ')]))
        {
            text = rest;
            end = text.IndexOf((byte)' ');
            word = text[..end];
            rest = SkipSpace(text[end..], null);
        }
        else if (isPriority || word.SequenceEqual("-"u8))
        {
            // NILVALUE, written by syslog relays that use RFC 5424; or the local log of a device, which names no host.
            draft.Flags |= EventFlags.NoHost;
            return SyslogTag.TakeFrom(SkipSpace(text[end..], draft), draft);
        }

        if (IsHostWithColon(word, rest))
        {
            draft.Flags |= EventFlags.HostColon;
            word = word[..^1];
        }
        else if (!IsHost(word) || IsTag(word) || IsBareMessage(text))
        {
            draft.Flags |= EventFlags.NoHost;
            return SyslogTag.TakeFrom(text, draft);
        }

        if (word.Length > HostMax) draft.Flags |= EventFlags.FieldOverLimit;
        draft.SetText(EventField.Host, word);
        text = HeaderWords.SkipAfterHost(SkipSpace(text[end..], draft), word);
        return TryTakeRfc5424Fields(ref text, draft) ? text : SyslogTag.TakeFrom(text, draft);
    }

    // sysklogd and FreeBSD write the fields of RFC 5424 to files without its version: "sshd 81 - - text".
    private static bool TryTakeRfc5424Fields(ref ReadOnlySpan<byte> text, EventDraft draft)
    {
        if ((draft.Flags & EventFlags.IsoTimestamp) == 0 || text.IndexOf((byte)' ') is not (> 0 and var name)) return false;
        var rest = text[(name + 1)..];
        var digits = Digits.Run(rest, 0);
        if (!(digits > 0 ? rest[digits..].StartsWith(" - - "u8) : rest.StartsWith("- - - "u8))) return false;
        if (text[name - 1] == ':' || !SyslogTag.IsProgramName(text[..name])) return false;
        draft.SetText(EventField.App, text[..name]);
        if (digits > 0) draft.SetText(EventField.ProcId, rest[..digits]);
        text = rest[(Math.Max(1, digits) + " - - ".Length)..];
        return true;
    }

    // AIX writes "Message forwarded from host: " in the place of the host.
    private static bool TryTakeForwarded(ref ReadOnlySpan<byte> text, EventDraft draft)
    {
        var words = "Message forwarded from "u8;
        if (!text.StartsWith(words)) return false;
        var host = text[words.Length..];
        var colon = host.IndexOf(": "u8);
        if (colon <= 0 || host[..colon].Contains((byte)' ')) return false;
        draft.Flags |= EventFlags.AixForwarded;
        draft.SetText(EventField.Host, host[..colon]);
        text = host[(colon + 2)..];
        return true;
    }

    // "U7PG2,788a20aabbcc,v4.0.66: hostapd: ..." (Ubiquiti): a tag follows, and the word itself is probably not one.
    private static bool IsHostWithColon(ReadOnlySpan<byte> word, ReadOnlySpan<byte> rest)
    {
        if (word.Length < 2 || word[^1] != ':' || !IsHost(word)) return false;
        var tag = SyslogTag.Read(rest);
        if (!tag.IsPresent || !tag.HasColon) return false;
        var name = word[..^1];
        return tag.ProcIdLength > 0 || name.Contains((byte)',') || IpAddress.TryParse(name, out _);
    }

    private static bool IsHost(ReadOnlySpan<byte> word) =>
        word.Length > 0 && !word.ContainsAny(NoHostBytes) && !word.StartsWith("CEF:"u8) && !word.StartsWith("LEEF:"u8)
        && word[0] is not ((byte)'@' or (byte)'%')
        && (word[0] != '[' || IsAddressInBrackets(word));

    // "[2001:db8::10]" and "[192.0.2.1]" are hosts; "[error]" begins a message.
    private static bool IsAddressInBrackets(ReadOnlySpan<byte> word) =>
        word.Length > 2 && word[^1] == ']' && (word.Contains((byte)':') || IpAddress.TryParse(word[1..^1], out _));

    // A tag in the place of the host: "sshd[42]:", "kernel:".
    private static bool IsTag(ReadOnlySpan<byte> word)
    {
        if (word[^1] == ':') return !IpAddress.TryParse(word, out _);
        return word[0] != '[' && word[^1] == ']' && word.Contains((byte)'[');
    }

    private static bool IsBareMessage(ReadOnlySpan<byte> text) =>
        text.StartsWith("-- MARK --"u8) || text.StartsWith("last message repeated "u8)
        || text.StartsWith("--- last message repeated "u8);

    // One space is normal here; more are flagged.
    private static ReadOnlySpan<byte> SkipSpace(ReadOnlySpan<byte> text, EventDraft? draft)
    {
        var spaces = text.IndexOfAnyExcept((byte)' ', (byte)'\t');
        if (spaces < 0) spaces = text.Length;
        if (spaces > 1 && draft is not null) draft.Flags |= EventFlags.ExtraSpace;
        return text[spaces..];
    }
}

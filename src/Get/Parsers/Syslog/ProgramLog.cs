using System.Buffers;
using System.Text;
using Massif.Events;

namespace Massif.Get.Parsers.Syslog;

/// <summary>
/// Lines without a PRI that begin with a date in digits. <c>journalctl -o short-iso</c> and syslog servers write host and tag behind it.
/// Most programs write neither to logs of their own: <c>2026-11-20 12:00:01,250 ERROR com.shop.Pay - refused</c>.
/// </summary>
internal static class ProgramLog
{
    private const int LevelMax = 16;

    private static readonly SearchValues<byte> DataMarks = SearchValues.Create("=,|{<\t#"u8);
    private static readonly SearchValues<byte> HostBytes =
        SearchValues.Create("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-"u8);

    /// <summary>Adds the time zone that stands behind a time with a space, as in <c>2026-11-20 12:00:01.250 CET</c> (PostgreSQL).</summary>
    public static StatedTime AddZone(StatedTime time, ReadOnlySpan<byte> text, int defaultOffsetMinutes)
    {
        if ((time.Flags & EventFlags.TimeZoneAssumed) == 0 || time.Nanoseconds is not { } nanoseconds) return time;
        var end = time.Length;
        var name = NameAt(text, end);
        var zone = ZoneNames.Read(name > 0 ? text[..(end + name)] : text, ref end, anyName: false);
        if (zone.OffsetMinutes is not { } minutes) return time with { Length = time.Length + name };
        var flags = time.Flags & ~EventFlags.TimeZoneAssumed;
        return new(
            end,
            nanoseconds + ((defaultOffsetMinutes - minutes) * 60_000_000_000L),
            minutes,
            zone.IsName ? flags | EventFlags.TimeZoneName : flags);
    }

    /// <summary>Returns whether the text begins with a host: a tag follows, and neither is a level such as <c>ERROR</c>.</summary>
    public static bool HasHost(ReadOnlySpan<byte> text)
    {
        var end = text.IndexOf((byte)' ');
        if (end <= 0 || IsLevel(text[..end].TrimEnd((byte)':'))) return false;
        var rest = text[end..].TrimStart((byte)' ');
        var tag = SyslogTag.Read(rest);
        if (!tag.IsPresent || IsLevel(rest[..tag.NameLength])) return false;
        // "configure man-db:amd64 2.11" (dpkg) has no tag.
        return tag.ProcIdLength > 0 || tag.Length == rest.Length || rest[tag.NameLength + 1] is (byte)' ' or (byte)'\t';
    }

    /// <summary>Returns whether the text begins with a host although no tag follows, as in the files of rsyslog and syslog-ng.</summary>
    /// <param name="stamp">The timestamp before the text. These servers write RFC 3339 with a numeric offset.</param>
    /// <param name="text">The text after it.</param>
    public static bool HasHostWithoutTag(ReadOnlySpan<byte> stamp, ReadOnlySpan<byte> text)
    {
        if (stamp.Length < 20 || stamp[10] != 'T' || text.IndexOf((byte)' ') is not (> 0 and var end)) return false;
        var word = text[..end];
        if (!IsHostName(word) || IsLevel(word)) return false;
        var rest = text[end..].TrimStart((byte)' ');
        if (rest.StartsWith("- "u8)) rest = rest[2..]; // An empty tag; or an access log, whose client is no host.
        if (rest.Length < text.Length - end - 2 && rest[(rest.IndexOf((byte)' ') + 1)..].StartsWith("["u8)) return false;
        var next = rest.IndexOf((byte)' ') is >= 0 and var space ? rest[..space] : rest;
        var isData = next.IndexOfAny(DataMarks) is >= 0 and var mark && mark < next.Length - 1;
        var isLikeHost = word.ContainsAnyInRange((byte)'0', (byte)'9') || word.IndexOfAny(".-"u8) > 0;
        var hasOffset = stamp[^3] == ':' && stamp[^6] is (byte)'+' or (byte)'-';
        return hasOffset ? isLikeHost || isData || IsDefaultOfRsyslog(stamp, word) : isLikeHost && isData;
    }

    // Returns the length of a space and a zone abbreviation, or 0. In csvlog and on Amazon RDS, the next value follows without a space.
    private static int NameAt(ReadOnlySpan<byte> text, int at)
    {
        if (text[at..] is not [(byte)' ', >= (byte)'A' and <= (byte)'Z', _, ..]) return 0;
        var word = text[(at + 1)..];
        if (word.IndexOfAny(" ,:"u8) is >= 0 and var end) word = word[..end];
        return char.IsAsciiLetterUpper((char)word[^1]) && ZoneNames.IsName(word) ? 1 + word.Length : 0;
    }

    // Microseconds and a name in lower case. After whole seconds, as scripts write them, such a word usually begins a sentence.
    private static bool IsDefaultOfRsyslog(ReadOnlySpan<byte> stamp, ReadOnlySpan<byte> word) =>
        (stamp.Length == 32 && char.IsAsciiLetterLower((char)word[0])) || word.SequenceEqual("localhost"u8);

    /// <summary>Returns whether a word has the form of a host name or an address.</summary>
    public static bool IsHostName(ReadOnlySpan<byte> word) =>
        (!word.ContainsAnyExcept(HostBytes) && word[0] != '-' && Digits.Run(word, 0) < word.Length) || IpAddress.TryParse(word, out _);

    /// <summary>Sets the name of the program, if there is one, and returns the message after it.</summary>
    public static ReadOnlySpan<byte> TakeTag(ReadOnlySpan<byte> text, EventDraft draft)
    {
        draft.Flags |= EventFlags.NoHost;
        var end = text.IndexOfAny(" :["u8);
        if (end <= 0 || !IsLevel(text[..end])) return TryTakeWideTag(ref text, end, draft) ? text : SyslogTag.TakeFrom(text, draft);
        draft.Flags |= EventFlags.NoTag;
        return text;
    }

    // Fail2ban fills up the name with spaces: "fail2ban.filter         [524]: INFO".
    private static bool TryTakeWideTag(ref ReadOnlySpan<byte> text, int nameLength, EventDraft draft)
    {
        if (nameLength <= 0 || text[nameLength] != ' ') return false;
        var rest = text[nameLength..].TrimStart((byte)' ');
        var digits = rest.StartsWith("["u8) ? Digits.Run(rest, 1) : 0;
        if (digits == 0 || !rest[(digits + 1)..].StartsWith("]:"u8)) return false;
        draft.SetText(EventField.App, text[..nameLength]);
        draft.SetText(EventField.ProcId, rest.Slice(1, digits));
        text = rest[(digits + "[]:"u8.Length)..].TrimStart((byte)' ');
        return true;
    }

    /// <summary>Returns the severity for an abbreviation of Serilog, zerolog, logrus, Telegraf or .NET; null for other words.</summary>
    public static int? ShortLevel(ReadOnlySpan<byte> word)
    {
        Span<char> text = stackalloc char[4];
        if (Ascii.ToUtf16(word, text, out var length) != OperationStatus.Done) return null;
        return text[..length] switch
        {
            "PNC" or "PANI" => 0,
            "FTL" or "FATA" => 2,
            "ERRO" or "fail" or "E!" => 3,
            "WRN" or "W!" => 4,
            "INF" or "I!" => 6,
            "DBG" or "DEBU" or "TRC" or "TRAC" or "trce" or "VRB" or "D!" => 7,
            _ => null,
        };
    }

    private static bool IsLevel(ReadOnlySpan<byte> word)
    {
        Span<char> lower = stackalloc char[LevelMax];
        if (word.Length > LevelMax || Ascii.ToLower(word, lower, out var length) != OperationStatus.Done) return false;
        return lower[..length] is "emerg" or "emergency" or "panic" or "alert" or "crit" or "critical" or "fatal" or "severe"
            or "err" or "error" or "warn" or "warning" or "notice" or "info" or "information" or "debug" or "trace" or "verbose"
            or "log" or "detail" or "hint" or "statement" or "stdout" or "stderr" || ShortLevel(word) is not null;
    }
}

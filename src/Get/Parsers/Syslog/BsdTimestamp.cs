using Massif.Events;

namespace Massif.Get.Parsers.Syslog;

/// <summary>
/// Timestamps of RFC 3164 section 4.1.2, "Mmm dd hh:mm:ss", and their variants: a weekday, a year in one of three places, a fraction,
/// a time zone by name or number, and Cisco's * or . for an unsynchronised clock.
/// </summary>
internal static class BsdTimestamp
{
    /// <summary>Reads a timestamp at the start of the text.</summary>
    /// <param name="text">The text after the PRI.</param>
    /// <param name="nearestNanoseconds">The time that is nearest to a timestamp without a year.</param>
    /// <param name="defaultOffsetMinutes">The time zone of the listener, for timestamps without one.</param>
    /// <param name="anyZone">Whether to accept an unknown time zone before a colon, as in the format of Cisco.</param>
    public static StatedTime Read(
        ReadOnlySpan<byte> text, long nearestNanoseconds, int defaultOffsetMinutes, bool anyZone = false)
    {
        var time = default(CivilTime);
        var flags = EventFlags.None;
        var at = UsualHeader.TimeLength;
        if (UsualHeader.TryReadTime(text, ref time))
        {
            // A word in lower case is neither a year nor a zone.
            if (!anyZone && text.Length > at + 1 && text[at + 1] >= 'a')
                return Finish(at, time, default, flags, nearestNanoseconds, defaultOffsetMinutes);
        }
        else if (!TryDateAndTime(text, out at, ref time, ref flags))
        {
            return default;
        }

        // "Aug 24 05:34:00 CST 1987" (RFC 3164 section 5.4) has the year at the end, like the output of date(1).
        if (time.Year == 0) TryYear(text, ref at, ref time, before: false);
        var zone = ZoneNames.Read(text, ref at, anyZone);
        if (time.Year == 0) TryYear(text, ref at, ref time, before: false);
        if (at < text.Length && text[at] is not ((byte)' ' or (byte)':' or (byte)'\t')) return default;
        return Finish(at, time, zone, flags, nearestNanoseconds, defaultOffsetMinutes);
    }

    private static bool TryDateAndTime(ReadOnlySpan<byte> text, out int at, ref CivilTime time, ref EventFlags flags)
    {
        at = 0;
        if (text.Length > 0 && text[0] is (byte)'*' or (byte)'.')
        {
            flags = EventFlags.ClockUnsynced;
            at = 1;
        }

        SkipWeekday(text, ref at);
        TryYear(text, ref at, ref time, before: true);
        if (!TryMonth(text, ref at, ref time, ref flags) || !TryDay(text, ref at, ref time, ref flags)) return false;
        if (time.Year == 0) TryYear(text, ref at, ref time, before: true);
        return TryTime(text, ref at, ref time, ref flags);
    }

    private static StatedTime Finish(
        int length, CivilTime time, Zone zone, EventFlags flags, long nearestNanoseconds, int defaultOffsetMinutes)
    {
        var offset = zone.OffsetMinutes ?? defaultOffsetMinutes;
        if (zone.OffsetMinutes is null) flags |= EventFlags.TimeZoneAssumed;
        else if (zone.IsName) flags |= EventFlags.TimeZoneName;

        flags |= time.Year == 0 ? EventFlags.YearAssumed : EventFlags.YearInTimestamp;
        var instant = time.Year == 0 ? time.AssumeYear(nearestNanoseconds, offset) : time.ToNanoseconds(offset);
        return instant is null ? StatedTime.Bad(length) : new(length, instant, zone.OffsetMinutes, flags);
    }

    /// <summary>Moves past an English weekday, if there is one.</summary>
    public static void SkipWeekday(ReadOnlySpan<byte> text, ref int at)
    {
        if (text.Length < at + 5 || text[at + 3] is not ((byte)' ' or (byte)',')) return;
        if (!IsWeekday(Lower(text, at))) return;
        at += 3;
        while (at < text.Length && text[at] is (byte)' ' or (byte)',') at++;
    }

    private static bool IsWeekday(int letters) => letters switch
    {
        0x6D6F6E => true, // mon
        0x747565 => true, // tue
        0x776564 => true, // wed
        0x746875 => true, // thu
        0x667269 => true, // fri
        0x736174 => true, // sat
        0x73756E => true, // sun
        _ => false,
    };

    // Three letters as one number, in lower case.
    private static int Lower(ReadOnlySpan<byte> text, int at) =>
        ((text[at] | 0x20) << 16) | ((text[at + 1] | 0x20) << 8) | (text[at + 2] | 0x20);

    private static bool TryMonth(ReadOnlySpan<byte> text, ref int at, ref CivilTime time, ref EventFlags flags)
    {
        if (text.Length < at + 4) return false;
        if (text[at + 3] != ' ' || (time.Month = MonthOf(text[at..])) == 0) return TryLocalMonth(text, ref at, ref time);
        var (first, second, third) = (text[at], text[at + 1], text[at + 2]);
        if ((first & 0x20) != 0 || (second & 0x20) == 0 || (third & 0x20) == 0) flags |= EventFlags.TimestampCase;
        at += 4;
        return true;
    }

    private static bool TryLocalMonth(ReadOnlySpan<byte> text, ref int at, ref CivilTime time)
    {
        var word = text[at..];
        var digits = Digits.Run(word, 0);
        var sign = word[digits..];
        if (digits is 1 or 2 && (sign.StartsWith("月 "u8) || sign.StartsWith("월 "u8)))
        {
            time.Month = digits == 2 ? Digits.Two(word, 0) : word[0] - '0';
            at = text.Length - sign.Length + "月 "u8.Length;
            return true;
        }

        if (word[0] < 'A' || word.IndexOf((byte)' ') is not (>= 3 and <= MonthNames.BytesMax and var length)) return false;
        if (Digits.Run(word[length..].TrimStart((byte)' '), 0) is not (1 or 2)) return false;
        at += length + 1;
        return (time.Month = MonthNames.NumberOf(word[..length])) != 0;
    }

    /// <summary>Returns the number of the month whose three letters a text begins with, from 1; 0 if it is none.</summary>
    public static int MonthOf(ReadOnlySpan<byte> text) => Lower(text, 0) switch
    {
        0x6A616E => 1, // jan
        0x666562 => 2, // feb
        0x6D6172 => 3, // mar
        0x617072 => 4, // apr
        0x6D6179 => 5, // may
        0x6A756E => 6, // jun
        0x6A756C => 7, // jul
        0x617567 => 8, // aug
        0x736570 => 9, // sep
        0x6F6374 => 10, // oct
        0x6E6F76 => 11, // nov
        0x646563 => 12, // dec
        _ => 0,
    };

    private static bool TryDay(ReadOnlySpan<byte> text, ref int at, ref CivilTime time, ref EventFlags flags)
    {
        var spaces = 1;
        while (at < text.Length && text[at] == ' ')
        {
            at++;
            spaces++;
        }

        var digits = Digits.Run(text, at);
        if (digits is not (1 or 2)) return false;
        time.Day = digits == 2 ? Digits.Two(text, at) : text[at] - '0';

        // A day below 10 is padded with a space, so that the field has a fixed width (RFC 3164 section 4.1.2).
        if (digits + spaces < 3) flags |= EventFlags.TimestampSingleDigit;
        if (digits + spaces > 3) flags |= EventFlags.ExtraSpace;
        at += digits;
        if (at >= text.Length || text[at] != ' ') return false;
        at++;
        return true;
    }

    private static bool TryTime(ReadOnlySpan<byte> text, ref int at, ref CivilTime time, ref EventFlags flags)
    {
        var digits = Digits.Run(text, at);
        if (digits is not (1 or 2)) return false;
        if (digits == 1) flags |= EventFlags.TimestampSingleDigit;
        time.Hour = digits == 2 ? Digits.Two(text, at) : text[at] - '0';
        at += digits;
        if (at + 6 > text.Length || text[at] != ':' || text[at + 3] != ':') return false;
        (time.Minute, time.Second) = (Digits.Two(text, at + 1), Digits.Two(text, at + 4));
        if (time.Minute < 0 || time.Second < 0) return false;
        at += 6;

        if (at >= text.Length || text[at] is not ((byte)'.' or (byte)',')) return true;
        var fraction = Digits.Run(text, at + 1);
        if (fraction == 0) return true;
        time.Nanosecond = Digits.Fraction(text.Slice(at + 1, fraction));
        if (fraction > 6) flags |= EventFlags.TimestampFractionOver6;
        at += 1 + fraction;
        return true;
    }

    // A year before the time is followed by a space; a year after the time is preceded by one.
    private static void TryYear(ReadOnlySpan<byte> text, ref int at, ref CivilTime time, bool before)
    {
        var from = before ? at : at + 1;
        if (!before && (at >= text.Length || text[at] != ' ')) return;
        if (Digits.Run(text, from) != 4) return;
        var year = Digits.Four(text, from);
        if (year is < 1970 or > 2199) return;

        var end = from + 4;
        if (before && (end >= text.Length || text[end] != ' ')) return;
        if (!before && !ZoneNames.Ends(text, end)) return;
        time.Year = year;
        at = before ? end + 1 : end;
    }
}

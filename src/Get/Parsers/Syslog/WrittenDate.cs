using Massif.Events;

namespace Massif.Get.Parsers.Syslog;

/// <summary>Which of two leading numbers in a date is the month.</summary>
internal enum DateOrder
{
    /// <summary>Not known, so only dates that cannot be misread are accepted.</summary>
    Unknown,
    MonthFirst,
    DayFirst,
}

/// <summary>
/// Timestamps with a full date, as programs write them: <c>2026/12/01 10:00:00</c>, <c>2026:12:01-10:00:00</c>,
/// <c>Tue, 01 Dec 2026 10:00:00 +0100</c>, <c>01-Dec-2026 10:00:00.250</c> or <c>12/1/2026 10:00:00 AM</c>.
/// </summary>
internal static class WrittenDate
{
    /// <summary>Reads a timestamp at the start of the text. Its length is 0 if there is none.</summary>
    public static StatedTime Read(ReadOnlySpan<byte> text, int defaultOffsetMinutes, DateOrder order = DateOrder.Unknown)
    {
        var (time, at) = (default(CivilTime), 0);
        BsdTimestamp.SkipWeekday(text, ref at);
        if (!TryDate(text, ref at, ref time, order) || !TrySeparator(text, ref at) || !TryTime(text, ref at, ref time)) return default;
        var zone = new Zone(0, IsName: false);
        if (text[at..].StartsWith("Z"u8)) at++;
        else zone = ZoneNames.Read(text, ref at, anyName: false);
        var flags = zone.OffsetMinutes is null ? EventFlags.TimeZoneAssumed : zone.IsName ? EventFlags.TimeZoneName : EventFlags.None;
        return time.ToNanoseconds(zone.OffsetMinutes ?? defaultOffsetMinutes) is { } instant
            ? new(at, instant, zone.OffsetMinutes, flags)
            : StatedTime.Bad(at);
    }

    private static bool TryDate(ReadOnlySpan<byte> text, ref int at, ref CivilTime time, DateOrder order)
    {
        var digits = Digits.Run(text, at);
        if (digits is not (1 or 2 or 4) || at + digits + 4 > text.Length) return false;
        var first = Number(text, ref at);
        var separator = text[at++];
        if (separator is not ((byte)'-' or (byte)'/' or (byte)'.' or (byte)':' or (byte)' ')) return false;
        var second = BsdTimestamp.MonthOf(text[at..]);
        var isNamed = second > 0;
        if (isNamed) at += 3;
        else if (separator != ' ' && Digits.Run(text, at) is 1 or 2) second = Number(text, ref at);
        else return false;
        if (at >= text.Length || text[at++] != separator) return false;
        var length = Digits.Run(text, at);
        if (digits == 4 ? length is not (1 or 2) : length != 4) return false;
        var third = Number(text, ref at);
        if (digits == 4) (time.Year, time.Month, time.Day) = (first, second, third);
        else if (isNamed || order == DateOrder.DayFirst || (order == DateOrder.Unknown && separator == '.'))
            (time.Day, time.Month, time.Year) = (first, second, third);
        else if (order == DateOrder.MonthFirst) (time.Month, time.Day, time.Year) = (first, second, third);
        else return false;
        return true;
    }

    private static bool TrySeparator(ReadOnlySpan<byte> text, ref int at)
    {
        if (at + 2 > text.Length || !" T-:,_\t"u8.Contains(text[at])) return false;
        at += text[at + 1] == ' ' ? 2 : 1;
        return true;
    }

    private static bool TryTime(ReadOnlySpan<byte> text, ref int at, ref CivilTime time)
    {
        if (Digits.Run(text, at) is not (1 or 2)) return false;
        time.Hour = Number(text, ref at);
        if (at + 6 > text.Length || text[at] != ':' || text[at + 3] != ':') return false;
        (time.Minute, time.Second) = (Digits.Two(text, at + 1), Digits.Two(text, at + 4));
        if (time.Minute < 0 || time.Second < 0) return false;
        at += 6;
        var fraction = at < text.Length && text[at] is (byte)'.' or (byte)',' ? Digits.Run(text, at + 1) : 0;
        // In comma-separated values, a comma and digits are the next column.
        if (fraction > 0 && !(text[at] == ',' && text[(at + 1 + fraction)..].StartsWith(","u8)))
        {
            time.Nanosecond = Digits.Fraction(text.Slice(at + 1, fraction));
            at += 1 + fraction;
        }

        if (text[at..] is not [(byte)' ', (byte)'A' or (byte)'P', (byte)'M', ..] || !ZoneNames.Ends(text, at + 3)) return true;
        time.Hour = (time.Hour % 12) + (text[at + 1] == 'P' ? 12 : 0);
        at += 3;
        return true;
    }

    private static int Number(ReadOnlySpan<byte> text, ref int at)
    {
        var number = 0;
        for (; at < text.Length && char.IsAsciiDigit((char)text[at]); at++) number = (number * 10) + text[at] - '0';
        return number;
    }
}

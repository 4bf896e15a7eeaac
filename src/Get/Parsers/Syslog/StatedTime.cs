using Massif.Events;

namespace Massif.Get.Parsers.Syslog;

/// <summary>A timestamp in a line.</summary>
/// <param name="Length">Its length in bytes; 0 if the text does not begin with a timestamp.</param>
/// <param name="Nanoseconds">The time in nanoseconds since 1970 UTC; null if the timestamp is invalid.</param>
/// <param name="OffsetMinutes">The time zone in the line, in minutes east of UTC; null if there is none.</param>
/// <param name="Flags">Flags for unusual forms.</param>
internal readonly record struct StatedTime(int Length, long? Nanoseconds, short? OffsetMinutes, EventFlags Flags)
{
    // These describe the time that counts, so a time in the message replaces those of the header.
    private const EventFlags OfOneTime = EventFlags.TimeZoneAssumed | EventFlags.YearAssumed | EventFlags.EpochTimestamp;

    /// <summary>Returns an invalid timestamp of this length.</summary>
    public static StatedTime Bad(int length) => new(length, null, null, EventFlags.BadTimestamp);

    /// <summary>Sets the timestamp in the draft.</summary>
    public void Set(ReadOnlySpan<byte> text, EventDraft draft)
    {
        draft.SetText(EventField.TimestampText, text[..Length]);
        (draft.Time, draft.TimeOffsetMinutes) = (Nanoseconds, OffsetMinutes);
        draft.Flags = (draft.Flags & ~OfOneTime) | Flags;
    }

    /// <summary>Like <see cref="Set"/>, but only a valid time with a zone replaces that of a container wrapper.</summary>
    public void SetInWrapper(ReadOnlySpan<byte> text, EventDraft draft)
    {
        var isWrapped = draft is { Time: not null, Parser: EventParser.Raw };
        if (isWrapped && (Nanoseconds is null || (Flags & EventFlags.TimeZoneAssumed) != 0)) draft.Flags |= Flags & EventFlags.IsoTimestamp;
        else Set(text, draft);
    }
}

/// <summary>A date and time of day that are not checked yet.</summary>
internal struct CivilTime
{
    // The whole years that 64 bits of nanoseconds since 1970 can represent.
    private const int FirstYear = 1678;
    private const int LastYear = 2261;

    private const long HalfYearNanoseconds = 182L * 86_400 * 1_000_000_000;

    private static ReadOnlySpan<byte> DaysOfMonth => [31, 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31];

    public int Year;
    public int Month;
    public int Day;
    public int Hour;
    public int Minute;
    public int Second;
    public int Nanosecond;

    /// <summary>
    /// Returns the time, or null if it is invalid. RFC 5424 section 6.2.3 allows no leap second, and 24:00 belongs to the next day.
    /// </summary>
    public readonly long? ToNanoseconds(int offsetMinutes)
    {
        if (Year is < FirstYear or > LastYear || Month is < 1 or > 12 || Day < 1) return null;
        var days = DaysOfMonth[Month - 1] + (Month == 2 && DateTime.IsLeapYear(Year) ? 1 : 0);
        if (Day > days || Hour > 23 || Minute > 59 || Second > 59) return null;

        var seconds = (DaysSince1970(Year, Month, Day) * 86_400) + (Hour * 3600) + ((Minute - offsetMinutes) * 60) + Second;
        return (seconds * 1_000_000_000) + Nanosecond;
    }

    /// <summary>
    /// Returns the time in the year in which it is nearest to another one; null if this day does not exist in any near year.
    /// </summary>
    public long? AssumeYear(long nearestNanoseconds, int offsetMinutes)
    {
        var local = nearestNanoseconds + (offsetMinutes * 60_000_000_000L);
        var near = DateTime.UnixEpoch.AddTicks(local / 100).Year;
        Year = near;
        // The same day in another year is at least 365 days away, so no other year can be nearer.
        if (ToNanoseconds(offsetMinutes) is { } likely && Math.Abs(likely - nearestNanoseconds) < HalfYearNanoseconds) return likely;

        long? best = null;
        for (var year = near - 1; year <= near + 1; year++)
        {
            Year = year;
            if (ToNanoseconds(offsetMinutes) is not { } instant) continue;
            if (best is null || Math.Abs(instant - nearestNanoseconds) < Math.Abs(best.Value - nearestNanoseconds)) best = instant;
        }

        return best;
    }

    // Number of days for a civil date. The year begins in March, so that the leap day is its last day (Hinnant, "chrono-Compatible
    // Low-Level Date Algorithms", days_from_civil).
    private static long DaysSince1970(int year, int month, int day)
    {
        var y = (uint)(month <= 2 ? year - 1 : year); // Division without a sign is faster.
        var dayOfYear = (((153 * (uint)(month > 2 ? month - 3 : month + 9)) + 2) / 5) + (uint)day - 1;
        return (y * 365) + (y / 4) - (y / 100) + (y / 400) + dayOfYear - 719_468L;
    }
}

/// <summary>Reads the digits of timestamps.</summary>
internal static class Digits
{
    /// <summary>Gets the nanoseconds of the last digit of a fraction, by the number of its digits.</summary>
    private static ReadOnlySpan<int> Scales => [0, 100_000_000, 10_000_000, 1_000_000, 100_000, 10_000, 1_000, 100, 10, 1];

    /// <summary>Returns two digits as a number, or -1.</summary>
    public static int Two(ReadOnlySpan<byte> text, int at)
    {
        if (at + 2 > text.Length) return -1;
        var (tens, ones) = (text[at] - '0', text[at + 1] - '0');
        return (uint)tens > 9 || (uint)ones > 9 ? -1 : (tens * 10) + ones;
    }

    /// <summary>Returns four digits as a number, or -1.</summary>
    public static int Four(ReadOnlySpan<byte> text, int at)
    {
        var (high, low) = (Two(text, at), Two(text, at + 2));
        return high < 0 || low < 0 ? -1 : (high * 100) + low;
    }

    /// <summary>Returns the number of consecutive digits at this position.</summary>
    public static int Run(ReadOnlySpan<byte> text, int at)
    {
        var from = at;
        while (at < text.Length && text[at] is >= (byte)'0' and <= (byte)'9') at++;
        return at - from;
    }

    /// <summary>Reads the digits after a decimal point as nanoseconds; digits after the ninth are ignored.</summary>
    public static int Fraction(ReadOnlySpan<byte> digits)
    {
        var value = 0;
        digits = digits[..Math.Min(digits.Length, 9)];
        foreach (var digit in digits) value = (value * 10) + digit - '0';
        return value * Scales[digits.Length];
    }
}

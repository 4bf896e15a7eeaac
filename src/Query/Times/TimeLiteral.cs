using System.Globalization;
using System.Text.RegularExpressions;

namespace Massif.Query;

/// <summary>A time in a condition, in nanoseconds since 1970 UTC: an instant, or a period such as <c>now/d</c> or a date.</summary>
/// <param name="Start">The instant, or the first one of the period.</param>
/// <param name="End">The first instant after the period; null for an instant.</param>
internal readonly partial record struct TimeLiteral(long Start, long? End = null)
{
    public const string Examples = "2026-12-01T08:00:00Z, 2026-12-01, now-15m, now-1d/d, -15m@h or epoch seconds";

    private const int MaxLength = 100; // Far more than any time needs. It bounds the steps of one.
    private const long Second = 1_000_000_000;

    // Within these, adding an offset or a week cannot overflow.
    private static readonly long Earliest = NanosecondsOf(new(1679, 1, 1)), Latest = NanosecondsOf(new(2261, 1, 1));

    private bool IsInRange => Start >= Earliest && (End ?? Start) <= Latest;

    /// <summary>Reads a time that means the same at all times and in all zones; null for any other text.</summary>
    public static long? ParseAbsolute(string text) => Parse(text, null, null) is { End: null } instant ? instant.Start : null;

    /// <summary>Returns whether a text is a time that depends on the current time.</summary>
    public static bool IsRelative(string text) => Parse(text, null, ZoneOffsets.Utc) is null && Parse(text, 0, ZoneOffsets.Utc) is not null;

    /// <summary>Reads a time; null if the text is none, or needs a current time or a zone that is not given.</summary>
    public static TimeLiteral? Parse(string text, long? now, ZoneOffsets? zone)
    {
        if (text.Length is 0 or > MaxLength || Form().Match(text) is not { Success: true } match) return null;
        try
        {
            var time = AnchorOf(match, now, zone);
            foreach (var step in Step().Matches(match.Groups["steps"].Value).ToList())
                time = time is { IsInRange: true } before && zone is not null ? Apply(step, before.Start, zone) : null;
            return time is { IsInRange: true } ? time : null;
        }
        catch (Exception invalid) when (invalid is OverflowException or ArgumentOutOfRangeException)
        {
            return null; // Such as February 30, or a million years.
        }
    }

    private static TimeLiteral? AnchorOf(Match match, long? now, ZoneOffsets? zone)
    {
        var fraction = long.Parse(match.Groups["fraction"].Value.PadRight(9, '0'), CultureInfo.InvariantCulture);
        if (match.Groups["epoch"] is { Success: true, Length: var digits })
        {
            var unit = digits switch { 13 => 1_000_000, 16 => 1_000, 19 => 1, _ => Second };
            return new(checked((long.Parse(match.Groups["epoch"].ValueSpan, CultureInfo.InvariantCulture) * unit) + fraction));
        }

        if (!match.Groups["year"].Success) return now is { } current ? new(current) : null;
        var date = new DateTime(Number("year"), Number("month"), Number("day"), Number("hour"), Number("minute"), Number("second"));
        var local = checked(NanosecondsOf(date) + fraction);
        if (!new TimeLiteral(local).IsInRange) return null;
        if (match.Groups["zone"] is { Success: true, Value: var suffix })
            return new(local - ((suffix[0] == '-' ? -1 : 1) * ((Number("hours") * 60) + Number("minutes")) * ZoneOffsets.Minute));
        if (zone is null) return null;
        return new(zone.ToUtc(local), match.Groups["hour"].Success ? null : zone.ToUtc(local + ZoneOffsets.Day));

        int Number(string name) => match.Groups[name].Success ? int.Parse(match.Groups[name].ValueSpan, CultureInfo.InvariantCulture) : 0;
    }

    /// <summary>Adds or subtracts units, rounds to a period with <c>/</c>, or goes back to the start of one with <c>@</c>.</summary>
    private static TimeLiteral? Apply(Match step, long time, ZoneOffsets zone)
    {
        if (UnitOf(step.Groups["unit"].Value) is not { } unit) return null;
        var sign = step.Value[0];
        var count = step.Groups["count"].Success ? int.Parse(step.Groups["count"].ValueSpan, CultureInfo.InvariantCulture) : 1;
        if (sign == '@' && unit.Length == ZoneOffsets.Week)
        {
            var weekday = step.Groups["weekday"].Value is [var digit] ? digit - '0' : 0; // As in Splunk, @w is Sunday.
            var today = FloorOf(zone.ToLocal(time), ZoneOffsets.Day);
            var daysAgo = ((int)DateOf(today).DayOfWeek - weekday + 7) % 7;
            return new(zone.ToUtc(today - (daysAgo * ZoneOffsets.Day)));
        }

        if (sign is '+' or '-') return new(Add(time, sign == '-' ? -count : count, unit, zone));
        var start = unit.Months == 0 ? zone.StartOf(time, unit.Length)!.Value : StartOfMonths(time, unit.Months, zone);
        if (sign == '@') return new(start);

        // A day whose midnight was skipped still ends at midnight.
        var end = Add(start, 1, unit, zone);
        return new(start, unit.IsOnCalendar ? zone.StartOf(end, ZoneOffsets.Day) : end);
    }

    private static long Add(long time, int count, Unit unit, ZoneOffsets zone)
    {
        if (!unit.IsOnCalendar) return checked(time + (count * unit.Length));
        var local = zone.ToLocal(time);
        var today = FloorOf(local, ZoneOffsets.Day);
        var day = NanosecondsOf(DateOf(today).AddMonths(checked(count * unit.Months)));
        var moved = checked(day + (count * unit.Length) + (local - today));
        return new TimeLiteral(moved).IsInRange ? zone.ToUtc(moved) : moved;
    }

    private static long StartOfMonths(long time, int months, ZoneOffsets zone)
    {
        var date = DateOf(zone.ToLocal(time));
        return zone.ToUtc(NanosecondsOf(new(date.Year, date.Month - ((date.Month - 1) % months), 1)));
    }

    // As in Elasticsearch and Splunk, m is a minute, and M a month.
    private static Unit? UnitOf(string name) => name switch
    {
        "ms" => new(Second / 1_000),
        "s" or "sec" or "secs" or "second" or "seconds" => new(Second),
        "m" or "min" or "mins" or "minute" or "minutes" => new(ZoneOffsets.Minute),
        "h" or "H" or "hr" or "hrs" or "hour" or "hours" => new(ZoneOffsets.Hour),
        "d" or "day" or "days" => new(ZoneOffsets.Day),
        "w" or "week" or "weeks" => new(ZoneOffsets.Week),
        "M" or "mon" or "month" or "months" => new(0, Months: 1),
        "q" or "qtr" or "quarter" or "quarters" => new(0, Months: 3),
        "y" or "yr" or "yrs" or "year" or "years" => new(0, Months: 12),
        _ => null,
    };

    private static long FloorOf(long time, long length) => time - (((time % length) + length) % length);

    private static DateTime DateOf(long time) => DateTime.UnixEpoch.AddTicks(time / TimeSpan.NanosecondsPerTick);

    private static long NanosecondsOf(DateTime time) => checked((time - DateTime.UnixEpoch).Ticks * TimeSpan.NanosecondsPerTick);

    // A short number is more likely a year than an epoch time, except for the 0 and 1 that mean "always" in Splunk.
    [GeneratedRegex(
        """
        \A( (?<epoch>[01]|[0-9]{9,10})(\.(?<fraction>[0-9]{1,9}))? | (?<epoch>[0-9]{13}|[0-9]{16}|[0-9]{19})
          | ( (?<year>[0-9]{4})[-/](?<month>[0-9]{2})[-/](?<day>[0-9]{2})
            | (?<month>[0-9]{1,2})/(?<day>[0-9]{1,2})/(?<year>[0-9]{4})(?=:) )
            ( [T:\x20](?<hour>[0-9]{2}):(?<minute>[0-9]{2})(:(?<second>[0-9]{2})(\.(?<fraction>[0-9]{1,9}))?)?
              (?<zone>Z|[+-](?<hours>0[0-9]|1[0-4])(:?(?<minutes>[0-5][0-9]))?)? )?
          | (now|NOW)?(?<steps>([+-][0-9]{0,9}[A-Za-z]+|@w[0-7]|[/@][A-Za-z]+)*) )\z
        """,
        RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture)]
    private static partial Regex Form();

    [GeneratedRegex("@(?<unit>w)(?<weekday>[0-7])|[-+/@](?<count>[0-9]+)?(?<unit>[A-Za-z]+)", RegexOptions.ExplicitCapture)]
    private static partial Regex Step();

    private readonly record struct Unit(long Length, int Months = 0)
    {
        /// <summary>Gets whether it is counted on the zone's calendar, so that its length varies.</summary>
        public bool IsOnCalendar => Months > 0 || Length >= ZoneOffsets.Day;
    }
}

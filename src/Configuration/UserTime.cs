using System.Globalization;
using System.Text.RegularExpressions;

namespace Massif.Configuration;

/// <summary>Parses times and durations as people type them and as Massif prints them. Times without a zone are UTC by default.</summary>
/// <remarks>Texts that cores parse use <see cref="YamlMap.ParseDuration"/> instead, whose syntax must not change.</remarks>
public static class UserTime
{
    /// <summary>Examples of the accepted times, for help and error messages.</summary>
    public const string Examples = "7d, 1h30m, now-1h, yesterday, \"2026-12-01 08:00\", 2026-12-01T08:00:00Z, or epoch seconds";

    private const int LengthMax = 100;
    private const int EpochDigitsMin = 9; // Shorter numbers are more likely a year, a date or a duration without its unit.
    private const long DaysMax = 10_000_000;
    private const RegexOptions Options = RegexOptions.CultureInvariant | RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture;

    private static readonly Regex DurationForm = new(@"\A((?<number>[0-9]{1,18}(\.[0-9]{1,9})?) ?(?<unit>[a-z]+) ?)+\z", Options);
    private static readonly Regex EpochForm = new(@"\A(?<at>@)?(?<whole>[0-9]{1,19})(\.[0-9]{1,9})?\z", Options);
    private static readonly Regex RelativeForm = new(@"\A(?<day>now|today|yesterday) ?(?<sign>[+-]) ?(?<length>.+)\z", Options);
    private static readonly Regex AbsoluteForm = new(
        @"\A(?<day>[0-9]{4}[-/][0-9]{1,2}[-/][0-9]{1,2}|today|yesterday)?" +
        @"((\A|[T ] ?)(?<hour>[0-9]{1,2}):(?<minute>[0-9]{2})(:(?<second>[0-9]{2})([.,](?<fraction>[0-9]{0,9}))?)?)?" +
        @"( ?(?<utc>Z|UTC|GMT))?( ?(?<sign>[+-])(?<hours>[0-9]{1,2})(:?(?<minutes>[0-5][0-9]))?)?\z",
        Options);

    /// <summary>Parses a duration such as <c>90s</c>, <c>1h30m</c>, <c>1.5h</c> or <c>2 days</c>; null if it has another form.</summary>
    public static TimeSpan? ParseDuration(string text)
    {
        if (text.Length > LengthMax || DurationForm.Match(text.Trim()) is not { Success: true } match) return null;
        var ticks = 0m;
        foreach (var (number, unit) in match.Groups["number"].Captures.Zip(match.Groups["unit"].Captures))
        {
            if (TicksOf(unit.Value) is not { } size) return null;
            var count = decimal.Parse(number.ValueSpan, CultureInfo.InvariantCulture);
            if (count > (decimal)DaysMax * TimeSpan.TicksPerDay / size) return null;
            ticks += count * size;
        }

        return ticks > DaysMax * TimeSpan.TicksPerDay ? null : TimeSpan.FromTicks((long)ticks);
    }

    /// <summary>Parses a time; null if it has another form or does not exist. A duration means that long ago.</summary>
    /// <param name="text">The text. See <see cref="Examples"/>.</param>
    /// <param name="now">The current time.</param>
    /// <param name="zone">The zone of dates and times that name none; null for UTC.</param>
    public static DateTimeOffset? Parse(string? text, DateTimeOffset now, TimeZoneInfo? zone = null)
    {
        text = text?.Trim();
        if (text is not { Length: > 0 and <= LengthMax }) return null;
        now = now.ToUniversalTime();
        if (text.Equals("now", StringComparison.OrdinalIgnoreCase)) return now;
        if (EpochForm.Match(text) is { Success: true } epoch) return OfEpoch(epoch);
        if (RelativeForm.Match(text) is { Success: true } relative && ParseDuration(relative.Groups["length"].Value) is { } length)
            return Add(Parse(relative.Groups["day"].Value, now, zone)!.Value, relative.Groups["sign"].Value == "-" ? -length : length);
        var ago = text.EndsWith(" ago", StringComparison.OrdinalIgnoreCase) ? text[..^4] : text.StartsWith('-') ? text[1..] : text;
        if (ParseDuration(ago) is { } age) return Add(now, -age);
        return AbsoluteForm.Match(text) is { Success: true } absolute ? OfAbsolute(absolute, now, zone) : null;
    }

    // Units are case-sensitive, because other tools use M for months.
    private static long? TicksOf(string unit) => unit switch
    {
        "ms" => TimeSpan.TicksPerMillisecond,
        "s" or "sec" or "second" or "seconds" => TimeSpan.TicksPerSecond,
        "m" or "min" or "minute" or "minutes" => TimeSpan.TicksPerMinute,
        "h" or "hour" or "hours" => TimeSpan.TicksPerHour,
        "d" or "day" or "days" => TimeSpan.TicksPerDay,
        "w" or "week" or "weeks" => 7 * TimeSpan.TicksPerDay,
        _ => null,
    };

    private static DateTimeOffset? Add(DateTimeOffset time, TimeSpan length) =>
        length < DateTimeOffset.UnixEpoch - time || length > DateTimeOffset.MaxValue - time ? null : time + length;

    /// <summary>The number of digits tells seconds from milliseconds, microseconds and nanoseconds.</summary>
    private static DateTimeOffset? OfEpoch(Match match)
    {
        var digits = match.Groups["whole"].Length;
        if (digits < EpochDigitsMin && !match.Groups["at"].Success) return null;
        var perSecond = digits switch { <= 10 => 1m, 13 => 1e3m, 16 => 1e6m, 19 => 1e9m, _ => 0 };
        if (perSecond == 0) return null;
        var seconds = decimal.Parse(match.ValueSpan.TrimStart('@'), CultureInfo.InvariantCulture) / perSecond;
        return DateTimeOffset.UnixEpoch.AddTicks((long)(seconds * TimeSpan.TicksPerSecond));
    }

    private static DateTimeOffset? OfAbsolute(Match match, DateTimeOffset now, TimeZoneInfo? zone)
    {
        int Number(string name) => match.Groups[name].Success ? int.Parse(match.Groups[name].ValueSpan, CultureInfo.InvariantCulture) : 0;

        var (day, hasTime) = (match.Groups["day"].Value.ToUpperInvariant(), match.Groups["hour"].Success);
        var offset = new TimeSpan(Number("hours"), Number("minutes"), 0) * (match.Groups["sign"].Value == "-" ? -1 : 1);
        if (!hasTime && (day.Length == 0 || match.Groups["sign"].Success)) return null;
        if (Number("hour") > 23 || Number("minute") > 59 || Number("second") > 59 || offset.Duration().TotalHours > 14) return null;
        if (zone is null || match.Groups["utc"].Success || match.Groups["sign"].Success) zone = TimeZoneInfo.Utc;
        var date = DateOnly.FromDateTime(now.UtcDateTime + offset + zone.GetUtcOffset(now)).AddDays(day == "YESTERDAY" ? -1 : 0);
        if (day is [>= '0' and <= '9', ..]
            && !DateOnly.TryParseExact(day.Replace('/', '-'), "yyyy-M-d", CultureInfo.InvariantCulture, DateTimeStyles.None, out date))
            return null;
        var fraction = long.Parse(match.Groups["fraction"].Value.PadRight(7, '0').AsSpan(0, 7), CultureInfo.InvariantCulture);
        var ticks = date.ToDateTime(new(Number("hour"), Number("minute"), Number("second"))).Ticks + fraction - offset.Ticks;
        if (day.Length == 0 && ToUtc(ticks, zone) > now) ticks -= TimeSpan.TicksPerDay; // A time of day is its latest occurrence.
        return ToUtc(ticks, zone);
    }

    /// <summary>Returns the first moment at which the clocks of a zone show a time; null if that is beyond the calendar.</summary>
    private static DateTimeOffset? ToUtc(long ticks, TimeZoneInfo zone)
    {
        if (ticks < 0 || ticks > DateTime.MaxValue.Ticks) return null;
        var local = new DateTime(ticks);
        ticks -= (zone.IsAmbiguousTime(local) ? zone.GetAmbiguousTimeOffsets(local).Max() : zone.GetUtcOffset(local)).Ticks;
        return ticks < 0 || ticks > DateTime.MaxValue.Ticks ? null : new(ticks, TimeSpan.Zero);
    }
}

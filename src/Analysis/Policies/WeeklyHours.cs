using System.Globalization;
using System.Numerics;
using System.Text.RegularExpressions;
using Massif.Configuration;

namespace Massif.Analysis.Policies;

/// <summary>Hours of the week. The offset is fixed, because the time zone databases of the cores can differ.</summary>
public sealed class WeeklyHours
{
    private const int Day = 24 * 60, Week = 7 * Day;
    private const string Clock = "(?:[01][0-9]|2[0-3]):[0-5][0-9]";

    private static readonly string[] Days = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];
    private static readonly Regex PeriodForm = new($@"^(?:([a-z]{{3}})(?:-([a-z]{{3}}))?(?: |\z))?(?:({Clock})-({Clock}|24:00))?\z");
    private static readonly Regex OffsetForm = new(@"^[+-](0[0-9]|1[0-4]):[0-5][0-9]\z");

    private readonly string _text;

    private WeeklyHours(IntervalSet minutes, string text) => (Minutes, _text) = (minutes, text);

    /// <summary>Gets the first and last minute of each period, counted from Monday 00:00 UTC.</summary>
    public IEnumerable<(int First, int Last)> Periods => Minutes.Intervals.Select(one => ((int)one.Start, (int)one.End - 1));

    /// <summary>Gets the minutes since Monday 00:00 UTC.</summary>
    internal IntervalSet Minutes { get; }

    /// <summary>Returns whether a time is within the hours.</summary>
    public bool Contains(DateTimeOffset time) => Contains(MinuteOf(time));

    /// <summary>Returns when the hours next start or end; null if they cover the whole week.</summary>
    public DateTimeOffset? NextChange(DateTimeOffset time)
    {
        var (now, isInside) = (MinuteOf(time), Contains(time));
        var wait = Minutes.Intervals.Select(one => (int)(isInside ? one.End : one.Start) % Week)
            .Where(bound => bound > 0 || Contains(0) != isInside)
            .Min(bound => (int?)((bound - now + Week) % Week));
        return wait is { } minutes ? time.AddTicks((minutes * TimeSpan.TicksPerMinute) - (time.UtcTicks % TimeSpan.TicksPerMinute)) : null;
    }

    /// <summary>Returns the hours as written, with the offset.</summary>
    public override string ToString() => _text;

    /// <summary>Reads the keys <c>hours</c> and <c>offset</c>.</summary>
    internal static WeeklyHours Read(YamlMap map)
    {
        var zone = map.Text("offset", null, OffsetForm, "an offset from UTC such as +01:00");
        var offset = zone.Length == 0 ? 0 : MinutesOf(zone.AsSpan(1)) * (zone[0] == '-' ? -1 : 1);
        var periods = map.Values<Period>("hours", ParsePeriod, "days, times or both, such as mon-fri 18:00-08:00", 1, 14);
        var intervals = new List<(BigInteger, BigInteger)>();
        foreach (var period in periods)
        {
            foreach (var day in Enumerable.Range(period.FirstDay, period.DayCount))
            {
                var start = ((day * Day) + period.Start - offset + Week) % Week;
                intervals.Add((start, Math.Min(Week, start + period.Length)));
                intervals.Add((0, start + period.Length - Week));
            }
        }

        return new(IntervalSet.Of(intervals), $"{string.Join(", ", periods.Select(period => period.Text))} (UTC{zone})");
    }

    /// <summary>Returns the first minute of a set as text.</summary>
    internal static string Describe(IntervalSet minutes)
    {
        var first = (int)minutes.Intervals.First().Start;
        return string.Create(CultureInfo.InvariantCulture, $"{Days[first / Day]} {first % Day / 60:00}:{first % 60:00} UTC");
    }

    private static Period? ParsePeriod(string text)
    {
        if (PeriodForm.Match(text) is not { Length: > 0, Groups: var parts }) return null;
        var first = parts[1].Success ? Array.IndexOf(Days, parts[1].Value) : 0;
        var last = parts[2].Success ? Array.IndexOf(Days, parts[2].Value) : parts[1].Success ? first : 6;
        var (start, end) = parts[3].Success ? (MinutesOf(parts[3].Value), MinutesOf(parts[4].Value)) : (0, Day);
        if (first < 0 || last < 0 || start == end) return null;
        return new(text, first, ((last - first + 7) % 7) + 1, start, end - start + (end < start ? Day : 0));
    }

    private static int MinutesOf(ReadOnlySpan<char> clock) =>
        (int.Parse(clock[..2], CultureInfo.InvariantCulture) * 60) + int.Parse(clock[3..], CultureInfo.InvariantCulture);

    private static int MinuteOf(DateTimeOffset time) => (int)(time.UtcTicks / TimeSpan.TicksPerMinute % Week); // Tick 0 is a Monday.

    private bool Contains(int minute) => Minutes.Intervals.Any(one => one.Start <= minute && minute < one.End);

    private readonly record struct Period(string Text, int FirstDay, int DayCount, int Start, int Length);
}

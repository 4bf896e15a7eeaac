using System.Globalization;
using Massif.RuleLanguages.Sigma.Model;

namespace Massif.RuleLanguages.Sigma.Writing;

/// <summary>Writes a part of a time as patterns for a text in the form of ISO 8601, such as <c>2026-12-01T10:00:00Z</c>.</summary>
internal static class TimePatterns
{
    private const int FirstYear = 2020, LastYear = 2049; // For weeks, whose days differ from year to year.

    /// <summary>Returns the patterns for minute, hour, day, week, month or year.</summary>
    public static IEnumerable<string> Of(string unit, int number)
    {
        var two = number.ToString("00", CultureInfo.InvariantCulture);
        return unit switch
        {
            "minute" when number is >= 0 and < 60 => [$"????-??-?????:{two}*"],
            "hour" when number is >= 0 and < 24 => [$"????-??-???{two}:*"],
            "day" when number is > 0 and <= 31 => [$"????-??-{two}*"],
            "week" when number is > 0 and <= 53 => DaysOf(number),
            "month" when number is > 0 and <= 12 => [$"????-{two}-*"],
            "year" when number is > 0 and < 10_000 => [$"{number.ToString("0000", CultureInfo.InvariantCulture)}-*"],
            _ => throw new SigmaException(string.Create(CultureInfo.InvariantCulture, $"invalid {unit}: {number}")),
        };
    }

    private static IEnumerable<string> DaysOf(int week) => Enumerable.Range(FirstYear, LastYear - FirstYear + 1)
        .Where(year => week <= ISOWeek.GetWeeksInYear(year))
        .SelectMany(year => Enumerable.Range(0, 7).Select(day => ISOWeek.ToDateTime(year, week, DayOfWeek.Monday).AddDays(day)))
        .Select(day => day.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture) + "*");
}

using System.Globalization;
using System.Text.RegularExpressions;

namespace Massif.Admin;

/// <summary>Parses the timestamps of event logs into nanoseconds since 1970 UTC.</summary>
/// <param name="zone">The zone of timestamps without an offset; null for UTC.</param>
/// <param name="format">A .NET format string; null to detect the format.</param>
internal sealed partial class ProcessLogTime(TimeZoneInfo? zone, string? format = null)
{
    private const DateTimeStyles Styles =
        DateTimeStyles.AdjustToUniversal | DateTimeStyles.AllowWhiteSpaces | DateTimeStyles.NoCurrentDateDefault;

    private static readonly CultureInfo Invariant = CultureInfo.InvariantCulture;

    /// <summary>Returns both readings of a date such as 01/02/2026. They are equal for other forms, and 0 if invalid.</summary>
    public (long DayFirst, long MonthFirst) Parse(string text)
    {
        text = ProcessFile.Normalize(text);
        if (format is not null) return Both(DateTime.TryParseExact(text, format, Invariant, Styles, out var exact) ? Of(exact) : 0);
        if (decimal.TryParse(text.Replace(',', '.'), NumberStyles.AllowDecimalPoint, Invariant, out var number)) return Both(Of(number));
        if (YearLast().Match(text) is not { Success: true } date) return Both(HasYear().IsMatch(text) ? Of(text) : 0);
        var dayFirst = Of(date.Result("$3/$1/$4 $5"));
        return (dayFirst, date.Groups[2].Value == "." ? dayFirst : Of(date.Result("$1/$3/$4 $5")));
    }

    private static (long, long) Both(long time) => (time, time);

    [GeneratedRegex(@"^([0-9]{1,2})([./-]) ?([0-9]{1,2})\2 ?([0-9]{4}|[0-9]{2})(?:$|[ ,:T]+)(.*)")]
    private static partial Regex YearLast();

    [GeneratedRegex("(19|20)[0-9]{2}|-[A-Za-z]{3}-[0-9]{2}")]
    private static partial Regex HasYear();

    private long Of(string text) =>
        DateTime.TryParse(text.Replace(" UTC", "Z", StringComparison.Ordinal), Invariant, Styles, out var time) ? Of(time) : 0;

    private long Of(decimal number) => number switch
    {
        > 25_569 and < 73_000 => Of(DateTime.FromOADate((double)number)), // Spreadsheets count days.
        > 1e8m and < 4e9m => (long)(number * 1e9m),
        > 3e11m and < 4e12m => (long)(number * 1e6m),
        _ => 0,
    };

    private long Of(DateTime time)
    {
        if (time.Year is < 1969 or > 2099) return 0;
        if (time.Kind == DateTimeKind.Unspecified && zone is not null) time -= zone.GetUtcOffset(time);
        return Math.Max(1, (time - DateTime.UnixEpoch).Ticks * TimeSpan.NanosecondsPerTick); // Generated logs often begin at the epoch.
    }
}

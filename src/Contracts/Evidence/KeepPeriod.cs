using System.Globalization;

namespace Massif.Contracts;

/// <summary>The retention period of a record, such as <c>7y</c> or <c>90d</c>. Years are calendar years.</summary>
public static class KeepPeriod
{
    /// <summary>The period of a request that names none.</summary>
    public const string Default = "7y";

    /// <summary>Describes the valid periods, for errors.</summary>
    public const string Syntax = "a number with the unit y, d, h or s, such as 7y or 90d, and at most 100 years";

    /// <summary>Returns whether a text is a period.</summary>
    public static bool IsValid(string period) => EndOf(period, DateTimeOffset.UnixEpoch) is not null;

    /// <summary>Returns the end of a period; null if the text is invalid.</summary>
    public static DateTimeOffset? EndOf(string period, DateTimeOffset start) =>
        period is [.. var digits, var unit] && int.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var count)
            ? (unit, count) switch
            {
                ('y', > 0 and <= 100) => start.AddYears(count),
                ('d', > 0 and <= 36_525) => start + TimeSpan.FromDays(count),
                ('h', > 0 and <= 36_525 * 24) => start + TimeSpan.FromHours(count),
                ('s', > 0) => start + TimeSpan.FromSeconds(count),
                _ => null,
            }
            : null;
}

using System.Globalization;
using System.Text.RegularExpressions;

namespace Massif.Mis.Edge.Collectors.S3;

/// <summary>Finds the day in a key: <c>2026/12/01/</c>, <c>year=2026/month=12/day=01/</c> or <c>2026-12-01</c>.</summary>
internal static partial class KeyDates
{
    /// <summary>Returns where a listing finds a day in the series to which a key belongs; null unless the key has an earlier day.</summary>
    /// <param name="key">The key. Its day is the last date of its folders, or else the first in its name.</param>
    /// <param name="day">The day to find.</param>
    /// <param name="prefixLength">How much of the key all listed keys share. A date there says nothing about their days.</param>
    public static string? SkipTo(string key, DateOnly day, int prefixLength = 0)
    {
        var dates = Date().Matches(key, Math.Min(prefixLength, key.Length));
        var date = dates.LastOrDefault(one => one.Index < key.LastIndexOf('/')) ?? dates.FirstOrDefault();
        if (date is null) return null;
        var format = date.Value[4] switch
        {
            '/' => "yyyy'/'MM'/'dd'/'",
            '-' => "yyyy-MM-dd",
            _ => "'year='yyyy'/month='MM'/day='dd'/'",
        };
        var culture = CultureInfo.InvariantCulture;
        var isEarlier = DateOnly.TryParseExact(date.Value, format, culture, DateTimeStyles.None, out var own) && own < day;
        return isEarlier ? After(key[..date.Index] + day.AddDays(-1).ToString(format, culture)) : null;
    }

    /// <summary>Returns a text that is listed after the keys with a prefix, if they continue with ASCII.</summary>
    public static string After(string prefix) => prefix + "~";

    [GeneratedRegex("(?<=^|[/=])(?:20[0-9]{2}(?:/[0-9]{2}/[0-9]{2}/|-[0-9]{2}-[0-9]{2})|year=20[0-9]{2}/month=[0-9]{2}/day=[0-9]{2}/)")]
    private static partial Regex Date();
}

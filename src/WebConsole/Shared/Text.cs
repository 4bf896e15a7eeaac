using System.Globalization;
using Massif.Events;

namespace Massif.WebConsole;

/// <summary>Texts as the console shows them. Times are UTC here; pages format them with <see cref="UserZone"/>.</summary>
internal static class Text
{
    /// <summary>Returns day and time.</summary>
    public static string DateClock(DateTimeOffset time) => time.UtcDateTime.ToString("yyyy-MM-dd HH:mm:ss", CultureInfo.InvariantCulture);

    /// <summary>Returns day and time with the zone, for a text that is the same for all browsers.</summary>
    public static string Utc(DateTimeOffset time) => $"{DateClock(time)} UTC";

    /// <summary>Reads a time in RFC 3339.</summary>
    public static bool TryTime(string? text, out DateTimeOffset time) => DateTimeOffset.TryParse(
        text, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal | DateTimeStyles.AdjustToUniversal, out time);

    /// <summary>Returns a time in nanoseconds since 1970 UTC.</summary>
    public static DateTimeOffset Time(long nanoseconds) => DateTimeOffset.UnixEpoch.AddTicks(nanoseconds / TimeSpan.NanosecondsPerTick);

    /// <summary>Returns a count with its thousands apart.</summary>
    public static string Count(long count) => count.ToString("N0", CultureInfo.InvariantCulture);

    /// <summary>Returns a count and the thing that is counted.</summary>
    public static string Count(long count, string one, string many) => $"{Count(count)} {(count == 1 ? one : many)}";

    /// <summary>Returns a value of a chart; a dash for a gap.</summary>
    public static string Number(double value) =>
        double.IsNaN(value) ? "–" : value.ToString(Math.Abs(value) is >= 1 and < 1e15 ? "#,0.##" : "G3", CultureInfo.InvariantCulture);

    /// <summary>Cuts a long text, and marks the cut.</summary>
    public static string Shorten(string text, int length) =>
        text.Length <= length ? text : $"{text[..(char.IsLowSurrogate(text[length]) ? length - 1 : length)]}…";

    /// <summary>Returns a rate: small ones with one digit behind the point.</summary>
    public static string Rate(double rate) => rate.ToString(rate is > 0 and < 10 ? "0.0" : "N0", CultureInfo.InvariantCulture);

    /// <summary>Returns bytes in the unit that fits.</summary>
    public static string Bytes(long bytes) => bytes switch
    {
        >= 1L << 30 => string.Create(CultureInfo.InvariantCulture, $"{bytes / (double)(1L << 30):0.0} GiB"),
        >= 1L << 20 => string.Create(CultureInfo.InvariantCulture, $"{bytes / (double)(1L << 20):0.0} MiB"),
        _ => string.Create(CultureInfo.InvariantCulture, $"{bytes / 1024.0:0.0} KiB"),
    };

    /// <summary>Returns how long ago something was.</summary>
    public static string Ago(DateTimeOffset time, DateTimeOffset now) => (now - time) switch
    {
        { TotalHours: < -1 } => "in the future",
        { TotalSeconds: < 60 } => "just now",
        { TotalMinutes: < 60 } age => string.Create(CultureInfo.InvariantCulture, $"{(int)age.TotalMinutes} min ago"),
        { TotalHours: < 48 } age => string.Create(CultureInfo.InvariantCulture, $"{(int)age.TotalHours} h ago"),
        var age => string.Create(CultureInfo.InvariantCulture, $"{(int)age.TotalDays} days ago"),
    };

    /// <summary>Returns a text of a source in which characters that could disguise it are visible.</summary>
    public static string Safe(string text) => EventText.Printable(text);

    /// <summary>Like <see cref="Safe"/>, but keeps line breaks.</summary>
    public static string SafeLines(string text) => string.Join('\n', text.Split('\n').Select(Safe));
}

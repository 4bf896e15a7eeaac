using System.Globalization;
using System.Text.RegularExpressions;
using Massif.Configuration;

namespace Massif.WebConsole;

/// <summary>The time zone in which one browser shows and reads times. URLs, exports and what browsers share stay in UTC.</summary>
internal sealed partial class UserZone
{
    /// <summary>The cookie in which Assets/console.js keeps the choice.</summary>
    public const string Cookie = "massif-zone";

    private const string BrowserPrefix = "browser:";

    private TimeZoneInfo? _zone;

    public string Name => _zone?.Id ?? "UTC";

    /// <summary>Gets whether the zone follows the browser's setting.</summary>
    public bool FollowsBrowser { get; private set; }

    /// <summary>Gets whether the chosen zone is missing from this machine's database, so that UTC applies.</summary>
    public bool IsUnknown { get; private set; }

    /// <summary>Applies the value of the cookie.</summary>
    public void Choose(string? choice)
    {
        FollowsBrowser = choice?.StartsWith(BrowserPrefix, StringComparison.Ordinal) == true;
        var name = FollowsBrowser ? choice![BrowserPrefix.Length..] : choice ?? "UTC";
        _zone = Find(name);
        IsUnknown = name != "UTC" && _zone is null;
    }

    /// <summary>Gets the zone; null for UTC.</summary>
    public TimeZoneInfo? Info => _zone;

    public string Clock(DateTimeOffset time) => Format(time, "HH:mm:ss");

    public string Date(DateTimeOffset time) => Format(time, "yyyy-MM-dd");

    public string DateClock(DateTimeOffset time) => Format(time, "yyyy-MM-dd HH:mm:ss");

    /// <summary>Returns a time of an event, to the millisecond; the text itself if it is no time.</summary>
    public string EventTime(string rfc3339) =>
        Text.TryTime(rfc3339, out var time) ? Format(time, "yyyy-MM-dd HH:mm:ss.fff") : Text.Safe(rfc3339);

    /// <summary>Returns the heading of a column of times.</summary>
    public string Heading(string title) => $"{title} ({Name})";

    /// <summary>Parses a time of a URL, which is in UTC unless it ends with a zone, as in <c>today@Europe/Berlin</c>.</summary>
    public static DateTimeOffset? ParseUrl(string? text, DateTimeOffset now) =>
        text?.Split('@') is [[_, ..] time, var name] && Find(name) is { } zone
            ? UserTime.Parse(time, now, zone)
            : UserTime.Parse(text, now);

    /// <summary>Returns a typed time as a URL must have it to mean the same in every zone. Today and yesterday stay relative.</summary>
    public string? ToUrl(string? typed, DateTimeOffset now)
    {
        if (_zone is null || typed is null || !CalendarTime().IsMatch(typed) || ZoneSuffix().IsMatch(typed)) return typed;
        return UserTime.Parse(typed, now, _zone) is not { } time ? typed
            : char.IsLetter(typed[0]) && !typed.Contains(':', StringComparison.Ordinal) ? $"{typed}@{Name}"
            : time.UtcDateTime.ToString("yyyy-MM-ddTHH:mm:ss.FFFFFFFZ", CultureInfo.InvariantCulture);
    }

    /// <summary>Returns a time of a URL as the user would type it. In the hour that occurs twice, it includes the offset.</summary>
    public string FromUrl(string text, DateTimeOffset now)
    {
        if (text.Split('@') is [var day, var name] && name == Name) return day;
        var isForeign = _zone is null ? text.EndsWith('Z') || text.Contains('@', StringComparison.Ordinal) : CalendarTime().IsMatch(text);
        return isForeign && ParseUrl(text, now) is { } time
            ? Format(time, $"yyyy-MM-dd HH:mm:ss.FFFFFFF{(_zone?.IsAmbiguousTime(time) == true ? " zzz" : "")}")
            : text;
    }

    private static TimeZoneInfo? Find(string name) =>
        !ZoneName().IsMatch(name) ? null
        : TimeZoneInfo.TryFindSystemTimeZoneById(name, out var zone) ? zone
        : CurrentNameOf(name) is { } current ? Find(current)
        : null;

    // Chromium reports these former names, which newer distributions ship only in a separate package.
    private static string? CurrentNameOf(string name) => name switch
    {
        "Asia/Calcutta" => "Asia/Kolkata",
        "Asia/Katmandu" => "Asia/Kathmandu",
        "Asia/Rangoon" => "Asia/Yangon",
        "Asia/Saigon" => "Asia/Ho_Chi_Minh",
        "Europe/Kiev" => "Europe/Kyiv",
        "America/Buenos_Aires" => "America/Argentina/Buenos_Aires",
        "America/Indianapolis" => "America/Indiana/Indianapolis",
        _ => null,
    };

    private string Format(DateTimeOffset time, string format) =>
        TimeZoneInfo.ConvertTime(time, _zone ?? TimeZoneInfo.Utc).ToString(format, CultureInfo.InvariantCulture);

    [GeneratedRegex(@"\A[A-Za-z]{1,20}(/[A-Za-z0-9_+-]{1,30}){1,2}\z")]
    private static partial Regex ZoneName();

    [GeneratedRegex("(?i)today|yesterday|:|[0-9]{4}[-/]")]
    private static partial Regex CalendarTime();

    [GeneratedRegex("(?i)Z|UTC|GMT|:.*[+-]")]
    private static partial Regex ZoneSuffix();
}

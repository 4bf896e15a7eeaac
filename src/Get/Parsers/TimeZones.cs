using System.Buffers;
using System.Globalization;
using System.Security;

namespace Massif.Get.Parsers;

/// <summary>Finds time zones by the names that users write.</summary>
public static class TimeZones
{
    /// <summary>The accepted names, for error messages.</summary>
    public const string Allowed = "an IANA name such as Europe/Berlin, UTC, or an offset from -14:00 to +14:00";

    private const int NameLengthMax = 64;

    private static readonly SearchValues<char> NameCharacters =
        SearchValues.Create("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789/_+-");

    /// <summary>Gets <see cref="Allowed"/>, with a hint if this machine has no time zone database.</summary>
    public static string AllowedHere => Find("Europe/Berlin") is null ? $"{Allowed}; names require the package tzdata" : Allowed;

    /// <summary>Returns a zone whose <see cref="TimeZoneInfo.Id"/> finds it again; null if there is none with this name.</summary>
    /// <remarks>Abbreviations such as CET are rejected, because it is unclear whether they include daylight saving time.</remarks>
    public static TimeZoneInfo? Find(string name)
    {
        if (name is "UTC" or "utc" or "GMT" or "Z") return TimeZoneInfo.Utc;
        if (OffsetOf(name) is { } minutes) return TimeZoneInfo.CreateCustomTimeZone(name, TimeSpan.FromMinutes(minutes), name, name);
        if (name.Length > NameLengthMax || name.IndexOf('/', StringComparison.Ordinal) <= 0) return null;
        try
        {
            return name.AsSpan().ContainsAnyExcept(NameCharacters) ? null : TimeZoneInfo.FindSystemTimeZoneById(name);
        }
        catch (Exception missing) when (missing is TimeZoneNotFoundException or InvalidTimeZoneException or SecurityException)
        {
            return null;
        }
    }

    /// <summary>Parses <c>+HH:MM</c> or <c>-HH:MM</c> as minutes east of UTC; null if the text has another form.</summary>
    public static int? OffsetOf(string text) =>
        text is ['+' or '-', _, _, ':', _, _]
        && TimeSpan.TryParseExact(text.AsSpan(1), @"hh\:mm", CultureInfo.InvariantCulture, out var offset) && offset.TotalHours <= 14
            ? (int)offset.TotalMinutes * (text[0] == '-' ? -1 : 1)
            : null;
}

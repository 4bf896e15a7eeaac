using System.Globalization;
using System.Text.RegularExpressions;
using Massif.Configuration;
using Massif.Get.Parsers;

namespace Massif.Mis.Edge.Inputs;

/// <summary>Which clock determines the time of an event.</summary>
public enum InputMode : byte
{
    /// <summary>The trusted clock of the edge. A live source cannot choose the time of its events.</summary>
    Live,

    /// <summary>The time in the line. The event is flagged as replayed.</summary>
    Replay,
}

/// <summary>How the host processes the messages of one input.</summary>
public sealed partial record MessageOptions
{
    /// <summary>Largest allowed limit for one message, in bytes. A longer message would fill a batch.</summary>
    public const int BytesLimitMax = 128 * 1024;

    private const int YearMin = 1970; // As for years in lines.
    private const int YearMax = 2199;

    /// <summary>Gets which clock determines the time.</summary>
    public InputMode Mode { get; init; }

    /// <summary>Gets the largest message in bytes; longer messages are cut and flagged. Default 64 KiB.</summary>
    public int BytesMax { get; init; } = 64 * 1024;

    /// <summary>Gets the offset from UTC in minutes for times in lines that have no time zone.</summary>
    public int DefaultTimezoneMinutes { get; init; }

    /// <summary>Gets the year of the first line of each connection or file, if it has none; null if the edge assumes it.</summary>
    public int? Year { get; init; }

    /// <summary>Reads the optional keys <c>mode</c>, <c>max_message_bytes</c> and <c>default_timezone</c>.</summary>
    public static MessageOptions Read(YamlMap map)
    {
        ArgumentNullException.ThrowIfNull(map);
        return new()
        {
            Mode = map.Enum<InputMode>("mode", InputMode.Live),
            BytesMax = (int)map.Integer("max_message_bytes", 480, BytesLimitMax, 64 * 1024), // The minimum is that of RFC 5424 section 6.1.
            DefaultTimezoneMinutes =
                map.Value("default_timezone", Timezone, "+HH:MM or -HH:MM, -14:00 to +14:00", required: false) ?? 0,
        };
    }

    /// <summary>Returns these settings with the optional key <c>year</c>, for inputs that know where a log begins.</summary>
    internal MessageOptions WithYear(YamlMap map)
    {
        var year = (int)map.Integer("year", YearMin, YearMax, 0);
        if (year == 0) return this;
        if (Mode != InputMode.Replay) map.Error("year", "has no effect without mode: replay");
        return this with { Year = year };
    }

    /// <summary>Returns the years of a log that begins now; null without <see cref="Year"/>.</summary>
    internal LogYears? NewYears() => Year is { } year ? new(year, DefaultTimezoneMinutes) : null;

    private static int? Timezone(string text)
    {
        var match = TimezoneForm().Match(text);
        if (!match.Success) return null;
        var hours = int.Parse(match.Groups[2].ValueSpan, CultureInfo.InvariantCulture);
        var minutes = (hours * 60) + int.Parse(match.Groups[3].ValueSpan, CultureInfo.InvariantCulture);
        return minutes > 14 * 60 ? null : match.Groups[1].Value == "-" ? -minutes : minutes;
    }

    [GeneratedRegex(@"^([+-])([01][0-9]):([0-5][0-9])\z")]
    private static partial Regex TimezoneForm();
}

using Massif.Configuration;
using Massif.Events;
using Massif.Get.Parsers;
using Massif.Mis.Edge.Processing.LogFiles;

namespace Massif.Mis.Edge.Settings;

/// <summary>The kind of lines that an input reads.</summary>
public enum InputMode : byte
{
    /// <summary>The lines of running sources, however late they are.</summary>
    Live,

    /// <summary>An administrator's import of old logs. The events are flagged as replayed, and their times are never corrected.</summary>
    Replay,
}

/// <summary>How the host processes the messages of one input.</summary>
public sealed record MessageOptions
{
    /// <summary>Largest allowed limit for one message, in bytes.</summary>
    public const int BytesLimitMax = MessageLimit.MaxBytes;

    private const int SenderZonesMax = 1000;
    private const int YearMin = 1970; // As for years in lines.
    private const int YearMax = 2199;

    /// <summary>Gets the kind of lines.</summary>
    public InputMode Mode { get; init; }

    /// <summary>Gets the largest message in bytes; longer messages are cut and flagged. Default 64 KiB.</summary>
    public int BytesMax { get; init; } = 64 * 1024;

    /// <summary>Gets the offset from UTC in minutes for times in lines that have no time zone.</summary>
    public int DefaultTimezoneMinutes { get; init; }

    /// <summary>Gets the named zone and the zones of senders, which replace that offset; null if there are none.</summary>
    public LogZones? Zones { get; init; }

    /// <summary>Gets whether no setting names the input's zone, so that it is that of this machine.</summary>
    public bool IsZoneAssumed { get; init; }

    /// <summary>Gets the year of the first line of each connection or file, if it has none; null if the edge assumes it.</summary>
    public int? Year { get; init; }

    /// <summary>Gets the fields that senders may not set.</summary>
    public ForbiddenFields Forbidden { get; init; }

    /// <summary>Reads the optional keys that all inputs have.</summary>
    /// <param name="map">The entry of the input.</param>
    /// <param name="usual">The zone of its lines unless a key names one; null for that of this machine.</param>
    public static MessageOptions Read(YamlMap map, TimeZoneInfo? usual = null)
    {
        var set = map.Value("default_timezone", TimeZones.Find, TimeZones.AllowedHere, required: false) ?? usual;
        var zone = set ?? TimeZoneInfo.Local;
        var isFixed = set is null ? zone.GetAdjustmentRules() is [] : zone == TimeZoneInfo.Utc || TimeZones.OffsetOf(zone.Id) is not null;
        var named = isFixed ? null : zone;
        var senders = map.Map("timezones", required: false) is { } entries ? ReadSenderZones(entries) : [];
        return new()
        {
            Mode = map.Enum<InputMode>("mode", InputMode.Live),
            BytesMax = (int)map.Integer("max_message_bytes", 480, BytesLimitMax, 64 * 1024), // The minimum is that of RFC 5424 section 6.1.
            DefaultTimezoneMinutes = (int)zone.BaseUtcOffset.TotalMinutes,
            Zones = named is null && senders.Count == 0 ? null : new(named, senders),
            IsZoneAssumed = set is null,
            Forbidden = ReadForbidden(map),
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

    private static ForbiddenFields ReadForbidden(YamlMap map)
    {
        var (all, names) = (default(ForbiddenFields), ForbiddenFields.Possible.Select(FieldNames.NameOf).ToList());
        foreach (var item in map.List("forbidden_fields", 0, names.Count))
        {
            var name = (item as YamlScalar)?.Text ?? "";
            if (FieldNames.TryParse(name, out var field) && ForbiddenFields.Possible.Contains(field))
                all = all.With(ForbiddenFields.Parse(name));
            else if (!FieldNames.TryParse(name, out _) && Spelling.Closest(name, names) is { } meant)
                map.Error(item, $"is not a field; did you mean '{meant}'?");
            else
                map.Error(item, "is not a field that can be forbidden", string.Join(", ", names));
        }

        return all;
    }

    private static List<SenderZone> ReadSenderZones(YamlMap entries)
    {
        var zones = new List<SenderZone>();
        if (entries.Entries.Count > SenderZonesMax) entries.Error(entries, "has too many entries", $"at most {SenderZonesMax}");
        foreach (var sender in entries.Entries.Keys)
        {
            if (entries.Value(sender, TimeZones.Find, TimeZones.AllowedHere) is not { } zone) continue;
            if (SenderZone.Of(sender, zone) is { } one) zones.Add(one);
            else entries.Error(sender, "is not a sender", "an address, a network such as 10.0.0.0/8, a host name, or *.example.com");
        }

        return zones;
    }
}

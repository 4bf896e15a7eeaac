using Massif.Cep;
using Massif.Configuration;
using Massif.Query;

namespace Massif.RuleFiles;

/// <summary>Reads the keys of a rule that runs a search periodically.</summary>
internal static class ScheduleReader
{
    private static readonly string[] ScheduleKeys = ["every", "over", "into"];

    private static readonly string[] EventKeys =
    [
        "where", "threshold", "window_seconds", "distinct", "sum", "average", "percentile", "percentile_of", "first_seen", "learn_seconds",
        "sequence", "all_of", "unless", "alarms_of", "process",
    ];

    /// <summary>Returns the schedule; null if the rule has none. Earlier dialects do not know its keys.</summary>
    public static RuleSchedule? Read(YamlMap map, Dialect dialect)
    {
        if (dialect < Dialect.Decoded) return null;
        var search = map.Text("search", "");
        if (!map.Has("search"))
        {
            foreach (var key in ScheduleKeys) map.Refuse(key, "requires 'search'");
            return null;
        }

        foreach (var key in EventKeys.Where(map.Has)) map.Error(key, "cannot be combined with 'search'; use its filter and stages");
        return new(
            search.Trim(),
            ReadSeconds(map, "every", RuleSchedule.MinEverySeconds, RuleSchedule.MaxEverySeconds),
            ReadSeconds(map, "over", 1, RuleSchedule.MaxOverSeconds),
            map.Text("into", "") is { Length: > 0 } table ? table : null);
    }

    /// <summary>Returns the keys of a schedule with their values as text, which are empty without one.</summary>
    public static IEnumerable<(string Name, string Value)> Properties(RuleSchedule? schedule) =>
    [
        ("search", schedule?.Search ?? ""),
        ("every", schedule is null ? "" : YamlMap.DurationText(TimeSpan.FromSeconds(schedule.EverySeconds))),
        ("over", schedule is null ? "" : YamlMap.DurationText(TimeSpan.FromSeconds(schedule.OverSeconds))),
        ("into", schedule?.Into ?? ""),
    ];

    private static int ReadSeconds(YamlMap map, string key, int min, int max)
    {
        var duration = map.Duration(key, TimeSpan.FromSeconds(min), TimeSpan.FromSeconds(max));
        if (duration.Milliseconds != 0) map.Error(key, "must be a whole number of seconds");
        return (int)(duration.Ticks / TimeSpan.TicksPerSecond);
    }
}

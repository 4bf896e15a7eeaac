using System.Text.Json.Serialization;

namespace Massif.Contracts;

/// <summary>The route of the scheduled searches.</summary>
public static class ScheduleApi
{
    /// <summary>Gets <c>GET /v1/schedules</c>.</summary>
    public static ApiEndpoint<Empty, SchedulesResponse> List { get; } =
        new("listSchedules", "/v1/schedules", "List the scheduled rules with their last runs")
        {
            Description = "There are none below feature level 4.",
            VersionOf = response => response.Version,
            Tenancy = Tenancy.PerTenant,
        };
}

/// <summary>The scheduled rules.</summary>
/// <param name="Version">The number of changes so far.</param>
/// <param name="Rules">The rules, in the order of the rule set.</param>
public sealed record SchedulesResponse(long Version, IReadOnlyList<ScheduleStatus> Rules);

/// <summary>The runs of a scheduled rule.</summary>
/// <param name="Rule">Its ID.</param>
/// <param name="EverySeconds">Its period.</param>
/// <param name="OverSeconds">How far each run looks back.</param>
/// <param name="Next">When the next run is due.</param>
/// <param name="Into">The table that it fills. Absent if it raises alarms.</param>
/// <param name="RunningSince">The time of the run that is under way. Absent if none is.</param>
/// <param name="Last">The last run that has ended. Absent before the first.</param>
public sealed record ScheduleStatus(
    string Rule, int EverySeconds, int OverSeconds, DateTimeOffset Next, string? Into = null, DateTimeOffset? RunningSince = null,
    ScheduleRun? Last = null);

/// <summary>A run that has ended.</summary>
/// <param name="Time">Its agreed time.</param>
/// <param name="Outcome">How it ended.</param>
/// <param name="Rows">The number of keys, or of rows in the table.</param>
/// <param name="Alarms">The number of alarms that it raised or revised, including those that an exception suppressed.</param>
/// <param name="SkippedRows">The number of rows that lacked a column of the key.</param>
/// <param name="Reason">Why it failed or was skipped, or why its alarms list no events. Otherwise absent.</param>
public sealed record ScheduleRun(
    DateTimeOffset Time, RunOutcome Outcome, int Rows = 0, int Alarms = 0, long SkippedRows = 0, string? Reason = null)
{
    /// <summary>Returns the result in words, such as <c>3 rows, 1 alarm raised or revised</c>.</summary>
    public string Describe()
    {
        if (Outcome != RunOutcome.Confirmed) return $"{(Outcome == RunOutcome.Failed ? "failed" : "skipped")}: {Reason}";
        var text = Counted(Rows, "row");
        if (Alarms > 0) text += $", {Counted(Alarms, "alarm")} raised or revised";
        if (SkippedRows > 0) text += $", {Counted(SkippedRows, "row")} without the key skipped";
        return Reason is null ? text : $"{text}; {Reason}";
    }

    private static string Counted(long count, string noun) => FormattableString.Invariant($"{count:N0} {noun}{(count == 1 ? "" : "s")}");
}

/// <summary>How a run has ended.</summary>
public enum RunOutcome
{
    /// <summary>f + 1 cores have posted the same rows.</summary>
    [JsonStringEnumMemberName("confirmed")]
    Confirmed,

    /// <summary>It has no result, and has raised <c>massif-search-failed</c>.</summary>
    [JsonStringEnumMemberName("failed")]
    Failed,

    /// <summary>The rule is disabled, or waits for a table.</summary>
    [JsonStringEnumMemberName("skipped")]
    Skipped,
}

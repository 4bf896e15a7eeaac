using System.Collections.Immutable;
using Massif.Cep;
using Massif.Cep.Schedules;
using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Detection;
using Massif.Replicated.Tables;
using Massif.Telemetry;
using static System.FormattableString;

namespace Massif.Replicated.Schedules;

/// <summary>Ends runs: raises the alarms of their rows, fills their tables, or raises the alarm for a failure.</summary>
internal sealed class RunEffects(
    DomainDescription domain, Correlation correlation, AgreedTables tables, Func<RuleDefinition, bool> actsWithoutApproval,
    Counters counters)
{
    private const long Second = 1_000_000_000, Day = 86_400 * Second;

    // Failures with one cause share an alarm, also if some runs between them succeed.
    private const long MinQuietTime = 4 * 3_600 * Second;

    // Enough for the shortest period to outlast the longest search. A limit, because a range can become too long to search in time.
    private const int MaxMissedRuns = 64;

    private readonly ImmutableArray<string> _channels = [.. domain.Channels.Select(channel => channel.Name)];
    private readonly Counters.Counter _confirmed = counters.Of("massif_scheduled_runs_total{outcome=\"confirmed\"}");
    private readonly Counters.Counter _failed = counters.Of("massif_scheduled_runs_total{outcome=\"failed\"}");
    private readonly Counters.Counter _tooLate = counters.Of("massif_rule_events_too_late_total");

    /// <summary>Ends the open run of a rule with the result that f + 1 cores have posted.</summary>
    public RuleRuns Confirm(RuleRuns rule, ScheduledSearch search, byte[] bytes, long now)
    {
        var result = Read(bytes, search);
        if (result.Failure is { } failure) return Fail(rule, search, failure, result.Detail, now);
        var time = rule.Open!.Time;
        if (result.Table is { } table && tables.Fill(table, rule.Id, RunSources.TimeOf(now)) is { } error)
            return Fail(rule, search, SearchFailure.InvalidTable, error, now);

        var alarms = ScheduledAlarms.Read(rule.Alarms);
        var raised = alarms.Take(search, result, time, _channels, isByArrival: !domain.Has(Feature.EventTimes));
        // A row without events may come from old logs, so it must not cause a block through a rule that counts it.
        var countsUntraced = raised.Any(one => one.Alarm.Events.IsEmpty) && !LeadsToBlocks(rule.Id);
        foreach (var one in raised) correlation.OnScheduledAlarm(one, isCounted: countsUntraced || !one.Alarm.Events.IsEmpty);
        _confirmed.Add();
        _tooLate.Add(result.TooLate);
        if (result.KeysLeftOut > 0) rule = Report(rule, search, SearchFailure.TooManyRows, now);
        var remark = result.KeysLeftOut > 0
            ? Invariant($"keys beyond the first {result.Count - result.KeysLeftOut} raised no alarms: {result.KeysLeftOut}")
            : result.IsUntraced ? "its alarms list no events, because tracing them exceeded the memory limit"
            : result.Unsearched > 0 ? Invariant($"periods or rows of late events were left out at a limit: {result.Unsearched}")
            : result.TooLate > 0 ? Invariant($"events that were more than a day late were left out: {result.TooLate}")
            : null;
        var run = new ScheduleRun(RunSources.TimeOf(time), RunOutcome.Confirmed, result.Count, raised.Count, result.Skipped, remark);
        return End(rule, run) with { Alarms = alarms.ToBytes() };
    }

    /// <summary>Ends the open run of a rule without a result, or records that one cannot begin.</summary>
    public RuleRuns Fail(RuleRuns rule, ScheduledSearch search, SearchFailure cause, string detail, long now)
    {
        rule = Report(rule, search, cause, now);
        _failed.Add();
        var run = new ScheduleRun(RunSources.TimeOf(rule.Open?.Time ?? now), RunOutcome.Failed, Reason: $"{cause.Describe()} ({detail})");
        if (rule.Open is null) return rule with { Last = run };
        // Any other cause can lie in the range itself, which would then only grow.
        var keepsRange = cause is SearchFailure.Unconfirmed or SearchFailure.Busy or SearchFailure.OtherVersions
            || (cause == SearchFailure.Timeout && domain.Has(Feature.EventTimes)); // The next runs search fewer late periods.
        return keepsRange && rule.MissedRuns < MaxMissedRuns
            ? End(rule, run) with { Cursor = rule.Cursor, MissedRuns = rule.MissedRuns + 1 }
            : End(rule, run);
    }

    private static RuleRuns End(RuleRuns rule, ScheduleRun run) =>
        rule with { Cursor = rule.Open!.End, Open = null, Last = run, Retries = 0, MissedRuns = 0 };

    /// <summary>Raises or revises the alarm for the runs that lack some or all of their result.</summary>
    private RuleRuns Report(RuleRuns rule, ScheduledSearch search, SearchFailure cause, long now)
    {
        var quietTime = Math.Max(MinQuietTime, 2 * search.Schedule.EverySeconds * Second);
        var failures = rule.Failures is { } earlier && earlier.Cause == cause && now - earlier.Last <= quietTime
            ? earlier with { Last = now, Count = earlier.Count + 1 }
            : new FailedRuns(cause, First: now, Last: now, Count: 1, Revision: 0, Revised: now);
        // Each revision is in the ledger, so a rule that always fails must not add one for each run.
        if (long.IsPow2(failures.Count) || now - failures.Revised >= Day)
        {
            failures = failures with { Revision = failures.Revision + 1, Revised = now };
            correlation.OnAlarm(SearchFailures.AlarmFor(rule.Id, failures, closes: now + quietTime));
        }

        return rule with { Failures = failures };
    }

    private bool LeadsToBlocks(string id) => correlation.Rules.WithSources(actsWithoutApproval).Any(rule => rule.Id == id);

    private static ScheduledResult Read(byte[] bytes, ScheduledSearch search)
    {
        try
        {
            return ScheduledResult.Read(bytes, search.Definition);
        }
        catch (FormatException)
        {
            return ScheduledResult.Failed(SearchFailure.Unconfirmed, "the result cannot be read"); // More than f cores are faulty.
        }
    }
}

using Massif.Cep;
using Massif.Events;
using Massif.Query;

namespace Massif.Admin;

/// <summary>An alarm that a rule would have made.</summary>
/// <param name="Rule">The rule.</param>
/// <param name="Key">On whom.</param>
/// <param name="First">Time of its first event, nanoseconds since 1970 UTC.</param>
/// <param name="Last">Time of its last event.</param>
/// <param name="Count">What the rule measured.</param>
/// <param name="Closes">When it closes if nothing more comes.</param>
internal sealed record PastAlarm(
    RuleDefinition Rule, IReadOnlyList<AlarmKeyField> Key, long First, long Last, long Count, long Closes)
{
    /// <summary>Gets the values of the key in one text.</summary>
    public string Who => string.Join(' ', Key.Select(part => part.Value));

    /// <summary>Gets the finding of a process.</summary>
    public ProcessFinding? Process { get; init; }

    /// <summary>Gets the value of <see cref="Last"/> when the alarm was raised.</summary>
    public long Raised { get; init; }

    /// <summary>Returns the record of a revision, given that of the previous one.</summary>
    public static PastAlarm Of(RuleDefinition rule, Alarm alarm, PastAlarm? previous) =>
        new(rule, alarm.Key, alarm.First, alarm.Last, alarm.Count, alarm.Closes)
        {
            Process = alarm.Process,
            Raised = previous?.Raised ?? alarm.Last,
        };

    /// <summary>Returns whether the attack may still go on.</summary>
    /// <param name="end">The time of the last event, nanoseconds since 1970 UTC.</param>
    public bool IsOpen(long end) => Closes >= end && Process is null or { IsWithdrawn: false, CameTrue: false };
}

/// <summary>What rules would have made of events.</summary>
/// <param name="Alarms">The alarms, in the order in which they were raised.</param>
/// <param name="Events">How many events there are.</param>
/// <param name="Start">The earliest time of an event, nanoseconds since 1970 UTC; 0 if there is none.</param>
/// <param name="End">The latest time of an event.</param>
internal sealed record BacktestResult(IReadOnlyList<PastAlarm> Alarms, long Events, long Start, long End)
{
    /// <summary>Gets how many lines have no time.</summary>
    public long Timeless { get; init; }

    /// <summary>Gets whether only events that match the rule were asked for, and there are others.</summary>
    public bool LeavesOutOthers { get; init; }

    /// <inheritdoc cref="RuleRun.MissingKeys"/>
    public IReadOnlyList<long> MissingKeys { get; init; } = [];

    /// <inheritdoc cref="RuleRun.Undecided"/>
    public IReadOnlyList<long> Undecided { get; init; } = [];

    /// <inheritdoc cref="RuleRun.UnusableValues"/>
    public IReadOnlyList<long> UnusableValues { get; init; } = [];

    /// <inheritdoc cref="RuleRun.HasEvicted"/>
    public bool HasEvicted { get; init; }

    /// <summary>Gets whether a file was damaged, or too few cores returned some of the stored events.</summary>
    public bool IsIncomplete { get; init; }

    /// <summary>Gets whether the run stopped at its limit of events or alarms.</summary>
    public bool IsTruncated { get; init; }

    /// <inheritdoc cref="RuleRun.Processes"/>
    public IReadOnlyList<ProcessStatistics> Processes { get; init; } = [];

    /// <summary>Gets warnings about the input.</summary>
    public IReadOnlyList<string> Notes { get; init; } = [];

    /// <inheritdoc cref="ScheduleReplay.Notes"/>
    public IReadOnlyList<string> ScheduleNotes { get; init; } = [];

    /// <summary>Returns why the rules that were run may have missed alarms.</summary>
    public IEnumerable<string> Warnings(RuleSet rules)
    {
        foreach (var note in Notes.Concat(ScheduleNotes)) yield return note;
        var fired = Alarms.Select(alarm => alarm.Rule.Id).ToHashSet(StringComparer.Ordinal);
        foreach (var (rule, skipped) in rules.Rules.Select(rule => rule.Definition).Zip(MissingKeys))
        {
            // Broad rules skip some events by design. In a whole rule set, only a rule without alarms deserves attention.
            if (skipped == 0 || (rules.Rules.Length > 1 && fired.Contains(rule.Id))) continue;
            var fields = rule.Key.Concat(rule.Steps.SelectMany(step => step.Key)).Where(name => !name.EndsWith('?')).Distinct();
            var events = FormattableString.Invariant($"{skipped:N0} matching event{(skipped == 1 ? "" : "s")}");
            yield return $"{rule.Id} skipped {events} with a missing key field ({string.Join(", ", fields)}).";
        }

        foreach (var (rule, count) in rules.Rules.Select(rule => rule.Definition).Zip(UnusableValues).Where(one => one.Second > 0))
        {
            var values = FormattableString.Invariant($"{count:N0} value{(count == 1 ? "" : "s")}");
            yield return $"{rule.Id} could not use {values} of {rule.Sum}{rule.Average}{rule.Percentile}: text is skipped, " +
                "and a number beyond 2^48 or -2^48 counts as that limit.";
        }

        foreach (var (rule, count) in rules.Rules.Select(rule => rule.Definition).Zip(Undecided).Where(one => one.Second > 0))
        {
            var events = FormattableString.Invariant($"{count:N0} event{(count == 1 ? "" : "s")}");
            yield return $"{rule.Id} was too costly for {events}, for which the cores would raise {BuiltInRule.RuleCost.Id}.";
        }

        if (HasEvicted) yield return "the rules reached their memory limit and evicted keys, so alarms may be missing.";
    }
}

/// <summary>Runs rules over earlier events and notes the alarms.</summary>
internal sealed class Backtest
{
    private const int EventsPerReport = 20_000;

    private readonly OrderedDictionary<AlarmId, PastAlarm> _alarms = []; // In their latest revision.
    private readonly RuleRun _run;
    private long _events, _start = long.MaxValue;

    /// <summary>Makes one without events.</summary>
    /// <param name="rules">The rules.</param>
    /// <param name="probes">Whether the probes see the events first.</param>
    public Backtest(RuleSet rules, bool probes)
    {
        var definitions = rules.Rules.ToDictionary(rule => rule.Definition.Id, rule => rule.Definition, StringComparer.Ordinal);
        _run = new(rules, Note, probes);

        void Note(Alarm alarm)
        {
            if (alarm.Timing.IsWithdrawn) _alarms.Remove(alarm.Id);
            else _alarms[alarm.Id] = PastAlarm.Of(definitions[alarm.RuleId], alarm, _alarms.GetValueOrDefault(alarm.Id));
        }
    }

    /// <inheritdoc cref="ScheduleReplay.IsExact"/>
    public bool HasExactStages { get => _run.Schedules.IsExact; init => _run.Schedules.IsExact = value; }

    /// <summary>Gets how many events it took.</summary>
    public long Events => _events;

    /// <summary>Gets how many alarms there are until now.</summary>
    public int Alarms => _alarms.Count;

    /// <summary>Takes the next event.</summary>
    public void Take(EventDraft draft, string edge = "edge")
    {
        draft.TimeObserved = TimeOf(draft);
        _start = Math.Min(_start, draft.TimeObserved);
        _events++;
        _run.Edge = edge;
        _run.Take(draft);
    }

    /// <inheritdoc cref="RuleRun.Advance"/>
    public void Advance(long time) => _run.Advance(time);

    /// <summary>Ends it.</summary>
    public BacktestResult End()
    {
        if (_events > 0) _run.RunSchedules();
        _run.End();
        return new([.. _alarms.Values], _events, _events == 0 ? 0 : _start, _run.Now)
        {
            MissingKeys = _run.MissingKeys,
            UnusableValues = _run.UnusableValues,
            Undecided = _run.Undecided,
            HasEvicted = _run.HasEvicted,
            Processes = _run.Processes,
            ScheduleNotes = [.. _run.Schedules.Notes],
        };
    }

    /// <summary>Runs rules over files.</summary>
    /// <param name="files">The logs. They are read together, in the order of the times in them.</param>
    /// <param name="rules">The rules.</param>
    /// <param name="parsers">The parsers.</param>
    /// <param name="options">What is known about all of the logs.</param>
    /// <param name="progress">Is told now and then how much was read, from 0 to 1 if that is known, and the events and alarms.</param>
    /// <param name="cancel">Ends it early.</param>
    /// <exception cref="IOException">A file cannot be read.</exception>
    /// <exception cref="UnauthorizedAccessException">A file cannot be read.</exception>
    public static BacktestResult Of(
        IReadOnlyList<string> files,
        RuleSet rules,
        OwnParsers parsers,
        LogOptions options,
        Action<double?, long, int> progress,
        CancellationToken cancel)
    {
        var (test, steps) = (new Backtest(rules, probes: true), parsers.CreateSteps());
        using var logs = new LogMerge(files, parsers.Set.Translator, options);
        while (logs.Read() is { } draft)
        {
            steps(draft);
            test.Take(draft);
            if (test.Events % EventsPerReport != 0) continue;
            cancel.ThrowIfCancellationRequested();
            progress(logs.Length > 0 ? (double)logs.Position / logs.Length : null, test.Events, test.Alarms);
        }

        return test.End() with { Timeless = logs.Timeless, Notes = logs.Damage, IsIncomplete = logs.Damage.Count > 0 };
    }

    private static long TimeOf(EventDraft draft) =>
        draft.Time is { } time ? EventTimes.Of(time, draft.TimeObserved) : draft.TimeObserved;
}

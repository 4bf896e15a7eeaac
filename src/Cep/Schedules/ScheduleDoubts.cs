using Massif.Query;
using Massif.Query.Stages;
using static System.FormattableString;

namespace Massif.Cep.Schedules;

/// <summary>Finds why a valid scheduled rule cannot do what it says. Only clients ask, so the rules of a domain stay valid.</summary>
public sealed class ScheduleDoubts
{
    private const long Second = 1_000_000_000, Day = 86_400 * Second;
    private const int Samples = 200;

    private readonly RuleSchedule _schedule;
    private readonly long _now;
    private readonly StageScope _scope;
    private readonly string? _condition;
    private readonly Events.TimeBounds _times;

    private ScheduleDoubts(RuleDefinition rule, long now)
    {
        (_schedule, _now) = (rule.Schedule!, now);
        var query = new ScheduledQuery(rule, new(now) { IsExact = true, IsByEventTime = true }, tracesAfter: null);
        _scope = query.Plan.Scope;
        _condition = ScheduledFilter.ConditionOf(_schedule, now);
        _times = _scope.LeadingFilters.Select(filter => TimeTests.OwnTimesOf(filter.Condition))
            .Aggregate(query.Filter?.OwnTimes ?? Events.TimeBounds.All, (both, one) => both.Intersect(one));
    }

    private long Over => _schedule.OverSeconds * Second;

    private long Every => _schedule.EverySeconds * Second;

    /// <summary>Gets how much of the range of a run the filter leaves.</summary>
    private long Searched => Math.Max(0, Math.Clamp(_times.Last, _now - Over, _now) - Math.Clamp(_times.First, _now - Over, _now));

    /// <summary>Returns the key of the rule that is at fault, and what to write instead; null if the rule is sound.</summary>
    public static (string Key, string Message)? Find(RuleDefinition rule, DateTimeOffset now)
    {
        // A time such as @d is nearest just after midnight, and furthest just before it.
        var today = SearchMoment.At(now).Now!.Value / Day * Day;
        ScheduleDoubts early = new(rule, today + Day + (60 * Second)), late = new(rule, today + (2 * Day) - (60 * Second));
        var (every, over) = (TextOf(late.Every), TextOf(late.Over));
        if (late.Every > late.Over)
        {
            return ("over", $"is shorter than every, so a run would count the events of {every} together, not those of {over}. "
                + $"Write every: {over}, or over: {every}");
        }

        if ((late.DoubtReach() ?? early.DoubtReach() ?? late.DoubtSpan()) is { } reach) return ("search", reach);
        if (Math.Max(early.Searched, late.Searched) is var searched && searched < late.Every - Second)
        {
            return ("search", $"its own time range leaves {(searched > 0 ? $"only {TextOf(searched)}" : "nothing")} of the last {over}, "
                + $"so runs every {every} miss events. Remove earliest, latest and tests of @timestamp, because over sets the range");
        }

        return late._scope.Facts.Tests.Select(late.Doubt).FirstOrDefault(doubt => doubt is not null) is { } test ? ("search", test) : null;
    }

    private static string TextOf(long nanoseconds) => ((nanoseconds + (Second / 2)) / Second) switch
    {
        var seconds when seconds % 86_400 == 0 => Invariant($"{seconds / 86_400}d"),
        var seconds when seconds % 3_600 == 0 => Invariant($"{seconds / 3_600}h"),
        var seconds when seconds % 60 == 0 => Invariant($"{seconds / 60}m"),
        var seconds => Invariant($"{seconds}s"),
    };

    private string? DoubtReach()
    {
        var limits = (_condition is null ? [] : TimeLimit.In(_condition)).Select(limit => SearchMoment.At(limit.Time).Now!.Value);
        var oldest = limits.Append(_times.First).Append(_times.Last).Where(time => time > long.MinValue).DefaultIfEmpty(_now).Min();
        return oldest < _now - Over - Second
            ? $"it names a time up to {TextOf(_now - oldest)} ago, but a run searches only the last {TextOf(Over)}. "
                + "Set the range with over, and remove earliest, latest and tests of @timestamp, or keep them within it"
            : null;
    }

    private string? DoubtSpan() =>
        _scope is { Span: { } span, TimeField: "@timestamp" or "_time" or "event.created" } && span.Floor() > _schedule.OverSeconds
            ? $"its timechart has intervals of {TextOf((long)span.Floor() * Second)}, but a run searches only the last {TextOf(Over)}. "
                + "Lengthen over, or shorten span"
            : null;

    /// <summary>Tries a test that depends on one count, or on one time and the current time, with the values that it can get.</summary>
    private string? Doubt(BoundTest test)
    {
        var sources = _scope.Facts.SourcesOf(test).ToList();
        var doubt = sources switch
        {
            [var slot] when _scope.Facts.Counts.TryGetValue(slot, out var count) => DoubtCount(test, slot, count),
            [StageFacts.Now, var slot] when _scope.FieldOf(slot) is "@timestamp" or "event.created" => DoubtAge(test, slot),
            _ => null,
        };
        return doubt is null ? null : Invariant($"column {test.At + 1}: {doubt}");
    }

    private string? DoubtCount(BoundTest test, int slot, GroupCount count)
    {
        var hasField = count.Field.Length == 0 || (_condition is not null && Requires(_condition, count.Field));
        var counts = Enumerable.Range(1, Samples).Select(n => (long)n).Concat(Enumerable.Range(8, 40).Select(bits => 1L << bits));
        if (!hasField || !(Holds(FieldValue.Of(0)) || Holds(default)) || counts.Any(n => Holds(FieldValue.Of(n)))) return null;
        if (count.IntervalSeconds is not { } interval)
        {
            return "this is true only for a group without events, which has no row. To find what has fallen silent, search a range that "
                + "has its last event, as in | stats max(_time) as last by host.name | where last < now() - 1h with over: 7d";
        }

        return _schedule.OverSeconds < 2 * interval
            ? "this is true only for an empty interval, and a run seldom covers a whole one. "
                + $"Write over: {TextOf((long)(2 * interval * Second))} or more"
            : null;

        bool Holds(FieldValue value) => _scope.Facts.Evaluate(test, _scope, slot, value);

        static bool Requires(string condition, string field) => Lint.RuleLint.Requires(condition, FieldSyntax.Quote(field));
    }

    private string? DoubtAge(BoundTest test, int slot)
    {
        var within = Enumerable.Range(0, Samples + 1).Select(i => Holds(1 + ((Over - 2) / Samples * i))).Append(Holds(Over - 1));
        if (within.Distinct().ToList() is not [var always]) return null;
        // A test that only repeats the range is true within it, and false right after it.
        var beyond = Enumerable.Range(0, 29).Select(bits => Holds(Over + (Second << bits))).ToList();
        return beyond.Contains(!always) && (!always || beyond[0])
            ? $"this tests for a time before the last {TextOf(Over)}, which no run searches, so it is {(always ? "always" : "never")} "
                + "true. Lengthen over, so that it reaches further back than the test"
            : null;

        bool Holds(long age) => _scope.Facts.Evaluate(test, _scope, slot, FieldValue.OfTime(_now - age));
    }
}

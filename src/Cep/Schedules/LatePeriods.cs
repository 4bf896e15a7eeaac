using Massif.Events;
using Massif.Query;
using Massif.Query.Stages;

namespace Massif.Cep.Schedules;

/// <summary>Finds the earlier periods to which late events belong, and joins the rows of those periods. For one run.</summary>
/// <remarks>A period is named by its age: the nanoseconds from its end to the time of the run.</remarks>
internal sealed class LatePeriods(RuleDefinition rule, long now, int missedRuns)
{
    private const long Second = 1_000_000_000;
    private const int MaxPeriods = 288; // A day of periods of five minutes.
    private const long MaxSearched = 30 * 86_400 * Second; // The sum of their lengths.
    private const int MaxRanges = 65_536;

    private readonly long _length = LengthOf(rule.Schedule!), _step = StepOf(rule.Schedule!);
    private readonly SortedSet<(long First, long Last)> _ranges = []; // In steps before the run.
    private readonly List<ScheduledRow> _rows = [];
    private readonly Dictionary<byte[], int> _latest = new(new KeyComparer());

    /// <summary>Gets how many events were too late for any period.</summary>
    public long TooLate { get; private set; }

    /// <summary>Gets or sets how many periods with late events have no result.</summary>
    public long Unsearched { get; set; }

    /// <summary>Returns the length of a period. Periods leave no gaps, even if <c>over</c> is shorter than <c>every</c>.</summary>
    public static long LengthOf(RuleSchedule schedule) => Math.Max(schedule.OverSeconds, schedule.EverySeconds) * Second;

    /// <summary>Returns how far apart two periods can be whose rows continue one alarm.</summary>
    public static long MaxGapOf(RuleDefinition rule) => Math.Max(rule.CloseSeconds * Second, StepOf(rule.Schedule!));

    /// <summary>Reads the new events, and returns the ages of their periods, the oldest first.</summary>
    public List<long> Find(EventFilter? condition, StageContext context, EventScan scan, Action<long> pace)
    {
        var scope = new StageScope(context);
        scope.AddInput(static (in _, in _) => default, EventInputs.Times, at: 0);
        scope.AddInput(Note, fields: null, at: 0);
        scope.Steps.Add(static _ => false);
        scope.Project([], at: 0);
        var plan = new StagePlan("", scope, []);
        scan(condition, plan, new(plan, limit: 1, from: null, pace), new(long.MinValue, now - _step) { IsOnlyNew = true });

        // The periods share the time limit of the run, so each further miss halves them.
        var most = Math.Clamp(MaxSearched / _length, 1, MaxPeriods) >> Math.Clamp(missedRuns - 1, 0, 16);
        var (ages, next) = (new List<long>(), 1L);
        foreach (var (first, last) in _ranges)
        {
            for (next = Math.Max(next, first); next <= last && ages.Count < most; next++) ages.Add(next * _step);
            Unsearched += Math.Max(0, last + 1 - next);
            next = Math.Max(next, last + 1);
        }

        ages.Reverse();
        return ages;
    }

    /// <summary>Takes the rows of the next period. Those of a key are joined while they would keep its alarm open.</summary>
    public void Add(IEnumerable<ScheduledRow> rows, long age)
    {
        foreach (var row in rows)
        {
            if (_latest.TryGetValue(row.Key, out var at) && _rows[at].LastAge - age <= MaxGapOf(rule))
            {
                _rows[at] = _rows[at] with { Origin = Join(_rows[at].Origin, row.Origin), LastAge = age };
                continue;
            }

            _latest[row.Key] = _rows.Count;
            _rows.Add(row with { FirstAge = age, LastAge = age });
        }
    }

    /// <summary>Returns the rows of the current period, and those of earlier ones that have new events. The oldest come first.</summary>
    public List<ScheduledRow> RowsAfter(ulong position) =>
        [.. _rows.Where(row => row.LastAge == 0 || row.Origin?.Events[^1].Place.Position > position).OrderBy(row => -row.LastAge)];

    // Searching each of the periods that overlap would multiply the cost of a rule whose source is always a little late.
    private static long StepOf(RuleSchedule schedule) =>
        Math.Max(1, Math.Min(schedule.OverSeconds / 4, 3_600) / schedule.EverySeconds) * schedule.EverySeconds * Second;

    private static RowOrigin? Join(RowOrigin? earlier, RowOrigin? next)
    {
        if (earlier is null || next is null) return earlier ?? next;
        var listed = earlier.Events.Length < RowOrigin.MaxEvents ? next.Events.Except(earlier.Events).Count() : 0;
        var added = Math.Max(next.RecentCount, listed);
        var newCount = earlier.NewCount + Math.Min(added, next.NewCount);
        return earlier.WithEventsOf(next) with { Count = earlier.Count + added, NewCount = newCount };
    }

    private FieldValue Note(in EventView view, in EventId id)
    {
        var time = Math.Max(view.EventTime, EventTime.Min);
        var age = now - time;
        if (time < view.TimeObserved - CorrelationLimits.LatenessMax) TooLate += age > _length ? 1 : 0;
        else _ranges.Add((Math.Max(1, (age - _length + _step - 1) / _step), (age - 1) / _step));
        if (_ranges.Count > MaxRanges) _ranges.Remove(_ranges.Max);
        return default;
    }
}

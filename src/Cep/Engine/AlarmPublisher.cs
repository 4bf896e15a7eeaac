using Massif.Query;

namespace Massif.Cep;

/// <summary>A new or changed alarm that other rules have yet to count.</summary>
/// <param name="Alarm">The alarm, with the events that raise it.</param>
/// <param name="Last">Its last event, with the time at which the alarm counts; null if it is withdrawn.</param>
/// <param name="Origin">The origin of that event, whose number may be reused in the meantime.</param>
/// <param name="Replaces">The event with which they have counted it so far; null for a new alarm.</param>
internal readonly record struct NewAlarm(Alarm Alarm, Occurrence? Last, EventOrigin Origin, Occurrence? Replaces = null);

/// <summary>Opens, revises and ends alarms, and queues them for the rules that count alarms.</summary>
internal sealed class AlarmPublisher(RuleSet rules, CorrelationLimits limits, EngineState state)
{
    private const int ContinuedMax = 64; // The count of an alarm up to which its events are reported one by one.

    /// <summary>Gets or sets the state of the engine.</summary>
    public EngineState State { get; set; } = state;

    /// <inheritdoc cref="CorrelationEngine.LatestTime"/>
    public long Now { get; set; } = EventTime.Max;

    /// <summary>Gets or sets how long the alarm that is being counted has waited for its scheduled run. That is no lateness.</summary>
    public long ScheduleDelay { get; set; }

    /// <summary>Gets the number of alarms that it has raised.</summary>
    public long Raised { get; private set; }

    /// <summary>Gets the alarms to count. It is empty between events, and <see cref="RuleChains"/> bounds what one can add.</summary>
    public Queue<NewAlarm> Uncounted { get; } = new();

    /// <summary>Raises an alarm that later events can continue, with a serial number if its events may have raised another.</summary>
    public OpenAlarm Open(
        KeyTable table, ReadOnlySpan<byte> key, ReadOnlySpan<Occurrence> window, ICorrelationOutput output, long serial = 0)
    {
        if (State.Open.IsFull)
            foreach (var oldest in State.Open.FirstToGo()) End(oldest, output);
        var alarm = Make(table, key, window, serial);
        var open = new OpenAlarm(table, key.ToArray(), alarm.Id, alarm.Edges, alarm.Channels)
        {
            Raised = Now,
            First = alarm.First,
            Trigger = TriggerOf(table.Rule, window),
            Latest = window[^1],
            Total = table.Rule.SumOf(window),
            CountTold = alarm.Count,
            IsReplayed = alarm.Replayed,
            Timing = alarm.Timing,
        };
        State.Open.Add(open);
        Publish(alarm, table.Rule, window, output);
        return open;
    }

    /// <summary>Returns the first revision of the alarm of a window.</summary>
    public Alarm Make(KeyTable table, ReadOnlySpan<byte> key, ReadOnlySpan<Occurrence> window, long serial = 0) =>
        AlarmMaker.Make(table, key, window, State.Streams, limits.EventsPerAlarm, TimingOf(table.Rule, window[^1]), serial);

    /// <summary>Publishes the first revision of an alarm.</summary>
    public void Publish(Alarm alarm, Rule rule, ReadOnlySpan<Occurrence> window, ICorrelationOutput output)
    {
        UnlistedReport.Send(alarm.Id, rule, window[Math.Min(window.Length, limits.EventsPerAlarm)..], State.Streams, output);
        output.OnAlarm(alarm);
        Raised++;
        if (!rules.Counting.Contains(alarm.RuleId) || output.IsSuppressed(alarm)) return;
        Uncounted.Enqueue(new(alarm, CountedAt(rule, window), State.Streams[window[^1].Stream]));
    }

    /// <summary>Adds a window to the alarm of another spelling of its key. Returns whether there is such an alarm.</summary>
    public bool TryJoin(
        KeyTable table, ReadOnlySpan<byte> key, ReadOnlySpan<Occurrence> window, in Occurrence item, ICorrelationOutput output)
    {
        var other = State.Open.FindSpelling(table, key, item);

        // An exception for one spelling of a key must not hide another.
        if (other is null || output.IsSuppressed(AlarmMaker.Make(table, other.Key, window, State.Streams, eventsMax: 1))) return false;

        // The other sensor has seen the same values, so they are not different or new ones.
        var countsValues = table.Rule.Kind is RuleKind.Distinct or RuleKind.FirstSeen;
        var measured = table.Rule.SumOf(window);
        Count(other, item, countsValues ? new(Math.Max(other.Count, measured.Whole)) : other.Total + measured);
        return true;
    }

    /// <summary>Adds an event of the current batch to an alarm, and revises the alarm if its count has doubled.</summary>
    public void Continue(OpenAlarm alarm, in Occurrence item, Amount count, ICorrelationOutput output)
    {
        Add(alarm, item, count, output);
        if (alarm.Count <= ContinuedMax && !alarm.Table.Rule.CountsAlarms) output.OnContinued(alarm.Id, item.Index);
        if (alarm.HasDoubled) Tell(alarm, output);
    }

    /// <summary>Adds an event to the next revision of an alarm.</summary>
    public void Add(OpenAlarm alarm, in Occurrence item, Amount count, ICorrelationOutput output)
    {
        if (alarm.Events.Count == OpenAlarm.EventsMax)
            UnlistedReport.Send(alarm.Id, alarm.Table.Rule, [item], State.Streams, output);
        Count(alarm, item, count);
    }

    /// <summary>Schedules the next revision of an alarm whose times or count have changed.</summary>
    public void Touch(OpenAlarm alarm)
    {
        State.Open.Touch(alarm, Now);
        alarm.Timing = TimingOf(alarm.Table.Rule, alarm.Latest);
    }

    /// <summary>Notes that other events raise an alarm now, also for the rules that have counted it.</summary>
    public void Move(OpenAlarm alarm, ReadOnlySpan<Occurrence> window, ICorrelationOutput output)
    {
        var (rule, before) = (alarm.Table.Rule, alarm.Trigger);
        State.Open.Move(alarm, TriggerOf(rule, window));
        if (!rules.Counting.Contains(rule.Definition.Id)) return;
        var moved = Make(alarm.Table, alarm.Key, window);
        if (output.IsSuppressed(moved)) return;
        Uncounted.Enqueue(new(moved, CountedAt(rule, window), State.Streams[window[^1].Stream], CountedAt(rule, before)));
    }

    /// <summary>Publishes the last revision of an alarm that late events have made obsolete.</summary>
    public void Withdraw(OpenAlarm alarm, AlarmWithdrawal reason, ICorrelationOutput output)
    {
        alarm.Timing = alarm.Timing with { Withdrawal = reason };
        var last = AlarmMaker.Revise(alarm, State.Streams);
        output.OnAlarm(last);
        State.Open.Remove(alarm);
        if (rules.Counting.Contains(last.RuleId))
            Uncounted.Enqueue(new(last, Last: null, Origin: default, CountedAt(alarm.Table.Rule, alarm.Trigger)));
    }

    /// <summary>Publishes the next revision of an alarm.</summary>
    public void Tell(OpenAlarm alarm, ICorrelationOutput output)
    {
        output.OnAlarm(AlarmMaker.Revise(alarm, State.Streams));
        State.Open.Told(alarm);
    }

    /// <summary>Forgets an alarm, after a revision with its last changes.</summary>
    public void End(OpenAlarm alarm, ICorrelationOutput output)
    {
        if (alarm.Due != OpenAlarm.Never) Tell(alarm, output);
        State.Open.Remove(alarm);
    }

    private static Occurrence TriggerOf(Rule rule, ReadOnlySpan<Occurrence> window) =>
        new(window[rule.Kind == RuleKind.Absence ? 0 : ^1].Time, stream: 0, window[^1].Seq, window[^1].Index, count: 1, value: 0);

    private static Occurrence CountedAt(Rule rule, in Occurrence trigger) => trigger with { Time = trigger.Time + WaitOf(rule) };

    // No edge sees the end of a wait, so the alarm for a missing answer has no delay.
    private static Occurrence CountedAt(Rule rule, ReadOnlySpan<Occurrence> window) =>
        CountedAt(rule, TriggerOf(rule, window)) with { Delay = rule.Kind == RuleKind.Absence ? 0 : window[^1].Delay };

    private static long WaitOf(Rule rule) => rule.Kind == RuleKind.Absence ? rule.WindowNanoseconds : 0;

    private void Count(OpenAlarm alarm, in Occurrence item, Amount count)
    {
        alarm.Add(item, count, State.Streams[item.Stream], State.Streams.EvidenceOf(item.Stream));
        Touch(alarm);
    }

    private AlarmTiming TimingOf(Rule rule, in Occurrence latest) =>
        limits.CountsByArrival ? default : AlarmTiming.Of(latest.Time + WaitOf(rule), Now - ScheduleDelay);
}

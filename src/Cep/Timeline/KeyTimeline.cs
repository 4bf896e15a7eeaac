using System.Runtime.InteropServices;
using Massif.Query;

namespace Massif.Cep;

/// <summary>The events of one alarm in a <see cref="KeyTimeline"/>.</summary>
/// <param name="Start">The index of the first event.</param>
/// <param name="WindowLength">How many events raise the alarm; 0 if the history has lost them.</param>
/// <param name="Length">How many events the history has of it.</param>
/// <param name="Trigger">The time from which events continue it.</param>
/// <param name="Last">The time of its last event.</param>
/// <param name="Total">The measure of the events.</param>
internal readonly record struct Attack(int Start, int WindowLength, int Length, long Trigger, long Last, Amount Total)
{
    /// <summary>Gets the time of its first stored event.</summary>
    public long First { get; init; }

    /// <summary>Returns the parts that are equal in two timelines unless a change has touched the attack.</summary>
    public Attack WithoutPlace() => this with { Start = 0 };
}

/// <summary>The alarms that the events of a key raise if they arrive in the order of time. It takes linear time.</summary>
/// <remarks>
/// The first window that satisfies the rule raises an alarm. Each later event continues that alarm, until a pause is longer than
/// <c>close_seconds</c>. The instance is reused, so its results are valid until the next <see cref="Build"/>.
/// </remarks>
internal sealed class KeyTimeline
{
    private readonly List<Occurrence> _events = []; // Those that can be part of an alarm.
    private readonly Dictionary<long, long> _lastSeen = new(ValueComparer.Instance);
    private readonly WindowScan _scan = new();
    private Rule? _rule;

    /// <summary>Gets the attacks in the order of time.</summary>
    public List<Attack> Attacks { get; } = [];

    private ReadOnlySpan<Occurrence> Events => CollectionsMarshal.AsSpan(_events);

    /// <summary>Finds the attacks.</summary>
    /// <param name="table">The table of the key.</param>
    /// <param name="items">The history.</param>
    /// <param name="learnsUntil">The time until which no value is new.</param>
    /// <param name="given">Alarms that count as attacks whatever the history has of them, in the order of time.</param>
    public void Build(KeyTable table, ReadOnlySpan<Occurrence> items, long learnsUntil, List<OpenAlarm> given)
    {
        var rule = _rule = table.Rule;
        Attacks.Clear();
        Select(rule, items, learnsUntil);
        var events = Events;
        if (rule.Kind == RuleKind.Distinct) _scan.CountValues(rule, events);
        for (var (from, next) = (0, 0); ;)
        {
            var limit = next < given.Count ? Math.Max(from, events.IndexAfter(given[next].Trigger.Time)) : events.Length;
            var isFound = FindWindow(rule, from, limit, out var start, out var end);
            if (!isFound && next == given.Count) return;
            if (!isFound) start = end = limit;
            var trigger = isFound ? events[rule.Kind == RuleKind.Absence ? start : end - 1].Time : given[next].Trigger.Time;
            var (stop, last) = (end, isFound ? events[end - 1].Time : trigger);
            while (true)
            {
                if (next < given.Count && given[next].Trigger.Time <= last + rule.CloseNanoseconds)
                {
                    last = Math.Max(last, given[next++].Latest.Time);
                    continue;
                }

                if (stop == events.Length || events[stop].Time > last + rule.CloseNanoseconds) break;
                stop = EndOfGroup(rule, stop);
                last = Math.Max(last, events[stop - 1].Time);
            }

            var total = rule.Kind == RuleKind.Distinct ? new(_scan.Peak(isFound ? end - 1 : end, stop)) : rule.SumOf(events[start..stop]);
            var first = isFound ? AlarmMaker.FirstOf(events[start..end], table.Streams) : trigger;
            Attacks.Add(new(start, end - start, stop - start, trigger, last, total) { First = first });
            from = stop;
        }
    }

    /// <summary>Returns all stored events of an attack.</summary>
    public ReadOnlySpan<Occurrence> EventsOf(Attack attack) => Events.Slice(attack.Start, attack.Length);

    /// <summary>Returns the events that raise the alarm.</summary>
    public ReadOnlySpan<Occurrence> WindowOf(Attack attack)
    {
        var window = EventsOf(attack)[..attack.WindowLength];
        return _rule?.Kind == RuleKind.Distinct ? window.LatestOfEachValue() : window;
    }

    /// <summary>Returns the events that continue the alarm.</summary>
    public ReadOnlySpan<Occurrence> RestOf(Attack attack) => EventsOf(attack)[attack.WindowLength..];

    private void Select(Rule rule, ReadOnlySpan<Occurrence> items, long learnsUntil)
    {
        _events.Clear();
        if (rule.Kind == RuleKind.FirstSeen) SelectNew(items, rule.WindowNanoseconds, learnsUntil);
        else if (rule.Kind == RuleKind.Absence) SelectUnanswered(items, rule.WindowNanoseconds);
        else _events.AddRange(items);
    }

    private void SelectNew(ReadOnlySpan<Occurrence> items, long window, long learnsUntil)
    {
        _lastSeen.Clear();
        foreach (ref readonly var item in items)
        {
            var isKnown = _lastSeen.TryGetValue(item.Value, out var seen) && seen > item.Time - window;
            if (!isKnown && item.Time > learnsUntil) _events.Add(item);
            _lastSeen[item.Value] = item.Time;
        }
    }

    // An overdue event takes along those that have begun to wait during its window.
    private void SelectUnanswered(ReadOnlySpan<Occurrence> items, long window)
    {
        var until = EventTime.Never;
        foreach (ref readonly var item in items)
        {
            if (item.IsOverdue && item.Time >= until) until = item.Time + window;
            if (item.Time < until && !item.IsOfStep(RuleCompiler.AnswerStep)) _events.Add(item);
        }
    }

    private bool FindWindow(Rule rule, int from, int limit, out int start, out int end)
    {
        if (rule.Kind is not (RuleKind.FirstSeen or RuleKind.Absence))
            return _scan.Find(rule, Events[..limit], from, from, out start, out end);
        (start, end) = (from, from < limit ? EndOfGroup(rule, from) : from);
        return from < limit;
    }

    private int EndOfGroup(Rule rule, int first) =>
        rule.Kind == RuleKind.Absence ? Events.IndexAfter(Events[first].Time + rule.WindowNanoseconds - 1) : first + 1;
}

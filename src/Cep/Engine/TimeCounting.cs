using Massif.Query;

namespace Massif.Cep;

/// <summary>Counts events at the times when they happened, so that the alarms do not depend on the order of arrival.</summary>
/// <remarks>
/// The alarms of a key are those of its <see cref="KeyTimeline"/>. This class takes the common cases in a few steps: an event in the
/// order of time, one inside an attack, and one that completes no window. <see cref="AlarmRevision"/> takes the others.
/// </remarks>
internal sealed class TimeCounting(AlarmPublisher alarms) : ICounting
{
    private const long Second = 1_000_000_000;
    private const long LearningMax = 900 * Second; // Longer than an edge takes to learn a clock.
    private const long TransitMax = 20 * Second;

    private readonly AlarmRevision _revision = new(alarms);
    private readonly WindowScan _scan = new();

    /// <summary>Gets how many events were further behind the latest of their key than its history must reach.</summary>
    public long TooLate { get; private set; }

    public void Take(KeyTable table, ReadOnlySpan<byte> name, int hash, in Occurrence item, ICorrelationOutput output)
    {
        var (rule, newest) = (table.Rule, alarms.State.Open.Find(table, name));
        var open = rule.Kind is RuleKind.Absence or RuleKind.FirstSeen ? null : FindAttack(newest, table, name, hash, item.Time);
        if (open is not null && !rule.KeepsAllEvents)
        {
            alarms.Continue(open, item, open.Total + rule.WeightOf(item), output);
            return;
        }

        var history = KeyHistory.WithRoomFor(table, name, hash, item);
        var latest = Math.Max(history.LatestTime, newest?.Latest.Time ?? EventTime.Never);
        var isTooLate = item.Time < latest - CorrelationLimits.LatenessMax;
        if (isTooLate && !rule.IsOfSingleEvents) TooLate++;
        var entry = new Entry(history, newest, IsInOrder: item.Time >= latest, isTooLate);
        if (open is not null) Continue(open, history, item, output);
        else if (rule.Kind == RuleKind.Absence) TakeStep(entry, item, output);
        else if (rule.Kind == RuleKind.FirstSeen) TakeValue(entry, item, output);
        else Count(entry, item, output);
    }

    public void RaiseAbsent(KeyTable table, long now, ICorrelationOutput output)
    {
        for (var key = 0; key < table.KeyCount; key++)
        {
            if (table.FirstDueOf(key) > now) continue;
            var history = new KeyHistory(table, key);
            _revision.Begin(history);
            history.MarkOverdue(now);
            _revision.End(history, mayRefute: true, output);
        }

        table.FindNextDue();
    }

    /// <summary>Moves or removes a counted alarm.</summary>
    /// <param name="table">The table of the counting rule.</param>
    /// <param name="name">The key.</param>
    /// <param name="counted">The time, place and value with which it was counted.</param>
    /// <param name="item">Its replacement; null for none.</param>
    /// <param name="output">Receives the alarms.</param>
    public void Replace(KeyTable table, ReadOnlySpan<byte> name, Occurrence counted, Occurrence? item, ICorrelationOutput output)
    {
        var key = table.Find(name, KeyHash.Of(name));
        if (key < 0 || !new KeyHistory(table, key).Has(counted))
        {
            if (item is { } added) Take(table, name, KeyHash.Of(name), added, output);
            return;
        }

        var history = new KeyHistory(table, key);
        _revision.Begin(history);
        history.Remove(counted);
        if (item is { } moved) history.Add(table.Rule.Kind == RuleKind.Absence && moved.IsWaiting ? StartWait(moved) : moved);
        _revision.End(history, mayRefute: true, output);
    }

    /// <summary>Moves the events that came before the edge had learned the error of their clock, so that no attack is split.</summary>
    /// <param name="table">The table.</param>
    /// <param name="name">The key.</param>
    /// <param name="item">An event whose time the edge has corrected. It is not added.</param>
    /// <param name="seconds">How far its clock was behind.</param>
    /// <param name="output">Receives the alarms.</param>
    public void Correct(KeyTable table, ReadOnlySpan<byte> name, in Occurrence item, int seconds, ICorrelationOutput output)
    {
        var (key, behind) = (table.Find(name, KeyHash.Of(name)), seconds * Second);
        var stamped = item.Time - behind;
        if (key < 0 || table.Rule.Kind == RuleKind.FirstSeen || IsNearAlarm(alarms.State.Open.Find(table, name), stamped)) return;
        var history = new KeyHistory(table, key);
        List<Occurrence>? early = null;
        foreach (ref readonly var old in history.Items[history.Items.IndexAfter(stamped - LearningMax)..history.Items.IndexAfter(stamped)])
            if (Math.Abs(old.Delay - behind) <= TransitMax && table.Streams.AreOfOneEdge(item, old)) (early ??= []).Add(old);
        if (early is null || behind <= 2 * TransitMax) return;

        _revision.Begin(history);
        foreach (var old in early)
        {
            history.Remove(old);
            history.Add((old with { Time = old.Time + behind, Count = Math.Max(old.Count, 1) }).ArrivedAt(old.Arrival));
        }

        _revision.End(history, mayRefute: true, output);
    }

    /// <summary>Returns the alarm that takes an event, unless the event may also connect it to later events or alarms.</summary>
    private static OpenAlarm? FindAttack(OpenAlarm? open, KeyTable table, ReadOnlySpan<byte> name, int hash, long time)
    {
        OpenAlarm? next = null;
        while (open is not null && open.Trigger.Time > time) (next, open) = (open, open.Earlier);
        var rule = table.Rule;
        if (open is null || time > open.Latest.Time + rule.CloseNanoseconds) return null;
        if (time <= open.Latest.Time && rule.Kind != RuleKind.Distinct) return open;
        var reach = time + rule.ReachNanoseconds;
        if (next is not null && next.Trigger.Time <= reach) return null;
        var stored = table.Find(name, hash) is >= 0 and var key ? table.ItemsOf(key) : [];
        if (stored is not [.., var last] || last.Time <= open.Latest.Time) return open;
        return stored[stored.IndexAfter(open.Latest.Time)].Time > reach ? open : null;
    }

    private static bool IsNearAlarm(OpenAlarm? alarm, long time)
    {
        for (; alarm is not null; alarm = alarm.Earlier)
        {
            var rule = alarm.Table.Rule;
            if (time > alarm.Trigger.Time - rule.WindowNanoseconds && time <= alarm.Latest.Time + rule.ReachNanoseconds) return true;
        }

        return false;
    }

    private void Continue(OpenAlarm open, KeyHistory history, in Occurrence item, ICorrelationOutput output)
    {
        var rule = history.Rule;
        var place = history.Add(item);
        var count = open.Total + rule.WeightOf(item);
        if (rule.Kind == RuleKind.Distinct)
        {
            var isLast = place == history.Items.Length - 1;
            var peak = isLast ? history.RecentSum.Whole : _scan.PeakWith(rule, history.Items, place, open.Count);
            count = new(Math.Max(open.Count, peak));
        }

        history.Thin(place);
        alarms.Continue(open, item, count, output);
    }

    private void Count(in Entry entry, in Occurrence item, ICorrelationOutput output)
    {
        var (history, rule) = (entry.History, entry.History.Rule);
        var place = history.Add(item);
        if (entry.IsInOrder && place == history.Items.Length - 1)
        {
            var window = history.FindLastWindow(after: entry.Newest?.Latest.Time ?? EventTime.Never);
            if (window.IsEmpty) history.Thin(place);
            else _revision.RaiseLatest(history, window, output);
        }
        else if (IsNearAlarm(entry.Newest, item.Time) || _scan.HasWindowWith(rule, history.Items, place))
        {
            _revision.Begin(history, without: place);
            _revision.End(history, !entry.IsTooLate, output);
        }
        else
        {
            history.Thin(place);
        }
    }

    private void TakeValue(in Entry entry, in Occurrence item, ICorrelationOutput output)
    {
        var (history, rule) = (entry.History, entry.History.Rule);
        var (before, after) = history.NeighborsOf(item);
        var learnedUntil = history.LearnsUntil;
        var isKnown = before > item.Time - rule.WindowNanoseconds;
        var place = history.Add(item);

        // Otherwise a source could teach a value with a time of long ago, when the key still learned.
        if (!entry.IsTooLate) history.LearnFrom(item.Time);
        if (entry.IsInOrder || entry.IsTooLate)
        {
            var isNew = !isKnown && after is null && history.LatestTime > history.LearnsUntil;
            history.Thin(place);
            if (!isNew) return;
            if (entry.IsInOrder && entry.Newest is { } open && !open.IsOverAt(item))
                alarms.Continue(open, item, open.Total + rule.WeightOf(item), output);
            else
                _revision.RaiseLatest(history, [item], output);
            return;
        }

        // A later event that has no alarm is not the first of its value, even if the history has lost the earlier ones.
        var changesNothing = isKnown
            ? after is null || after - before < rule.WindowNanoseconds
            : after > learnedUntil && after - item.Time < rule.WindowNanoseconds && !IsInAlarm(entry.Newest, after.Value);
        if (changesNothing && learnedUntil == history.LearnsUntil)
        {
            history.Thin(place);
            return;
        }

        _revision.Begin(history, without: place, learnedUntil);
        _revision.End(history, mayRefute: true, output);

        static bool IsInAlarm(OpenAlarm? alarm, long time)
        {
            while (alarm is not null && alarm.Trigger.Time > time) alarm = alarm.Earlier;
            return time <= alarm?.Latest.Time;
        }
    }

    private void TakeStep(in Entry entry, in Occurrence item, ICorrelationOutput output)
    {
        var history = entry.History;
        var mayChangeAlarm = history.HasOverdueNear(item.Time);
        if (mayChangeAlarm) _revision.Begin(history);
        if (item.IsOfStep(RuleCompiler.AnswerStep)) history.Answer(item);
        else if (!history.HasAnswerTo(item)) history.Add(StartWait(item));
        if (mayChangeAlarm) _revision.End(history, mayRefute: true, output);
    }

    // The wait starts now, because the answer may be just as late as the event.
    private Occurrence StartWait(in Occurrence item) => alarms.Now < EventTime.Max ? item.WaitingFrom(alarms.Now) : item;

    /// <summary>The key of an event, before it has the event.</summary>
    /// <param name="History">Its events.</param>
    /// <param name="Newest">Its latest alarm.</param>
    /// <param name="IsInOrder">Whether the key has no later event.</param>
    /// <param name="IsTooLate">Whether it has one that is over <see cref="CorrelationLimits.LatenessMax"/> later.</param>
    private readonly record struct Entry(KeyHistory History, OpenAlarm? Newest, bool IsInOrder, bool IsTooLate);
}

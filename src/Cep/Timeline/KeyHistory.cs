using Massif.Query;

namespace Massif.Cep;

/// <summary>The events of a key, which it keeps so that late ones find their windows. Valid until the table evicts keys.</summary>
/// <param name="table">The table.</param>
/// <param name="key">The number of the key.</param>
internal readonly struct KeyHistory(KeyTable table, int key)
{
    // A shorter history of different values keeps every event, so that the time of an alarm's first event is exact too.
    private const int ThinnedLengthMin = 64;

    public KeyTable Table => table;

    public Rule Rule => table.Rule;

    public ReadOnlySpan<byte> Name => table.NameOf(key);

    /// <inheritdoc cref="KeyWindow.Items"/>
    public ReadOnlySpan<Occurrence> Items => table.ItemsOf(key);

    /// <summary>Gets the time of the newest event; <see cref="EventTime.Never"/> without one.</summary>
    public long LatestTime => Items is [.., var last] ? last.Time : EventTime.Never;

    /// <inheritdoc cref="KeyWindow.LearnsUntil"/>
    public long LearnsUntil => table.LearnsUntil(key);

    /// <inheritdoc cref="KeyWindow.RecentSum"/>
    public Amount RecentSum => Items.Length == 1 ? Rule.WeightOf(Items[0]) : table.WindowOf(key).RecentSum;

    private bool HasValues => Rule.Kind is RuleKind.Distinct or RuleKind.FirstSeen;

    /// <summary>Returns the history of a key, after removing what is too old or does not leave room for an event.</summary>
    public static KeyHistory WithRoomFor(KeyTable table, ReadOnlySpan<byte> name, int hash, in Occurrence item)
    {
        var history = new KeyHistory(table, table.Reserve(name, hash));
        if (history.Items.Length > 1) history.MakeRoom(item);
        return history;
    }

    /// <summary>Adds an event, and returns its index.</summary>
    public int Add(in Occurrence item) => table.Insert(key, item);

    /// <summary>Returns whether it has a counted alarm.</summary>
    public bool Has(in Occurrence counted) => IndexOf(counted) >= 0;

    /// <summary>Removes a counted alarm that it has.</summary>
    public void Remove(in Occurrence counted) => RemoveRange(IndexOf(counted), 1);

    /// <summary>Removes events by their index.</summary>
    public void RemoveRange(int start, int count) => table.RemoveRange(key, start, count);

    /// <summary>Removes the events of an alarm, by their times. Values stay, because they are still different or known.</summary>
    public void Forget(long first, long last)
    {
        var start = Items.IndexAfter(first - 1);
        if (!HasValues) RemoveRange(start, Items.IndexAfter(last) - start);
    }

    /// <summary>Returns the window of the newest event if it raises an alarm, and otherwise nothing.</summary>
    /// <param name="after">The time of the last event of the previous alarm.</param>
    public ReadOnlySpan<Occurrence> FindLastWindow(long after)
    {
        var items = Items;
        var edge = items[^1].Time - Rule.WindowNanoseconds;
        var isWhole = after <= edge || Rule.Kind == RuleKind.Distinct;
        if (Rule.Test is null && isWhole && !RecentSum.Reaches(Rule.Threshold)) return [];
        var window = items[items.IndexAfter(isWhole ? edge : after)..];
        if (Rule.Test is { } test) return test.Holds(window, out var first) ? window[first..] : [];
        if (Rule.Kind == RuleKind.Distinct) return window.LatestOfEachValue();
        return Rule.SumOf(window).Reaches(Rule.Threshold) ? window : [];
    }

    /// <summary>Removes an event between two others of its value and edge, if every window that has it has one of those.</summary>
    /// <param name="place">The index of a new event, which can be the middle or the last of the three.</param>
    public void Thin(int place)
    {
        var (items, span) = (Items.Length, Rule.WindowNanoseconds);
        if (Rule.Kind is RuleKind.Sum or RuleKind.Test || (Rule.Kind == RuleKind.Distinct && items < ThinnedLengthMin)) return;
        if (Rule.Kind == RuleKind.Distinct) span = Math.Min(span, Rule.CloseNanoseconds); // A longer gap would end an alarm.
        if (HasValues && place == items - 1 && !table.WindowOf(key).WasRepeated) return;
        var previous = FindAlike(place, step: -1, span);
        if (previous < 0) return;
        var next = FindAlike(place, step: 1, span);
        var (first, middle, last) = next >= 0 ? (previous, place, next) : (FindAlike(previous, step: -1, span), previous, place);
        if (first >= 0 && Items[last].Time - Items[first].Time < span) table.RemoveRepeated(key, middle);
    }

    /// <summary>Returns the times of the events with the same value just before and just after a new one.</summary>
    public (long? Before, long? After) NeighborsOf(in Occurrence item)
    {
        var items = Items;
        long? after = null;
        for (var i = table.WindowOf(key).MayContain(item.Value) ? items.Length - 1 : -1; i >= 0; i--)
        {
            if (items[i].Value != item.Value) continue;
            if (items[i].Time <= item.Time) return (items[i].Time, after);
            after = items[i].Time;
        }

        return (null, after);
    }

    /// <inheritdoc cref="KeyWindow.LearnFrom"/>
    public void LearnFrom(long time) => table.WindowOf(key).LearnFrom(time, Rule);

    /// <summary>Returns whether it has an answer in the window of an event.</summary>
    public bool HasAnswerTo(in Occurrence item)
    {
        var items = Items;
        foreach (ref readonly var later in items[items.IndexAfter(item.Time - 1)..items.IndexAfter(item.Time + Rule.WindowNanoseconds)])
            if (later.IsOfStep(RuleCompiler.AnswerStep) && (later.Time > item.Time || item.WinsAnswerTieWith(later))) return true;
        return false;
    }

    /// <summary>Adds an answer, and removes the events in whose window it is.</summary>
    public void Answer(in Occurrence item)
    {
        var place = Add(item);
        while (place > 0 && Items[place - 1].Time >= item.Time - Rule.WindowNanoseconds)
        {
            // An earlier answer in the window has removed the events before it.
            if (Items[place - 1].IsOfStep(RuleCompiler.AnswerStep)) break;
            RemoveRange(--place, 1);
        }

        Thin(place);
    }

    /// <summary>Returns whether an event that has had no answer is less than two windows away from a time.</summary>
    public bool HasOverdueNear(long time)
    {
        var items = Items;
        foreach (ref readonly var item in items[items.IndexAfter(time - (2 * Rule.WindowNanoseconds) - 1)..])
            if (item.IsOverdue) return item.Time <= time;
        return false;
    }

    /// <summary>Marks the events that have waited in vain until a time.</summary>
    public void MarkOverdue(long now)
    {
        for (var i = 0; i < Items.Length; i++)
            if (Items[i].IsWaiting && table.DueOf(Items[i]) <= now) table.WindowOf(key).MarkOverdue(i);
    }

    private void MakeRoom(in Occurrence item)
    {
        var reach = Rule.ReachNanoseconds + CorrelationLimits.LatenessMax;
        if (Rule.Kind != RuleKind.FirstSeen && Items[Items.Length / 4].IsLongBefore(item, reach)) Expire(item, reach);
        if (table.IsFull(key)) FreeQuarter(item.Time);
    }

    private void Expire(Occurrence item, long reach) => table.RemoveWhere(key, old => old.IsLongBefore(item, reach));

    // The windows of the newest event and of the one that needs room are the last to lose events.
    private void FreeQuarter(long time)
    {
        var (window, left, spare) = (Rule.WindowNanoseconds, Items.Length / 4, 0);
        var (recent, waits) = (LatestTime - window, Rule.Kind == RuleKind.Absence);
        foreach (ref readonly var old in Items)
            if (IsSpare(old)) spare++;
        if (spare >= left) table.ForgetWhere(key, old => IsSpare(old) && left-- > 0);
        else table.MakeRoom(key);

        bool IsSpare(Occurrence old) =>
            !(waits && old.IsWaiting) && old.Time <= recent && (old.Time <= time - window || old.Time >= time + window);
    }

    private int IndexOf(in Occurrence counted)
    {
        var items = Items;
        for (var i = items.IndexAfter(counted.Time) - 1; i >= 0 && items[i].Time == counted.Time; i--)
            if ((items[i].Seq, items[i].Index, ValueOf(items[i])) == (counted.Seq, counted.Index, ValueOf(counted))) return i;
        return -1;
    }

    private long ValueOf(in Occurrence item) => Rule.Kind == RuleKind.Absence ? item.AnswerState : item.Value;

    private int FindAlike(int place, int step, long span)
    {
        var items = Items;
        ref readonly var item = ref items[place];
        for (var i = place + step; (uint)i < (uint)items.Length && Math.Abs(items[i].Time - item.Time) < span; i += step)
            if (items[i].Value == item.Value && table.Streams.AreOfOneEdge(item, items[i])) return i;
        return -1;
    }
}

namespace Massif.Cep;

/// <summary>Counts events as feature levels 1 to 4 do. A key has one alarm, and forgets its events when it raises one.</summary>
internal sealed class ArrivalCounting(AlarmPublisher alarms) : ICounting
{
    public void Take(KeyTable table, ReadOnlySpan<byte> name, int hash, in Occurrence item, ICorrelationOutput output)
    {
        if (table.Rule.Kind == RuleKind.Absence) Wait(table, name, hash, item);
        else if (FindOpen(table, name, item, output) is { } open) Continue(open, hash, item, output);
        else if (table.Add(name, hash, item, out var key, out var window)) RaiseOrJoin(table, key, window, item, output);
    }

    public void RaiseAbsent(KeyTable table, long now, ICorrelationOutput output)
    {
        for (var key = 0; table.FindOverdue(now, ref key, out var window);)
        {
            if (FindOpen(table, table.NameOf(key), window[0], output) is not { } open)
            {
                Raise(table, key, window, output);
                continue;
            }

            foreach (ref readonly var item in window) alarms.Add(open, item, new(open.Count + 1), output);
            table.Clear(key, window[^1].Time);
        }
    }

    private static void Wait(KeyTable table, ReadOnlySpan<byte> name, int hash, in Occurrence item)
    {
        if (item.IsOfStep(RuleCompiler.AnswerStep)) table.Answer(name, hash, item.Time);
        else table.AddWaiting(name, hash, item);
    }

    private void RaiseOrJoin(KeyTable table, int key, ReadOnlySpan<Occurrence> window, in Occurrence item, ICorrelationOutput output)
    {
        if (alarms.TryJoin(table, table.NameOf(key), window, item, output)) table.Clear(key, window[^1].Time);
        else Raise(table, key, window, output);
    }

    /// <summary>Returns the alarm to which an event of this key belongs. One that was over before ends.</summary>
    private OpenAlarm? FindOpen(KeyTable table, ReadOnlySpan<byte> name, in Occurrence item, ICorrelationOutput output)
    {
        if (alarms.State.Open.Find(table, name) is not { } open) return null;
        if (!open.IsOverAt(item)) return open;
        alarms.End(open, output);
        return null;
    }

    private void Continue(OpenAlarm open, int hash, in Occurrence item, ICorrelationOutput output)
    {
        var rule = open.Table.Rule;
        if (!open.Takes(item))
        {
            // It is older than the attack, so it can only belong to another one, which is over.
            if (open.Table.Add(open.Key, hash, item, out var key, out var older)) RaiseEarlier(open.Table, key, older, output);
            return;
        }

        var count = open.Total + rule.WeightOf(item);
        if (rule.Kind is RuleKind.Distinct or RuleKind.FirstSeen)
        {
            var isReached = open.Table.Add(open.Key, hash, item, out _, out var window);
            if (rule.Kind == RuleKind.Distinct) count = new(Math.Max(open.Count, rule.SumOf(window).Whole));
            else if (!isReached) return; // The value is known.
        }

        alarms.Continue(open, item, count, output);
    }

    private void Raise(KeyTable table, int key, ReadOnlySpan<Occurrence> window, ICorrelationOutput output)
    {
        var open = alarms.Open(table, table.NameOf(key), window, output);
        if (table.Rule.Kind is RuleKind.Sum or RuleKind.Test)
        {
            foreach (ref readonly var item in table.After(key, window))
                alarms.Add(open, item, open.Total + table.Rule.WeightOf(item), output);
        }

        table.Clear(key, window[^1].Time);
    }

    private void RaiseEarlier(KeyTable table, int key, ReadOnlySpan<Occurrence> window, ICorrelationOutput output)
    {
        alarms.Publish(alarms.Make(table, table.NameOf(key), window), table.Rule, window, output);
        table.Clear(key, window[^1].Time);
    }
}

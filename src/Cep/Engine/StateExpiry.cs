using System.Buffers;

namespace Massif.Cep;

/// <summary>Removes what can no longer affect an alarm.</summary>
internal static class StateExpiry
{
    /// <summary>Returns the state after <see cref="CorrelationEngine.Expire"/>. The given one must not be used any more.</summary>
    public static EngineState Run(EngineState state, RuleSet rules, CorrelationLimits limits, long until, bool withReplayed)
    {
        if (!limits.CountsByArrival) until -= CorrelationLimits.LatenessMax;
        if (!Remove(state, until, withReplayed)) return state;

        // A restored state has the right totals, no spare capacity, and no streams that nothing refers to.
        var bytes = new ArrayBufferWriter<byte>();
        EngineSnapshot.Write(bytes, rules, state);
        var rest = EngineSnapshot.Read(bytes.WrittenSpan, rules, limits, previous: null, KeptEdits.Titles);
        rest.ContinueCounting(state);
        return rest;
    }

    private static bool Remove(EngineState state, long until, bool withReplayed)
    {
        var over = state.Open.All.Where(alarm => alarm.Due == OpenAlarm.Never && IsOver(alarm)).ToList();
        over.ForEach(state.Open.Remove);
        var hasRemoved = over.Count > 0;
        var inUse = state.Open.All.Select(alarm => alarm.Table).ToHashSet();
        foreach (var tables in state.Edges.Where(_ => withReplayed).Select(edge => edge.Replayed).Append(state.Live))
        {
            for (var rule = 0; rule < tables.Length; rule++)
            {
                if (tables[rule] is not { } table || inUse.Contains(table) || !IsOutdated(table, until)) continue;
                tables[rule] = null;
                hasRemoved = true;
            }
        }

        return hasRemoved;

        bool IsOver(OpenAlarm alarm) =>
            alarm.Table.Edge is null ? alarm.Latest.Arrival + alarm.Table.Rule.CloseNanoseconds < until : withReplayed;
    }

    private static bool IsOutdated(KeyTable table, long until)
    {
        if (table.Rule.Kind == RuleKind.FirstSeen) return false; // A key without history would learn again, and raise no alarm.
        for (var key = 0; key < table.KeyCount; key++)
        {
            if (table.Rule.Kind == RuleKind.Absence && table.FirstDueOf(key) != KeyTable.Never) return false; // Its alarm is still to come.
            foreach (ref readonly var item in table.ItemsOf(key))
                if (table.Edge is null && item.Arrival + table.Rule.WindowNanoseconds >= until) return false;
        }

        return true;
    }
}

namespace Massif.Cep;

/// <summary>Chooses the cases to evict. Senders choose the keys, so each edge has an equal share, and within it each process.</summary>
internal static class InstanceEviction
{
    /// <summary>Returns the cases beyond their share of some bytes: finished ones first, then the longest idle by arrival.</summary>
    /// <remarks>It removes the histories of active cases before it chooses one of those.</remarks>
    public static List<(ProcessState Process, InstanceTable Table, ProcessInstance Instance)> Choose(
        IEnumerable<ProcessState> processes, long bytes)
    {
        var chosen = new List<(ProcessState, InstanceTable, ProcessInstance)>();
        var edges = processes
            .SelectMany(process => process.Tables, (process, table) => (process, table))
            .SelectMany(at => at.table.Instances.GroupBy(one => one.Owner), (at, cases) =>
                (Process: at.process, Table: at.table, Instances: cases, Bytes: cases.Sum(one => (long)one.Bytes)))
            .ToLookup(part => part.Instances.Key);
        var ofEdge = FairShare.Of([.. edges.Select(edge => edge.Sum(part => part.Bytes))], bytes);
        foreach (var edge in edges)
        {
            var share = FairShare.Of([.. edge.Select(part => part.Bytes)], ofEdge);
            foreach (var part in edge.Where(part => part.Bytes > share))
            {
                var excess = part.Bytes - share;
                var (ordered, hasHistories) = (part.Instances.OrderBy(IsActive).ThenBy(one => one.Last + one.Lag).ToList(), true);
                foreach (var one in ordered)
                {
                    if (hasHistories && IsActive(one)) (excess, hasHistories) = (RemoveHistories(ordered.Where(IsActive), excess), false);
                    if (excess <= 0) break;
                    chosen.Add((part.Process, part.Table, one));
                    excess -= one.Bytes;
                }
            }
        }

        return chosen;
    }

    /// <summary>Returns whether a case is unfinished, holds events or waits for a response.</summary>
    public static bool IsActive(ProcessInstance one)
    {
        for (var goal = 0; goal < one.Deadlines.Length; goal++)
            if (one.Model.Goals[goal].IsWaiting(one.Position.Goals[goal])) return true;
        return one.IsRunning || one.Held is not null;
    }

    /// <summary>Frees some bytes, and returns how many remain to be freed.</summary>
    private static long RemoveHistories(IEnumerable<ProcessInstance> cases, long excess)
    {
        foreach (var one in cases.TakeWhile(_ => excess > 0))
        {
            excess -= one.History?.Bytes ?? 0;
            one.History = null;
        }

        return excess;
    }
}

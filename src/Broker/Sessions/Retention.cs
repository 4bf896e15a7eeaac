using Massif.Broker.Queues;

namespace Massif.Broker.Sessions;

/// <summary>Deletes the oldest files of the queues. Each session first counts what it has not read in them (B8).</summary>
internal sealed class Retention(BrokerContext context, MessageStore store, SessionTable sessions)
{
    private const int BudgetPerTurn = 64 * 1024;

    /// <summary>Does a bounded amount of work, and returns whether more is due.</summary>
    public bool Advance()
    {
        var budget = BudgetPerTurn;
        var cutoff = context.ExpiryTime(context.Table.KeepNanoseconds) - context.Table.KeepNanoseconds;
        for (var lane = 0; lane < Lane.Count; lane++)
        {
            var log = store.Logs[lane];
            while (log.EndOfOldest is { } end && (store.TimeUpTo(log, end) <= cutoff || MustMakeRoom(log)))
            {
                if (!Discard(lane, end, ref budget)) return true;
                log.DropOldest();
            }
        }

        return false;
    }

    /// <summary>One core can flood the crash-tolerant queue, so that has a share of its own.</summary>
    private bool MustMakeRoom(MessageLog log)
    {
        var (bulk, urgent) = (store.Logs[Lane.Bulk], store.Logs[Lane.Urgent]);
        if (log != bulk && log != urgent) return store.ExcessOf(Lane.Direct) > 0;
        return store.ExcessOf(Lane.Bulk) > 0 && log.Bytes >= Math.Max(bulk.Bytes, urgent.Bytes);
    }

    /// <summary>Moves the sessions that are furthest behind first, so that they share each decoded block.</summary>
    private bool Discard(int lane, Place end, ref int budget)
    {
        while (budget > 0)
        {
            var lowest = end;
            foreach (var session in sessions.All)
                if (lowest.IsAfter(session.Readers[lane].Cursor)) lowest = session.Readers[lane].Cursor;
            if (lowest == end) return true;
            budget -= 1 + (sessions.All.Count / 8);
            foreach (var session in sessions.All)
            {
                if (session.Readers[lane].Cursor != lowest) continue;
                session.Readers[lane].DiscardBlock(end, ref budget);
                session.IsDirty = true;
            }
        }

        return false;
    }
}

using Massif.Broker.Queues;
using Massif.Contracts;
using Massif.Storage;

namespace Massif.Broker.Sessions;

/// <summary>Finds the next message of a session or a group in the three queues, with a bounded effort in each turn.</summary>
internal sealed class SessionReader(BrokerContext context, MessageStore store, Session session)
{
    public const int BudgetPerTurn = 8 * 1024;

    private readonly (Place Place, RecordAddress Address, int Rewrites)[] _found = new (Place, RecordAddress, int)[Lane.Count];
    private int _budget = BudgetPerTurn;
    private int _directBudget = BudgetPerTurn; // Separate, so that a core that floods a crash-tolerant topic cannot starve the others.
    private bool _wasDirect;

    public Session Session => session;

    /// <summary>Merges the ordered queues by position (B11). Crash-tolerant messages alternate with the result.</summary>
    public bool TryChoose(out LaneReader? next)
    {
        var (bulk, urgent, direct) = (session.Readers[Lane.Bulk], session.Readers[Lane.Urgent], session.Readers[Lane.Direct]);
        next = null;
        var hasDirect = direct.Seek(ref _directBudget) && direct.Block is not null;
        if (store.IsAligned && !context.WithholdsOrdered && (!hasDirect || _wasDirect))
        {
            if (!urgent.Seek(ref _budget)) return false;
            var overtakes = urgent.Block is { } block
                && context.Table.Topics[block.Messages[urgent.Number].Topic].Order != TopicOrder.Total;
            if (!overtakes && !bulk.Seek(ref _budget)) return false;
            var isUrgentFirst = bulk.Block is null || (urgent.Block is not null && bulk.Block.End.IsAfter(urgent.Block.End));
            next = overtakes || isUrgentFirst ? urgent : bulk;
        }

        if (next?.Block is null) next = hasDirect ? direct : null;
        _wasDirect = next == direct;
        return true;
    }

    /// <summary>Returns whether the turn ended only to let others have theirs.</summary>
    public bool EndTurn()
    {
        foreach (var reader in session.Readers) reader.Release();
        var hasMore = _budget <= 0 || _directBudget <= 0;
        _budget = _directBudget = BudgetPerTurn;
        return hasMore;
    }

    /// <summary>Returns the block of a message that was sent before; null if the right to it has ended, or it is counted as lost.</summary>
    public MessageBlock? FindAgain(in SentMessage sent, out int number)
    {
        ref var last = ref _found[sent.Lane];
        var rewrites = store.Logs[sent.Lane].Rewrites;
        last = (sent.Place, last.Place.IsAfter(sent.Place) || last.Rewrites != rewrites ? default : last.Address, rewrites);
        var block = store.Logs[sent.Lane].Find(sent.Before, ref last.Address);
        number = block?.CountUpTo(sent.Before) ?? 0;
        if (block?.End != sent.Place with { Index = Place.End } || number == block.Messages.Length) session.Losses.AddOverflow();
        else if (block.Messages[number].Index != sent.Place.Index) return null; // It was erased.
        else if (!session.Subscriptions.MayGet(block.Messages[number].Topic)) return null;
        else if (block.Check(ref block.Messages[number], context) is null) session.Losses.AddRejected("protection");
        else return block;
        return null;
    }
}

using Massif.Broker.Queues;
using Massif.Contracts;

namespace Massif.Broker.Sessions;

/// <summary>The retained messages that new subscriptions have yet to get. It holds only names, and those of one filter at a time.</summary>
internal sealed class RetainedBacklog(BrokerContext context, MessageStore store, SubscriptionSet subscriptions, Losses losses)
{
    private const int StepCost = 256; // A message may need its signature verified.

    private readonly LinkedList<(Subscription Via, Place UpTo)> _order = [];
    private readonly Dictionary<string, LinkedListNode<(Subscription Via, Place UpTo)>> _due = []; // By filter.
    private Queue<string>? _names;

    /// <summary>Gets the subscription that <see cref="Take"/> serves; null if it must not be called.</summary>
    public Subscription? Next => context.Retained.Ready && !context.WithholdsOrdered ? _order.First?.Value.Via : null;

    public bool Contains(string filter) => _due.ContainsKey(filter);

    /// <summary>Returns whether a subscription may have got the values from before a block, because the gateway lagged.</summary>
    public bool IsOutdatedBy(MessageBlock block, Subscription via) => !block.IsDirect && block.End.Position > via.Since.Position
        && (!_due.TryGetValue(via.Name, out var node) || (node == _order.First && _names is not null));

    /// <summary>Adds a subscription. What is retained after a place reaches it through its queue, behind any older messages.</summary>
    public void Add(Subscription via, Place upTo)
    {
        Remove(via.Name);
        _due[via.Name] = _order.AddLast((via, upTo));
    }

    public void Remove(string filter)
    {
        if (!_due.Remove(filter, out var node)) return;
        if (node == _order.First) _names = null;
        _order.Remove(node);
    }

    /// <summary>Moves on by one topic name, and returns its message if that is to be sent.</summary>
    public MessageBlock? Take(ref int budget)
    {
        var (via, upTo) = _order.First!.Value;
        budget -= StepCost;
        _names ??= new(context.Retained.Matching(via.Filter));
        var block = _names.TryDequeue(out var name) ? Find(name, via, ref budget) : null;
        if (_names.Count == 0) Remove(via.Name);
        var queuedAfter = Math.Max(upTo.Position, store.Logs[Lane.Bulk].CompleteAfter); // A fetched message can have any time.
        var isQueued = block?.End.IsAfter(upTo) == true && block.End.Position > queuedAfter
            && context.Table.Topics[block.Messages[0].Topic].Tolerate != TopicTolerance.Crash;
        return isQueued ? null : block;
    }

    /// <summary>Returns the current retained message of a topic name if a subscription selects it.</summary>
    public MessageBlock? Find(string name, Subscription via)
    {
        var budget = 0;
        return Find(name, via, ref budget);
    }

    private MessageBlock? Find(string name, Subscription via, ref int budget)
    {
        if (context.Retained.Find(name) is not { Messages: [var message] } block || !subscriptions.MayGet(message.Topic)) return null;
        if ((via.NoLocal && subscriptions.IsOwn(message.Route)) || via.Where?.HoldsForRetained(block, ref budget) == false) return null;
        if (block.Check(ref block.Messages[0], context) is not null) return block;
        losses.AddRejected("protection");
        return null;
    }
}

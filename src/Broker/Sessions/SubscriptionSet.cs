using Massif.Broker.Queues;
using Massif.Contracts;

namespace Massif.Broker.Sessions;

/// <summary>The subscriptions of a session. A message matches only while the current table gives the client the right to it (B5).</summary>
internal sealed class SubscriptionSet(BrokerContext context, string client, string clientId)
{
    /// <summary>Results of <see cref="Match"/> that are no QoS. A condition cannot be evaluated for a crash-tolerant message.</summary>
    public const int NoMatch = -2, Undecidable = -1;

    private readonly Dictionary<int, Subscription[]> _candidates = []; // By the index of the topic.
    private bool[] _isIgnored = [];
    private TopicTable? _table;

    public IReadOnlyList<Subscription> All
    {
        get;
        set => (field, _table, ForLosses) = (value, null, value.FirstOrDefault(one => one.Matches(Topic.Lost)));
    } = [];

    /// <summary>Gets the subscription that covers <c>$massif/lost</c>; null if there is none.</summary>
    public Subscription? ForLosses { get; private set; }

    /// <summary>Returns the number of the first message from <paramref name="number"/> on that is not known to be irrelevant.</summary>
    public int SkipIgnored(Message[] messages, int number)
    {
        UseCurrentTable();
        while (number < messages.Length && (messages[number].Topic < 0 || _isIgnored[messages[number].Topic])) number++;
        return number;
    }

    /// <summary>Returns the QoS at which a message is delivered, and adds the identifiers of the matching subscriptions.</summary>
    public int Match(int lane, MessageBlock block, int number, List<uint> identifiers)
    {
        ref readonly var message = ref block.Messages[number];
        var (route, qos) = (message.Route, NoMatch);
        identifiers.Clear();
        foreach (var one in CandidatesFor(message.Topic))
        {
            if (!one.Matches(route.TopicName) || (one.NoLocal && route.Client == client && route.ClientId == clientId)) continue;
            if (!block.End.IsAfter(block.IsDirect ? Place.AtTime(one.SinceDirect) : one.Since)) continue;
            if (one.Where is not null && block.IsDirect) qos = Math.Max(qos, Undecidable);
            if (one.Where is { } where && (block.IsDirect || !where.Holds(lane, block, number))) continue;
            qos = Math.Max(qos, Math.Min(one.Qos, message.Qos));
            if (one.Identifier != 0) identifiers.Add(one.Identifier);
        }

        return qos;
    }

    /// <summary>Removes the subscriptions that cover no permitted topic, and returns whether there were any.</summary>
    public bool RemoveForbidden()
    {
        var before = All.Count;
        All = [.. All.Where(one => one.IsAllowed(context.Table, client))];
        return All.Count < before;
    }

    private Subscription[] CandidatesFor(int topic)
    {
        UseCurrentTable();
        if (_candidates.TryGetValue(topic, out var found)) return found;
        found = context.Table.MaySubscribe(topic, client) ? Covering(context.Table.Topics[topic].Name) : [];
        if (found.Length == 0) _isIgnored[topic] = true;
        else _candidates[topic] = found;
        return found;
    }

    private Subscription[] Covering(string topic) => [.. All.Where(one => TopicFilter.Overlap(one.Filter, topic))];

    private void UseCurrentTable()
    {
        if (_table == context.Table) return;
        (_table, _isIgnored) = (context.Table, new bool[context.Table.Topics.Count]);
        _candidates.Clear();
    }
}

namespace Massif.Simulation.Mqtt;

/// <summary>A message as its publisher knows it.</summary>
internal readonly record struct Publication(string Client, string Topic, string Payload);

/// <summary>A message as a subscriber receives it. A crash-tolerant one has the position 0.</summary>
internal readonly record struct ReceivedMessage(Publication Message, string Id, ulong Position);

/// <summary>Compares what subscribers receive with what was published, and with each other.</summary>
internal sealed class MessageChecker(Trace trace) : IMessageObserver
{
    private readonly HashSet<Publication> _published = [], _acknowledged = [];
    private readonly List<ReceivedMessage> _sequence = [];
    private readonly HashSet<string> _lackDirect = [.. TopicPlan.Subscribers];
    private readonly HashSet<(string Subscriber, Publication Message)> _owed = []; // Crash-tolerant: neither received nor before a gap.
    private readonly Dictionary<string, OrderedDictionary<string, ReceivedMessage>> _received =
        TopicPlan.Subscribers.ToDictionary(name => name, _ => new OrderedDictionary<string, ReceivedMessage>());

    /// <summary>Gets or sets the position of the revocation in the feed; null until it is ordered.</summary>
    public ulong? RevokedAt { get; set; }

    public int Published => _published.Count;

    /// <summary>Gets whether a subscriber has no crash-tolerant message yet, or lacks one without knowing it.</summary>
    public bool LacksDirect => _lackDirect.Count > 0 || _owed.Count > 0;

    public void OnPublished(Publication message)
    {
        _published.Add(message);
        if (message.Topic == TopicPlan.Crash) _owed.UnionWith(TopicPlan.Subscribers.Select(name => (name, message)));
    }

    public void OnCrashGap(string subscriber) => _owed.RemoveWhere(one => one.Subscriber == subscriber);

    public void OnAcknowledged(Publication message) => _acknowledged.Add(message);

    public void OnReceived(string subscriber, ReceivedMessage next)
    {
        var received = _received[subscriber];
        trace.Add(0x900, Array.IndexOf(TopicPlan.Subscribers, subscriber), next.Position, (ulong)received.Count);
        if (trace.IsRead) trace.Write($"{subscriber} receives {next}");
        Demand.That(_published.Contains(next.Message), "OnlyPublished", $"{subscriber} receives {next}");
        if (next.Message.Topic == TopicPlan.Crash)
        {
            _lackDirect.Remove(subscriber);
            _owed.Remove((subscriber, next.Message));
        }
        else if (!received.TryAdd(next.Id, next))
        {
            Demand.That(received[next.Id] == next, "SameSequence", $"{subscriber} receives {next} after {received[next.Id]}");
        }
        else if (subscriber == TopicPlan.Revoked)
        {
            var isForbidden = next.Message.Topic == TopicPlan.Bulk && next.Position > RevokedAt;
            Demand.That(!isForbidden, "Revocation", $"{subscriber} receives {next}, and lost the right at {RevokedAt}");
        }
        else
        {
            if (received.Count > _sequence.Count) _sequence.Add(next);
            var expected = _sequence[received.Count - 1];
            Demand.That(next == expected, "SameSequence", $"{subscriber} receives {next} where another received {expected}");
        }
    }

    /// <summary>Returns what has not arrived yet; null if everything has.</summary>
    public string? Missing()
    {
        var ordered = _acknowledged.Where(one => one.Topic != TopicPlan.Crash);
        if (ordered.Except(_sequence.Select(one => one.Message)).ToList() is [var lost, ..])
            return $"{lost} was acknowledged, and no subscriber has it";
        foreach (var (subscriber, received) in _received)
        {
            bool IsDue(ReceivedMessage one) => subscriber != TopicPlan.Revoked || one.Message.Topic != TopicPlan.Bulk;
            if (!received.Values.Where(IsDue).SequenceEqual(_sequence.Where(IsDue)))
                return $"{subscriber} has {received.Count} of {_sequence.Count} messages";
        }

        if (_owed.Count > 0) return $"{_owed.First()} is lost without a report";
        return LacksDirect ? $"{_lackDirect.First()} has no crash-tolerant message" : null;
    }
}

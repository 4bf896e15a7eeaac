namespace Massif.Simulation.Mqtt;

/// <summary>Demands that every subscriber receives a message only after its causes.</summary>
/// <remarks>
/// Each publisher is one application with the subscriber of the same number. The causes of its message are all that it has received
/// before, and its own earlier messages of the same class. Causes of causes need no list, because they were checked in their turn.
/// </remarks>
internal sealed class CausalChecker(Trace trace, IReadOnlyList<string> subscribers) : IMessageObserver
{
    public const string Property = "Causal";

    private readonly OrderedDictionary<Publication, Publication[]> _causes = [];
    private readonly Dictionary<string, List<Publication>> _received = subscribers.ToDictionary(name => name, _ => new List<Publication>());

    /// <summary>Gets how many messages were published right after one of the other publisher was received.</summary>
    public int Replies { get; private set; }

    public void OnPublished(Publication message)
    {
        var seen = _received[subscribers[Array.IndexOf(TopicPlan.Publishers, message.Client)]];
        var own = _causes.Keys.Where(one => one.Client == message.Client && IsUrgent(one) == IsUrgent(message));
        _causes.Add(message, [.. seen, .. own]);
        if (seen is [.., var last] && last.Client != message.Client) Replies++;
    }

    public void OnAcknowledged(Publication message)
    {
    }

    public void OnReceived(string subscriber, ReceivedMessage next)
    {
        var received = _received[subscriber];
        trace.Add(0x901, Array.IndexOf(TopicPlan.Subscribers, subscriber), next.Position, (ulong)received.Count);
        if (trace.IsRead) trace.Write($"{subscriber} receives {next}");
        Demand.That(_causes.TryGetValue(next.Message, out var causes), "OnlyPublished", $"{subscriber} receives {next}");
        foreach (var cause in causes!)
            Demand.That(received.Contains(cause), Property, $"{subscriber} receives {next.Message} before its cause {cause}");
        if (!received.Contains(next.Message)) received.Add(next.Message);
    }

    public void OnCrashGap(string subscriber)
    {
    }

    /// <summary>Returns what has not arrived yet; null if everything has.</summary>
    public string? Missing() => _received.Where(one => one.Value.Count < _causes.Count)
        .Select(one => $"{one.Key} has {one.Value.Count} of {_causes.Count} messages").FirstOrDefault();

    private static bool IsUrgent(Publication message) => message.Topic == TopicPlan.Urgent;
}

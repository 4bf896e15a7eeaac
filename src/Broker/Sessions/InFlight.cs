using Massif.Broker.Queues;

namespace Massif.Broker.Sessions;

/// <summary>A message that was sent at QoS 1.</summary>
/// <param name="Id">Its packet identifier.</param>
/// <param name="Lane">Its queue.</param>
/// <param name="Place">Its place there.</param>
/// <param name="Lost">The losses that it reports.</param>
internal readonly record struct SentMessage(ushort Id, int Lane, Place Place, LossCounts Lost)
{
    /// <summary>Gets the cursor from which it is the next message.</summary>
    public Place Before => Place.Index > 0 ? Place with { Index = (ushort)(Place.Index - 1) }
        : new(Place.Time, Place.Position - 1, Place.End);
}

/// <summary>The messages that a subscriber has not acknowledged yet. Packet identifiers are assigned in sequence.</summary>
internal sealed class InFlight
{
    public const int MessagesMax = 1024;

    private readonly Queue<SentMessage> _sent = [];
    private readonly HashSet<ushort> _early = []; // Acknowledged before an older one.

    public ushort NextId { get; private set; } = 1;

    public int Count => _sent.Count - _early.Count;

    public bool IsFull => _sent.Count >= MessagesMax;

    public IEnumerable<SentMessage> All => _sent.Where(one => !_early.Contains(one.Id));

    public void Add(int lane, Place place, LossCounts lost)
    {
        _sent.Enqueue(new(NextId, lane, place, lost));
        NextId = (ushort)((NextId % ushort.MaxValue) + 1);
    }

    public bool Contains(ushort id) =>
        _sent.TryPeek(out var oldest) && (id - oldest.Id + ushort.MaxValue) % ushort.MaxValue < _sent.Count && !_early.Contains(id);

    /// <summary>Removes a message, and returns whether it was in flight.</summary>
    public bool Remove(ushort id)
    {
        if (!Contains(id)) return false;
        if (_sent.Peek().Id != id) return _early.Add(id);
        do _sent.Dequeue();
        while (_early.Count > 0 && _early.Remove(_sent.Peek().Id));
        return true;
    }
}

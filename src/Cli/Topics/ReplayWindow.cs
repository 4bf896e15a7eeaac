using Massif.Contracts;

namespace Massif.Cli;

/// <summary>Detects replayed messages in bounded memory. Recent ones may arrive in any order, as on crash-tolerant topics.</summary>
/// <param name="size">How many messages it remembers. Of older ones, it keeps the highest number per topic and publisher.</param>
internal sealed class ReplayWindow(int size = 100_000)
{
    private readonly HashSet<MessageOrigin> _seen = [];
    private readonly Queue<(string Topic, MessageOrigin Origin)> _order = [];
    private readonly Dictionary<(string Topic, string Publisher), long> _floors = [];

    /// <summary>Remembers a verified message of a topic in the table. Returns false if it may have been seen before.</summary>
    public bool Add(string topic, MessageOrigin origin)
    {
        if (origin.Number <= _floors.GetValueOrDefault((topic, origin.Publisher), -1) || !_seen.Add(origin)) return false;
        _order.Enqueue((topic, origin));
        if (_order.Count <= size) return true;
        var oldest = _order.Dequeue();
        _seen.Remove(oldest.Origin);
        var key = (oldest.Topic, oldest.Origin.Publisher);
        _floors[key] = Math.Max(_floors.GetValueOrDefault(key), oldest.Origin.Number);
        return true;
    }
}

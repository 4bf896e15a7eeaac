using Massif.Domain;

namespace Massif.Reb.Relay;

/// <summary>How much each neighbor has recently added to one outgoing queue of a relay.</summary>
internal sealed class RecentTraffic
{
    private const int WindowBytes = 8 * 1024 * 1024; // The size of a queue. Older traffic counts half with each further window.
    private const int MinFrameBytes = 128; // A queue also limits its frames, to one for every so many bytes.

    private readonly Dictionary<NodeIndex, long> _bytes = [];
    private long _total;

    /// <summary>Returns whether a neighbor has sent more than a quarter of it.</summary>
    public bool IsHeavy(NodeIndex from) => _bytes.GetValueOrDefault(from) > _total / 4;

    /// <summary>Records a frame that was queued.</summary>
    public void Add(NodeIndex from, int length)
    {
        var charge = Math.Max(length, MinFrameBytes);
        _bytes[from] = _bytes.GetValueOrDefault(from) + charge;
        _total += charge;
        if (_total < 2 * WindowBytes) return;
        foreach (var neighbor in _bytes.Keys.ToArray()) _bytes[neighbor] /= 2;
        _total = _bytes.Values.Sum();
    }
}

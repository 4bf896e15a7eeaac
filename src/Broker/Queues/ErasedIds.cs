using Massif.Contracts;
using Massif.Events;

namespace Massif.Broker;

/// <summary>The events and alarms of one tenant that a gateway must remove from its stores.</summary>
public sealed class ErasedIds
{
    private readonly Dictionary<EventId, List<ErasedBatchBits>> _batches = []; // By the ID of the first event.
    private readonly HashSet<string> _alarms = new(StringComparer.Ordinal);

    /// <summary>Gets the number of batches and alarms.</summary>
    public int Count => _batches.Count + _alarms.Count;

    /// <summary>Adds a redaction that f + 1 cores attest.</summary>
    public void Add(GatewayErasurePage page)
    {
        _alarms.UnionWith(page.Alarms);
        foreach (var batch in page.Batches)
        {
            var first = new EventId(batch.Edge, batch.Incarnation, batch.Seq, 0);
            if (!_batches.TryAdd(first, [batch])) _batches[first].Add(batch);
        }
    }

    /// <summary>Returns whether any event is erased from the batch of an event.</summary>
    public bool Touches(EventId id) => _batches.ContainsKey(id with { Index = 0 });

    /// <summary>Returns whether an event is erased.</summary>
    public bool Contains(EventId id) =>
        _batches.TryGetValue(id with { Index = 0 }, out var parts) && parts.Exists(part => part.Has(id.Index));

    /// <summary>Returns whether a text is the ID of an erased event, or of an alarm that has lost events or links.</summary>
    public bool Contains(string id) => _alarms.Contains(id) || (EventId.TryParse(id, out var parsed) && Contains(parsed));
}

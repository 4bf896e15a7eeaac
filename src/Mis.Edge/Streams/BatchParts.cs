using Massif.Events;
using Massif.Reb.Protocol;
using Massif.Reb.Source;

namespace Massif.Mis.Edge;

/// <summary>Writes events of the open batch to the spool ahead of it, so that they can be acknowledged (B10, H2).</summary>
/// <remarks>A sender with few messages in flight would otherwise force a small batch on all cores for each round trip.</remarks>
internal sealed class BatchParts(SourceHost source)
{
    private readonly BatchBuilder _next = new();
    private long _written, _writtenBefore; // The second is the number of parts before the open batch.

    /// <summary>Gets the number of the part that will have the last event; null if no event waits for one.</summary>
    /// <remarks>If the batch is closed first, that part follows it in the spool, so its sync still covers the event.</remarks>
    public long? Next => _next.Count > 0 ? _written + 1 : null;

    /// <summary>Gets the number of the part that has or will have the last event; null if the open batch has given it none.</summary>
    public long? Last => Next ?? (_written > _writtenBefore ? _written : null);

    /// <summary>Gets the number of the last durable part.</summary>
    public long Durable => _written - (source.IsSyncingPart ? 1 : 0);

    /// <summary>Adds the events that the last run left in parts to an empty batch.</summary>
    public static void Recover(SourceHost source, BatchBuilder batch)
    {
        foreach (var part in source.OpenParts)
        {
            Invariant.Holds(BatchReader.TryOpen(part, out var events, out _));
            foreach (var view in events) Invariant.Holds(batch.TryAdd(view));
        }
    }

    /// <summary>Adds an event that the open batch has taken.</summary>
    public void Add(in EventView view) => Invariant.Holds(_next.TryAdd(view));

    /// <inheritdoc cref="Add(in EventView)" />
    public void Add(EventDraft draft) => Invariant.Holds(_next.TryAdd(draft));

    /// <summary>Writes the next part, if it has an event. The last one must be durable.</summary>
    public void Write(long trusted)
    {
        if (_next.Count == 0) return;
        source.AppendPart(_next.Build(), trusted);
        _written++;
        _next.Reset();
    }

    /// <summary>The batch was closed.</summary>
    public void OnClosed()
    {
        _next.Reset();
        _writtenBefore = _written;
    }
}

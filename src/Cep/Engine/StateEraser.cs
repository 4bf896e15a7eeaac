using Massif.Events;

namespace Massif.Cep;

/// <summary>Removes erased events from the state of the rules, with the keys that only they had. It raises no alarm.</summary>
/// <param name="state">The state, which has adopted its rules.</param>
/// <param name="isErased">Returns whether an event is erased.</param>
internal sealed class StateEraser(EngineState state, Func<EventId, bool> isErased)
{
    /// <param name="deleted">The stored alarms that this erasure has deleted.</param>
    /// <param name="isStored">Returns whether an alarm is stored. One that an exception holds back is not.</param>
    public void Run(IReadOnlySet<AlarmId> deleted, Func<AlarmId, bool> isStored)
    {
        var edges = new StreamEdges(state.Streams);
        foreach (var table in state.Tables) table.Erase(IsErased, edges);
        foreach (var open in state.Open.All.ToList())
        {
            open.Events.RemoveAll(IsErased);
            // Its next revision would bring the key back. Events that remain have the same key, and may do that.
            var isGone = deleted.Contains(open.Id) || (IsErased(open.Latest) && !isStored(open.Id));
            if (isGone && open.Events.Count == 0) state.Open.Remove(open);
        }

        state.Instances.Erase(isErased);
    }

    private bool IsErased(Occurrence item)
    {
        if (state.Streams.EvidenceOf(item.Stream) is { } counted) return counted.Events.Any(isErased);
        var stream = state.Streams[item.Stream].Stream;
        return isErased(new(stream.Edge, stream.Incarnation, item.Seq, item.Index));
    }
}

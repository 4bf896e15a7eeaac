using Massif.Events;

namespace Massif.Cep;

/// <summary>Removes erased events from the state of the rules, with the keys that only they had. It raises no alarm.</summary>
/// <param name="state">The state, which has adopted its rules.</param>
/// <param name="isErased">Returns whether an event is erased.</param>
internal sealed class StateEraser(EngineState state, Func<EventId, bool> isErased)
{
    /// <summary>Returns the open alarms that had erased events which no revision lists yet.</summary>
    /// <param name="unkeyed">The stored alarms that this erasure has deleted, or whose keys it has shortened.</param>
    public List<AlarmId> Run(IReadOnlySet<AlarmId> unkeyed)
    {
        var edges = new StreamEdges(state.Streams);
        var changed = new List<AlarmId>();
        foreach (var table in state.Tables) table.Erase(IsErased, edges);
        foreach (var open in state.Open.All.ToList())
        {
            var hadErased = open.Events.RemoveAll(IsErased) > 0;
            if (hadErased) changed.Add(open.Id);
            // Its next revision would bring the key back. Events that remain have the same key, and may do that.
            var isTouched = hadErased || unkeyed.Contains(open.Id) || IsErased(open.Latest);
            if (isTouched && open.Events.Count == 0) state.Open.Remove(open);
        }

        state.Instances.Erase(isErased);
        return changed;
    }

    private bool IsErased(Occurrence item)
    {
        if (state.Streams.EvidenceOf(item.Stream) is { } counted) return counted.Events.Any(isErased);
        var stream = state.Streams[item.Stream].Stream;
        return isErased(new(stream.Edge, stream.Incarnation, item.Seq, item.Index));
    }
}

using Massif.Client;
using Massif.Contracts;
using Massif.Events;

namespace Massif.Admin;

/// <summary>Divides alarms and events among requests that each fit a decision and a record.</summary>
internal static class KeepRequests
{
    /// <summary>The estimated size of an event in a record.</summary>
    public const int EventBytes = 1024;

    /// <summary>Stands for the edge in the ID of a lost event whose real ID is unknown. No node can have this name.</summary>
    public const string UnknownEdge = "(unlisted)";

    private const int MaxListed = 8_000, MaxRanges = 8_000, MaxRangeText = 350_000, MaxPlaceholders = 2_000;
    private const int MaxBytes = 12 * 1024 * 1024;

    // The highest index means "to the end of the batch", and the cores count such a range as one event if the batch is lost.
    private const int RangeEvents = BatchBuilder.EventsMax - 1;

    /// <summary>Returns groups of alarms whose listed events leave space for others in a record.</summary>
    public static IEnumerable<List<AlarmInfo>> Group(IEnumerable<AlarmInfo> alarms)
    {
        var (group, listed) = (new List<AlarmInfo>(), 0);
        foreach (var alarm in alarms)
        {
            if (group.Count == KeepRequest.MaxAlarms || (group.Count > 0 && listed + alarm.Events.Count > MaxListed))
            {
                yield return group;
                (group, listed) = ([], 0);
            }

            group.Add(alarm);
            listed += alarm.Events.Count;
        }

        if (group.Count > 0) yield return group;
    }

    /// <summary>Returns the further events of each request; there is at least one request.</summary>
    /// <param name="events">IDs with the sizes of their events.</param>
    /// <param name="listed">How many events the alarms list. Each record has those.</param>
    /// <param name="lacking">How many events are lost. They get placeholder IDs, so that the manifest counts them as missing.</param>
    public static List<List<string>> Split(IEnumerable<KeyValuePair<string, int>> events, int listed, long lacking)
    {
        var (parts, bytes, text) = (new List<List<(EventId First, EventId Last)>> { new() }, (long)listed * EventBytes, 0);
        var sorted = events.Select(one => (Id: EventId.Parse(one.Key), Text: one.Key.Length, Bytes: one.Value))
            .OrderBy(one => one.Id.Edge, StringComparer.Ordinal).ThenBy(one => (one.Id.Incarnation, one.Id.Seq, one.Id.Index));
        foreach (var (id, length, size) in sorted)
        {
            if (parts[^1].Count > 0 && (bytes + size > MaxBytes || text > MaxRangeText || parts[^1].Count == MaxRanges))
            {
                parts.Add([]);
                (bytes, text) = ((long)listed * EventBytes, 0);
            }

            bytes += size;
            if (parts[^1] is [.., var (first, last)] && id == last with { Index = last.Index + 1 } && id.Index < RangeEvents)
            {
                parts[^1][^1] = (first, id);
                continue;
            }

            parts[^1].Add((id, id));
            text += (2 * length) + 8;
        }

        for (var seq = 1UL; lacking > 0 && seq <= MaxPlaceholders; seq++, lacking -= RangeEvents)
            parts[^1].Add((new(UnknownEdge, 0, seq, 0), new(UnknownEdge, 0, seq, (int)Math.Min(lacking, RangeEvents) - 1)));
        return parts.ConvertAll(part => part.ConvertAll(one => one.First == one.Last ? $"{one.First}" : $"{one.First}..{one.Last}"));
    }
}

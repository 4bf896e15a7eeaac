using Massif.Domain;
using Massif.Events;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Telemetry;

namespace Massif.Replicated.Feeds;

/// <summary>Knows the deadlines of an epoch, and counts the events of each edge that miss them. It has no replicated state.</summary>
internal sealed class LateEvents
{
    private readonly Dictionary<StreamClass, int> _deadlines;
    private readonly Dictionary<ushort, Counters.Counter> _ofEdges;
    private readonly BatchUnpacker _unpacker = new();

    public LateEvents(DomainDescription domain, Counters counters)
    {
        _deadlines = domain.Channels.Select(channel => channel.Class).Distinct().ToDictionary(one => one, domain.DeadlineOf);
        _ofEdges = domain.Edges.ToDictionary(
            edge => edge.Index.Value, edge => counters.Of($"massif_events_late_total{{edge=\"{edge.Id}\"}}"));
    }

    /// <summary>Returns the deadline of a class in milliseconds; 0 if the domain has no channel of that class.</summary>
    public int DeadlineOf(StreamClass stream) => _deadlines.GetValueOrDefault(stream);

    /// <summary>Counts the late events of an ordered batch.</summary>
    public void Count(in OutputItemHead head, ReadOnlySpan<byte> payload)
    {
        if (!_ofEdges.TryGetValue(head.Source.Stream.Source, out var counter)) return;
        counter.Add(_unpacker.CountLate(payload, head.UnpackedLength, Lateness.CutoffOf(head.Time, head.DeadlineMilliseconds)));
    }
}

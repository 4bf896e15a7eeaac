using System.Runtime.InteropServices;
using Massif.Events;

namespace Massif.Cep;

/// <summary>Collects the <see cref="ErasedTraces"/> of some events of one batch.</summary>
public sealed class TraceCollector
{
    private readonly Sightings _sightings = new();
    private readonly HashSet<ulong> _digests = [], _hosts = [], _addressesOfHosts = [];
    private long _first = EventTime.Max, _last = EventTime.Min;

    /// <inheritdoc cref="CorrelationLimits.CountsByArrival"/>
    public bool CountsByArrival { get; init; }

    /// <summary>Adds a valid event.</summary>
    public void Add(in EventView view)
    {
        var arrival = EventTime.ArrivalOf(view); // What the rules stored before an upgrade has this time.
        var counted = CountsByArrival ? arrival : EventTime.Of(view);
        _first = Math.Min(_first, Math.Min(counted, arrival));
        _last = Math.Max(_last, Math.Max(counted, arrival));
        if (view.Stored(EventField.UserName) is { IsEmpty: false } user)
            _digests.Add(ErasedTraces.OfUser(EventText.Decode(user)));

        _sightings.Clear();
        _sightings.Read(view, Sightings.SourceOf(view), channel: 0, isSample: true);
        for (var rest = _sightings.Bytes; Sightings.TryTake(ref rest, out var seen, out var names);)
        {
            var (name, detail) = (EventText.Decode(names[..seen.NameLength]), EventText.Decode(names[seen.NameLength..]));
            var link = ErasedTraces.OfLink(EntityLinks.NameOf(seen.Source, name, detail), seen.Address.ToString());
            var isOfHost = seen.Source is LinkSource.Host or LinkSource.Sender;
            (isOfHost ? _addressesOfHosts : _digests).Add(link);
            if (isOfHost) _hosts.Add(ErasedTraces.OfHost(name));
        }
    }

    /// <summary>Returns the traces.</summary>
    /// <param name="agreedTime">That of the batch, at which the rules count an event whose edge's clock is ahead.</param>
    public ErasedTraces Finish(long agreedTime)
    {
        // One event can list many addresses of its host.
        var ofHosts = _digests.Count + _addressesOfHosts.Count <= ErasedTraces.MaxDigests ? _addressesOfHosts : _hosts;
        ulong[] digests = [.. _digests.Concat(ofHosts).Order()];
        return new(Math.Min(_first, agreedTime), _last, MemoryMarshal.AsBytes<ulong>(digests).ToArray());
    }
}

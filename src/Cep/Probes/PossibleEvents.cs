using Massif.Events;
using Massif.Query;

namespace Massif.Cep.Probes;

/// <summary>Finds which of the events of a probe an event is. Many events have the same header, which decides most of that.</summary>
public sealed class PossibleEvents
{
    private readonly (int Number, Condition OfHeader, Condition? BeyondHeader)[] _events;
    private readonly bool _isHeaderKnown;

    /// <summary>Creates it for all events of a probe.</summary>
    public PossibleEvents(Probe probe) =>
        _events = [.. probe.Events.Select((one, number) => (number, one.Condition.OfHeader(), one.Condition.BeyondHeader()))];

    private PossibleEvents((int, Condition, Condition?)[] events) => (_events, _isHeaderKnown) = (events, true);

    /// <summary>Gets whether no event is possible.</summary>
    public bool IsEmpty => _events.Length == 0;

    /// <summary>Returns those that are possible with the header of this event. The result is only for events with such a header.</summary>
    public PossibleEvents With(in EventView view)
    {
        var possible = new List<(int, Condition, Condition?)>();
        foreach (var one in _events)
            if (one.OfHeader.Holds(view)) possible.Add(one);
        return new([.. possible]);
    }

    /// <summary>Returns the number of the first one whose condition is true; null if there is none.</summary>
    public int? NumberOf(in EventView view)
    {
        foreach (var (number, ofHeader, beyondHeader) in _events)
            if ((_isHeaderKnown || ofHeader.Holds(view)) && beyondHeader?.Holds(view) != false) return number;
        return null;
    }
}

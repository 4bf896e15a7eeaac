namespace Massif.Events;

/// <summary>One of the two times of an event.</summary>
public enum EventClock : byte
{
    /// <summary><see cref="EventView.ArrivalTime"/>, which a live source cannot choose.</summary>
    Arrival,

    /// <summary><see cref="EventView.OwnTime"/>.</summary>
    Own,
}

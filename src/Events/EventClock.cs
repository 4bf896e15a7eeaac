namespace Massif.Events;

/// <summary>One of the times of an event.</summary>
public enum EventClock : byte
{
    /// <summary><see cref="EventView.ArrivalTime"/>, which a live source cannot choose.</summary>
    Arrival,

    /// <summary><see cref="EventView.OwnTime"/>, also if it lies in the future. Holds use it, and searches below feature level 5.</summary>
    Own,

    /// <summary><see cref="EventView.EventTime"/>. A search on this clock also orders its events by it, instead of by the feed.</summary>
    Event,
}

namespace Massif.Client;

/// <summary>The time of an event by which a search selects its range, counts intervals and orders its results.</summary>
public enum SearchClock
{
    /// <summary>When it happened: <c>@timestamp</c>, or its arrival if that lies in the future.</summary>
    /// <remarks>Below feature level 5, it is always <c>@timestamp</c>, and results are in the order of arrival.</remarks>
    Event,

    /// <summary>When an edge received the event: <c>event.created</c>.</summary>
    Arrival,
}

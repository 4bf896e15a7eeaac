namespace Massif.Events;

/// <summary>A fixed number of places for events in their binary form, with a fixed memory for all of them.</summary>
/// <remarks>One thread may fill further places while another one reads those that it knows to be filled.</remarks>
public sealed class EncodedEvents
{
    /// <summary>Memory of a place in bytes, without its event.</summary>
    public const int PlaceBytes = 88;

    private readonly EncodedEvent[] _places;
    private int _used;

    /// <summary>Creates empty places.</summary>
    /// <param name="places">The number of places.</param>
    /// <param name="bytesMax">Memory for all events together, in bytes.</param>
    public EncodedEvents(int places, int bytesMax)
    {
        var bytes = new byte[bytesMax];
        _places = [.. Enumerable.Range(0, places).Select(_ => new EncodedEvent(bytes))];
    }

    /// <summary>Gets the event of a place that <see cref="TrySet"/> has filled. It may only be read, until <see cref="Clear"/>.</summary>
    public EncodedEvent this[int place] => _places[place];

    /// <summary>Copies the event of a draft to a place. False if the memory is used up.</summary>
    public bool TrySet(int place, EventDraft draft)
    {
        ArgumentNullException.ThrowIfNull(draft);
        var one = _places[place];
        if (!one.TrySet(draft, _used)) return false;
        _used += one.Length;
        return true;
    }

    /// <summary>Makes the memory free for other events.</summary>
    public void Clear() => _used = 0;
}

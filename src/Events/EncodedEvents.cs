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

    /// <summary>Gets the event of a place that was filled. It may only be read, until <see cref="Clear"/>.</summary>
    public EncodedEvent this[int place] => _places[place];

    /// <summary>Copies the event of a draft to a place. False if the memory is used up.</summary>
    public bool TrySet(int place, EventDraft draft)
    {
        var one = _places[place];
        if (!one.TrySet(draft, _used)) return false;
        _used += one.Length;
        return true;
    }

    /// <summary>
    /// Copies an event of a batch that was opened without its raw lines. False if the event is invalid, if it was made of a line with
    /// another length, or if the memory is used up.
    /// </summary>
    /// <param name="place">The place.</param>
    /// <param name="view">The event.</param>
    /// <param name="raw">Its raw line.</param>
    /// <param name="words">The words of its header.</param>
    public bool TrySet(int place, in EventView view, ReadOnlySpan<byte> raw, in HeaderWords words)
    {
        var one = _places[place];
        if (view.RawLength != raw.Length || !view.IsValid) return false;
        // A draft takes these out of the values, so they must not overlap.
        if (view.Tags.Length + view.Stored(EventField.Channel).Length + view.AttributeBytes.Length > view.Values.Length) return false;
        if (!one.TrySet(view, raw, words, _used)) return false;
        _used += one.Length;
        return true;
    }

    /// <summary>Makes the memory free for other events.</summary>
    public void Clear() => _used = 0;
}

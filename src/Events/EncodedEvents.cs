namespace Massif.Events;

/// <summary>A fixed number of places for events in their binary form, with a fixed memory for all of them.</summary>
/// <remarks>One thread may fill further places while another one copies those that it knows to be filled.</remarks>
/// <param name="places">The number of places.</param>
/// <param name="bytesMax">Memory for all events together, in bytes.</param>
public sealed class EncodedEvents(int places, int bytesMax)
{
    /// <summary>Memory of a place in bytes, without its event.</summary>
    public const int PlaceBytes = 56;

    private readonly byte[] _bytes = new byte[bytesMax];
    private readonly (int At, EventOutline Outline)[] _places = new (int, EventOutline)[places];
    private int _used;

    /// <summary>Copies the event of a draft to a place. False if the memory is used up.</summary>
    public bool TrySet(int place, EventDraft draft)
    {
        ArgumentNullException.ThrowIfNull(draft);
        ref var one = ref _places[place];
        one.Outline.Set(draft);
        if (one.Outline.Length > _bytes.Length - _used) return false;
        one.At = _used;
        one.Outline.Write(draft, _bytes.AsSpan(_used));
        _used += one.Outline.Length;
        return true;
    }

    /// <summary>Copies the event of a place that <see cref="TrySet"/> has filled.</summary>
    public void CopyTo(int place, EncodedEvent copy)
    {
        ArgumentNullException.ThrowIfNull(copy);
        ref readonly var one = ref _places[place];
        copy.Set(one.Outline, _bytes.AsSpan(one.At, one.Outline.Length));
    }

    /// <summary>Makes the memory free for other events.</summary>
    public void Clear() => _used = 0;
}

using Massif.Events;

namespace Massif.Client;

/// <summary>The last items that f + 1 replicas sent alike, to judge replicas that are later than others.</summary>
internal sealed class SettledItems
{
    /// <summary>Number of items that are remembered. Replicas that are further behind are not judged.</summary>
    public const int Max = 65_536;

    private readonly (FeedPlace Place, int Hash)[] _items = new (FeedPlace, int)[Max];
    private string? _last; // The text of the last item, because most replicas are compared with it.

    /// <summary>Gets the number of the next item, counted from 0.</summary>
    public long End { get; private set; }

    /// <summary>Gets the number of the oldest item that is remembered.</summary>
    public long Start => Math.Max(0, End - Max);

    /// <summary>Gets the place behind an item.</summary>
    public FeedPlace this[long number] => _items[number % Max].Place;

    /// <summary>Adds an item.</summary>
    public void Add(FeedPlace place, string? text)
    {
        _items[End++ % Max] = (place, HashOf(text));
        _last = text;
    }

    /// <summary>Returns whether an item had this text.</summary>
    public bool IsAlike(long number, string? text) =>
        number == End - 1 ? _last == text : _items[number % Max].Hash == HashOf(text);

    /// <summary>Returns the number of the first item behind a place.</summary>
    public long FirstBehind(FeedPlace place)
    {
        var (low, high) = (Start, End);
        while (low < high)
        {
            var middle = (low + high) / 2;
            if (this[middle] > place) high = middle;
            else low = middle + 1;
        }

        return low;
    }

    // The hashes of .NET begin with a random number of the process, so nobody can look for another text with the same one.
    private static int HashOf(string? text) => text?.GetHashCode(StringComparison.Ordinal) ?? 0;
}

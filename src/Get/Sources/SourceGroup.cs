using Massif.Events;

namespace Massif.Get.Sources;

/// <summary>Sources by their sender, so that the sender with the most of them loses one when there is no room. Not thread-safe.</summary>
/// <remarks>A sender is an address. An input of this machine, such as files, is a sender of its own.</remarks>
internal sealed class SourceGroup
{
    private readonly Dictionary<(IpAddress Address, int Input), Sender> _senders = [];

    // The one with the most sources first, and of equal ones the oldest.
    private readonly SortedSet<Sender> _bySize = new(Comparer<Sender>.Create(
        (one, other) => (other.Sources.Count, one.Number).CompareTo((one.Sources.Count, other.Number))));

    private long _lastNumber;

    /// <summary>Gets how many sources it has.</summary>
    public int Count { get; private set; }

    /// <summary>Gets all sources. Those of one sender are together, the one that has been idle longest first.</summary>
    public IEnumerable<Source> All => _senders.Values.SelectMany(sender => sender.Sources);

    /// <summary>Gets the source that goes first: of the sender with the most, the one that has been idle longest.</summary>
    public Source Spare => _bySize.Min!.Sources.First!.Value;

    /// <summary>Puts a source that has just spoken behind the others of its sender, and takes it from another group.</summary>
    public void Put(Source source)
    {
        if (source.Group == this)
        {
            var sources = source.Place.List!;
            sources.Remove(source.Place);
            sources.AddLast(source.Place);
            return;
        }

        source.Group?.Remove(source);
        if (_senders.TryGetValue(KeyOf(source), out var sender)) _bySize.Remove(sender);
        else _senders.Add(KeyOf(source), sender = new(++_lastNumber));
        sender.Sources.AddLast(source.Place);
        _bySize.Add(sender);
        source.Group = this;
        Count++;
    }

    /// <summary>Removes one of its sources.</summary>
    public void Remove(Source source)
    {
        var sender = _senders[KeyOf(source)];
        _bySize.Remove(sender);
        sender.Sources.Remove(source.Place);
        if (sender.Sources.Count > 0) _bySize.Add(sender);
        else _senders.Remove(KeyOf(source));
        source.Group = null;
        Count--;
    }

    private static (IpAddress, int) KeyOf(Source source) => (source.Name.Address, source.Name.Address == default ? source.Name.Input : 0);

    private sealed class Sender(long number)
    {
        public long Number => number;

        public LinkedList<Source> Sources { get; } = [];
    }
}

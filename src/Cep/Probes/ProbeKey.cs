using Massif.Events;

namespace Massif.Cep.Probes;

/// <summary>What a probe knows of one key.</summary>
/// <param name="name">The key, in the form of <see cref="KeyReader"/>.</param>
internal sealed class ProbeKey(byte[] name)
{
    /// <summary>Memory of one counted value in bytes.</summary>
    public const int ValueBytes = 8;

    private const int OwnBytes = 320; // The object, and its entries in the table, the list and the queue.

    private static readonly KeyComparer Comparer = new();

    private List<int>? _values; // Their hashes: two equal ones only delay an alert by one event.

    public byte[] Name => name;

    /// <summary>Gets the number of the state.</summary>
    public int State { get; private set; }

    /// <summary>Gets or sets how many events were counted in this state.</summary>
    public long Counted { get; set; }

    /// <summary>Gets or sets the event with which the key left the first state.</summary>
    public EncodedEvent? First { get; set; }

    /// <summary>Gets or sets the event with which it entered the present one, if its time-out is an alert.</summary>
    public EncodedEvent? Last { get; set; }

    /// <summary>Gets or sets until when it raises no alert.</summary>
    public long QuietUntil { get; set; } = long.MinValue;

    /// <summary>Gets or sets when its state ends; <see cref="long.MaxValue"/> if it can stay.</summary>
    public long Deadline { get; set; } = long.MaxValue;

    /// <summary>Gets or sets its place among the deadlines; null if it has none.</summary>
    public int? Place { get; set; }

    /// <summary>Gets or sets its place in the order of use.</summary>
    public LinkedListNode<ProbeKey>? Use { get; set; }

    /// <summary>Gets the memory of the key in bytes.</summary>
    public long Bytes => OwnBytes + name.Length + (First?.Length ?? 0) + (Last?.Length ?? 0) + ((_values?.Count ?? 0) * ValueBytes);

    /// <summary>Goes to a state.</summary>
    public void Enter(int state)
    {
        (State, Counted, Last, _values, Deadline) = (state, 0, null, null, long.MaxValue);
        if (state == 0) First = null;
    }

    /// <summary>Counts a value if it is a new one.</summary>
    public bool Count(ReadOnlySpan<byte> value)
    {
        _values ??= [];
        var hash = Comparer.GetHashCode(value);
        if (_values.Contains(hash)) return false;
        _values.Add(hash);
        Counted++;
        return true;
    }
}

using Massif.Events;
using Massif.Query;

namespace Massif.Cep.Probes;

/// <summary>What a probe knows of one key. <see cref="ProbeKeys"/> reuses the object and its buffers for later keys.</summary>
internal sealed class ProbeKey
{
    /// <summary>Memory of one counted value in bytes.</summary>
    public const int ValueBytes = 8;

    private const int OwnBytes = 320; // The object, and its entries in the table and the queue.
    private const int NameAlignment = 16; // Names of similar length share a buffer size.
    private const int ReusedValuesMax = 4;

    private byte[] _name = [];
    private int _nameLength;
    private EncodedEvent? _buffer; // Holds First; kept for reuse while First is null.
    private List<int>? _values; // Their hashes: two equal ones only delay an alert by one event.

    /// <summary>Gets the key, in the form of <see cref="KeyReader"/>.</summary>
    public ReadOnlySpan<byte> Name => _name.AsSpan(0, _nameLength);

    /// <summary>Gets the hash of the name.</summary>
    public int Hash { get; private set; }

    /// <summary>Gets the number of the state.</summary>
    public int State { get; private set; }

    /// <summary>Gets or sets how many events were counted in this state.</summary>
    public long Counted { get; set; }

    /// <summary>Gets the event with which the key left the first state.</summary>
    public EncodedEvent? First { get; private set; }

    /// <summary>Gets or sets the event with which it entered the present one, if its time-out is an alert.</summary>
    public EncodedEvent? Last { get; set; }

    /// <summary>Gets or sets whether it is the second of two with the same key, for events of another time.</summary>
    public bool IsSecond { get; set; }

    /// <summary>Gets or sets when its newest event happened, in nanoseconds since 1970 UTC.</summary>
    public long Happened { get; set; }

    /// <summary>Gets or sets when that event arrived. The key's other times are on this clock, and move with each newer event.</summary>
    public long Arrived { get; set; }

    /// <summary>Gets or sets until when it raises no alert.</summary>
    public long QuietUntil { get; set; } = long.MinValue;

    /// <summary>Gets or sets when its state ends; <see cref="long.MaxValue"/> if it can stay.</summary>
    public long Deadline { get; set; } = long.MaxValue;

    /// <summary>Gets or sets its number among the deadlines; null if it has none.</summary>
    public int? Number { get; set; }

    /// <summary>Gets or sets the key that was used before this one.</summary>
    public ProbeKey? Older { get; set; }

    /// <summary>Gets or sets the key that was used after this one.</summary>
    public ProbeKey? Newer { get; set; }

    /// <summary>Gets the memory of the key in bytes.</summary>
    public long Bytes => OwnBytes + _nameLength + (First?.Length ?? 0) + (Last?.Length ?? 0) + ((_values?.Count ?? 0) * ValueBytes);

    /// <summary>Makes this a new key in the first state.</summary>
    public void Reset(ReadOnlySpan<byte> name)
    {
        if (name.Length > _name.Length || name.Length + (2 * NameAlignment) < _name.Length)
            _name = new byte[(name.Length + NameAlignment - 1) / NameAlignment * NameAlignment];
        name.CopyTo(_name);
        (_nameLength, Hash, QuietUntil) = (name.Length, KeyHash.Of(name), long.MinValue);
        Enter(0);
    }

    /// <summary>Goes to a state.</summary>
    public void Enter(int state)
    {
        (State, Counted, Last, Deadline) = (state, 0, null, long.MaxValue);
        if (_values?.Capacity > ReusedValuesMax) _values = null;
        _values?.Clear();
        if (state == 0) First = null;
    }

    /// <summary>Sets <see cref="First"/> to a copy of an event.</summary>
    public void SetFirst(EncodedEvent first)
    {
        First = _buffer ??= new();
        First.Set(first);
    }

    /// <summary>Gives up the event buffer, because an alert refers to it or the key stays without an event.</summary>
    public void ReleaseBuffer() => _buffer = null;

    /// <summary>Counts a value if it is a new one.</summary>
    public bool Count(ReadOnlySpan<byte> value)
    {
        _values ??= [];
        var hash = KeyHash.Of(value);
        if (_values.Contains(hash)) return false;
        _values.Add(hash);
        Counted++;
        return true;
    }
}

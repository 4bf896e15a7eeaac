using System.Numerics;
using System.Runtime.CompilerServices;

namespace Massif.Cep;

/// <summary>Stores the keys of a <see cref="KeyTable"/> and their events. Keys are numbered in the order of their first event.</summary>
/// <remarks>
/// Most keys of a busy table have a single event. It is stored in the key itself, and keys contain no references, so they cost no
/// allocation and the garbage collector does not scan them. A key gets a <see cref="KeyWindow"/> only when it needs one.
/// </remarks>
/// <param name="rule">The rule of the table.</param>
/// <param name="pool">Provides the arrays of windows.</param>
/// <param name="keysMax">The table's key limit, at which the arrays stop doubling.</param>
internal sealed class KeyStore(Rule rule, OccurrencePool pool, int keysMax)
{
    /// <summary>Bytes per unit of capacity: a key, at most four slots of the index, and a window without its array.</summary>
    public const int BytesPerKey = Occurrence.Bytes + 16 + (4 * sizeof(uint)) + 64;

    private const int KeysMin = 16, WindowsMin = 4, NameBytesMin = 256;
    private const int OneEvent = -1, NoEvent = -2; // Values of Key.Window.

    private Key[] _keys = new Key[KeysMin];
    private byte[] _names = new byte[NameBytesMin]; // Contiguous, in the order of the keys.
    private OwnedWindow[] _windows = [];
    private int _windowCount;

    // The index uses linear probing and is at most half full. A slot is 0 if it is free. Otherwise its low bits are the key's number plus
    // 1, and the rest are the high bits of its hash, so that looking up a new name rarely reads a key.
    private uint[] _slots = new uint[2 * KeysMin];

    /// <summary>Gets the number of keys.</summary>
    public int Count { get; private set; }

    /// <summary>Gets the total length of the names.</summary>
    public int NameBytes { get; private set; }

    /// <summary>Returns the name of a key.</summary>
    public ReadOnlySpan<byte> NameOf(int key) => new(_names, _keys[key].NameAt, _keys[key].NameLength);

    /// <summary>Returns the events of a key, oldest first; valid until the next change.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public ReadOnlySpan<Occurrence> ItemsOf(int key)
    {
        ref readonly var state = ref _keys[key];
        return state.Window == OneEvent ? new(in state.Only) : state.Window == NoEvent ? [] : _windows[state.Window].Window.Items;
    }

    /// <summary>Returns <see cref="KeyWindow.LearnsUntil"/> of a key.</summary>
    public long LearnsUntil(int key) => _keys[key].Window is >= 0 and var window ? _windows[window].Window.LearnsUntil : EventTime.Never;

    /// <summary>Returns <see cref="KeyWindow.IsLearning"/> of a key.</summary>
    public bool IsLearning(int key) => _keys[key].Window is >= 0 and var window && _windows[window].Window.IsLearning;

    /// <summary>Returns the first slot for a hash. Reading it early loads it into the processor's cache.</summary>
    public uint SlotOf(int hash) => _slots[hash & (_slots.Length - 1)];

    /// <summary>Returns the number of a key; -1 if there is none.</summary>
    public int Find(ReadOnlySpan<byte> name, int hash)
    {
        var slots = _slots;
        var mask = slots.Length - 1;
        for (var at = hash & mask; slots[at] != 0; at = (at + 1) & mask)
        {
            var key = (int)slots[at] ^ (hash & ~mask);
            if ((uint)key <= (uint)mask && NameOf(key - 1).SequenceEqual(name)) return key - 1;
        }

        return -1;
    }

    /// <summary>Adds a new key without events, and returns its number.</summary>
    public int Add(ReadOnlySpan<byte> name, int hash)
    {
        if (Count == _keys.Length) Resize(Count < keysMax ? Math.Min(2 * Count, keysMax) : 2 * Count);
        if (NameBytes + name.Length > _names.Length) Array.Resize(ref _names, Math.Max(2 * _names.Length, NameBytes + name.Length));
        name.CopyTo(_names.AsSpan(NameBytes));
        ref var state = ref _keys[Count];
        (state.Hash, state.NameAt, state.NameLength, state.Window) = (hash, NameBytes, name.Length, NoEvent);
        NameBytes += name.Length;
        Index(_slots, hash, Count);
        return Count++;
    }

    /// <summary>Stores an event in the key itself. False if the key already has an event or a window.</summary>
    public bool TrySetOnly(int key, in Occurrence item)
    {
        ref var state = ref _keys[key];
        if (state.Window != NoEvent) return false;
        (state.Only, state.Window) = (item, OneEvent);
        return true;
    }

    /// <summary>Returns the window of a key, and creates it if necessary; valid until the next change.</summary>
    public ref KeyWindow WindowOf(int key)
    {
        if (_keys[key].Window < 0) SetWindow(key, new(EventTime.Never, ItemsOf(key), rule, pool));
        return ref _windows[_keys[key].Window].Window;
    }

    /// <summary>Sets the state of a key that was just added.</summary>
    /// <exception cref="FormatException">The events are not in the order of time.</exception>
    public void Restore(int key, long learnsUntil, ReadOnlySpan<Occurrence> items)
    {
        if (learnsUntil != EventTime.Never || items.Length > 1) SetWindow(key, new(learnsUntil, items, rule, pool));
        else if (items.Length == 1) TrySetOnly(key, items[0]);
    }

    /// <summary>Removes the events of a key up to a time.</summary>
    public void Forget(int key, long time)
    {
        ref var state = ref _keys[key];
        if (state.Window >= 0) _windows[state.Window].Window.Forget(time, rule, pool);
        else if (state.Only.Time <= time) state.Window = NoEvent;
    }

    /// <summary>Removes the events of each edge that arrived up to a time, and empty keys. The other keys keep their order.</summary>
    /// <param name="edges">The edges.</param>
    /// <param name="until">The time for each edge, which is compared after subtracting <see cref="KeyWindow.ExtraAge"/>.</param>
    /// <returns>The number of remaining events.</returns>
    public int Evict(StreamEdges edges, ReadOnlySpan<long> until)
    {
        var events = EvictFromWindows(edges, until);
        var extraAge = KeyWindow.ExtraAge(1, isLearning: false, rule);
        var keys = _keys.AsSpan(0, Count);
        var (kept, removedBytes, unmoved) = (0, 0, 0); // Names move in runs; the current one starts at the offset unmoved.
        foreach (ref var state in keys)
        {
            if (state.Window == OneEvent ? state.Only.Arrival - extraAge <= until[edges.Of(state.Only)] : state.Window == NoEvent)
            {
                MoveNames(unmoved, state.NameAt, removedBytes);
                (unmoved, removedBytes) = (state.NameAt + state.NameLength, removedBytes + state.NameLength);
                continue;
            }

            if (state.Window == OneEvent) events++;
            else _windows[state.Window].Key = kept;
            ref var moved = ref keys[kept++];
            moved = state;
            moved.NameAt -= removedBytes;
        }

        if (kept == Count) return events;
        MoveNames(unmoved, NameBytes, removedBytes);
        (Count, NameBytes) = (kept, NameBytes - removedBytes);
        if (IsSparse(NameBytes, _names.Length, NameBytesMin)) Array.Resize(ref _names, Math.Max(2 * NameBytes, NameBytesMin));
        Resize(IsSparse(Count, _keys.Length, KeysMin) ? Math.Max(2 * Count, KeysMin) : _keys.Length);
        return events;
    }

    private static bool IsSparse(int count, int capacity, int capacityMin) => count <= capacity / 3 && capacity > capacityMin;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static void Index(uint[] slots, int hash, int key)
    {
        var mask = slots.Length - 1;
        var at = hash & mask;
        while (slots[at] != 0) at = (at + 1) & mask;
        slots[at] = (uint)((hash & ~mask) | (key + 1));
    }

    /// <summary>Evicts from the keys that have a window, removes empty windows, and returns the number of events in the others.</summary>
    private int EvictFromWindows(StreamEdges edges, ReadOnlySpan<long> until)
    {
        var counts = new int[edges.Count];
        var (kept, events) = (0, 0);
        foreach (ref var owned in _windows.AsSpan(0, _windowCount))
        {
            owned.Window.Forget(edges, until, counts, rule, pool);
            if (owned.Window.Items.IsEmpty)
            {
                owned.Window.Free(pool);
                _keys[owned.Key].Window = NoEvent;
                continue;
            }

            events += owned.Window.Items.Length;
            _keys[owned.Key].Window = kept;
            _windows[kept++] = owned;
        }

        Array.Clear(_windows, kept, _windowCount - kept);
        _windowCount = kept;
        if (IsSparse(kept, _windows.Length, WindowsMin)) Array.Resize(ref _windows, Math.Max(2 * kept, WindowsMin));
        return events;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void MoveNames(int start, int end, int distance)
    {
        if (end > start && distance > 0) Array.Copy(_names, start, _names, start - distance, end - start);
    }

    private void SetWindow(int key, in KeyWindow window)
    {
        if (_windowCount == _windows.Length) Array.Resize(ref _windows, Math.Max(2 * _windowCount, WindowsMin));
        _windows[_windowCount] = new() { Window = window, Key = key };
        _keys[key].Window = _windowCount++;
    }

    /// <summary>Sets the capacity for keys, and rebuilds the index.</summary>
    private void Resize(int capacity)
    {
        Array.Resize(ref _keys, capacity);
        var length = (int)BitOperations.RoundUpToPowerOf2(2 * (uint)capacity);
        if (length == _slots.Length) Array.Clear(_slots);
        else _slots = new uint[length];
        var slots = _slots;
        var keys = _keys.AsSpan(0, Count);
        for (var key = 0; key < keys.Length; key++) Index(slots, keys[key].Hash, key);
    }

    private struct Key
    {
        public Occurrence Only;
        public int Hash, NameAt, NameLength;
        public int Window; // An index into the windows, OneEvent or NoEvent.
    }

    private struct OwnedWindow
    {
        public KeyWindow Window;
        public int Key;
    }
}

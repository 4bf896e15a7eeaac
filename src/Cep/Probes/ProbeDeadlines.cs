using System.Diagnostics.CodeAnalysis;

namespace Massif.Cep.Probes;

/// <summary>The keys of a probe whose state ends at some time, the earliest first.</summary>
/// <remarks>
/// A binary heap from which any key can be removed. It moves the numbers of keys, because touching a key is usually a cache miss. A
/// deadline that moves later keeps its place until then, because most of them move often. So does that of a removed key, until
/// a third of the entries are such: a full table removes the top for each new key, and one sweep costs much less than that.
/// </remarks>
internal sealed class ProbeDeadlines
{
    private (long Time, int Number)[] _heap = []; // The unused numbers follow the entries.
    private int[] _places = []; // By number.
    private ProbeKey?[] _keys = []; // Null if the key was removed.
    private int _used; // Places of the heap.

    /// <summary>Gets the earliest deadline, or an earlier time; null if there is none.</summary>
    public long? Next => _used > 0 ? _heap[0].Time : null;

    /// <summary>Gets the number of keys.</summary>
    public int Entries { get; private set; }

    /// <summary>Sets the deadline of a key.</summary>
    public void Set(ProbeKey key, long deadline)
    {
        key.Deadline = deadline;
        if (deadline == long.MaxValue) return;
        if (key.Number is { } known)
        {
            if (_heap[_places[known]].Time > deadline) Settle(_places[known], (deadline, known));
            return;
        }

        if (_used == _heap.Length) Grow();
        var number = _heap[_used].Number;
        (key.Number, _keys[number]) = (number, key);
        Entries++;
        Settle(_used++, (deadline, number));
    }

    /// <summary>Removes a key.</summary>
    public void Remove(ProbeKey key)
    {
        if (key.Number is not { } number) return;
        (key.Number, _keys[number]) = (null, null);
        Entries--;
        if (_used - Entries > Entries / 2) Sweep();
    }

    /// <summary>Returns a key whose deadline has passed, and removes the deadline.</summary>
    public bool TryTake(long now, [NotNullWhen(true)] out ProbeKey? key)
    {
        while (Next <= now)
        {
            key = _keys[_heap[0].Number];
            RemoveTop();
            if (key is null) continue;
            Remove(key);
            if (key.Deadline <= now) return true;
            Set(key, key.Deadline);
        }

        key = null;
        return false;
    }

    private void RemoveTop()
    {
        var (number, last) = (_heap[0].Number, _heap[--_used]);
        _heap[_used].Number = number;
        if (_used > 0) Settle(0, last);
    }

    /// <summary>Builds the heap again, without the entries of removed keys.</summary>
    private void Sweep()
    {
        var before = _used;
        _used = 0;
        for (var place = 0; place < before; place++)
        {
            var entry = _heap[place];
            if (_keys[entry.Number] is null) continue;
            _heap[place].Number = _heap[_used].Number;
            Settle(_used++, entry);
        }
    }

    /// <summary>Puts an entry into a free place, or as far above or below it as the order needs.</summary>
    private void Settle(int free, (long Time, int Number) entry)
    {
        var heap = _heap.AsSpan(0, _used);
        for (; free > 0 && heap[(free - 1) / 2].Time > entry.Time; free = (free - 1) / 2) Put(free, heap[(free - 1) / 2]);
        for (var child = (2 * free) + 1; child < heap.Length; (free, child) = (child, (2 * child) + 1))
        {
            if (child + 1 < heap.Length) child += heap[child + 1].Time < heap[child].Time ? 1 : 0; // Compiles without a branch.
            if (heap[child].Time >= entry.Time) break;
            Put(free, heap[child]);
        }

        Put(free, entry);
    }

    private void Put(int place, (long Time, int Number) entry) => (_heap[place], _places[entry.Number]) = (entry, place);

    private void Grow()
    {
        var length = _used + (_used / 4) + 16;
        Array.Resize(ref _heap, length);
        Array.Resize(ref _places, length);
        Array.Resize(ref _keys, length);
        for (var i = _used; i < length; i++) _heap[i].Number = i;
    }
}

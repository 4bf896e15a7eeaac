using System.Diagnostics.CodeAnalysis;

namespace Massif.Cep.Probes;

/// <summary>The keys of a probe whose state ends at some time, the earliest first.</summary>
/// <remarks>
/// A binary heap from which any key can be removed. It moves the numbers of keys, because touching a key is usually a cache miss. A
/// deadline that moves later keeps its place until then, because most of them move often.
/// </remarks>
internal sealed class ProbeDeadlines
{
    private (long Time, int Number)[] _heap = []; // The unused numbers follow the entries.
    private int[] _places = []; // By number.
    private ProbeKey?[] _keys = [];

    /// <summary>Gets the earliest deadline, or an earlier time; null if there is none.</summary>
    public long? Next => Entries > 0 ? _heap[0].Time : null;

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

        if (Entries == _heap.Length) Grow();
        var number = _heap[Entries].Number;
        (key.Number, _keys[number]) = (number, key);
        Settle(Entries++, (deadline, number));
    }

    /// <summary>Removes a key.</summary>
    public void Remove(ProbeKey key)
    {
        if (key.Number is not { } number) return;
        (key.Number, _keys[number]) = (null, null);
        var last = _heap[--Entries];
        _heap[Entries].Number = number;
        if (last.Number != number) Settle(_places[number], last);
    }

    /// <summary>Returns a key whose deadline has passed, and removes the deadline.</summary>
    public bool TryTake(long now, [NotNullWhen(true)] out ProbeKey? key)
    {
        while (Next <= now)
        {
            key = _keys[_heap[0].Number]!;
            Remove(key);
            if (key.Deadline <= now) return true;
            Set(key, key.Deadline);
        }

        key = null;
        return false;
    }

    /// <summary>Puts an entry into a free place, or as far above or below it as the order needs.</summary>
    private void Settle(int free, (long Time, int Number) entry)
    {
        var heap = _heap.AsSpan(0, Entries);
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
        var length = Entries + (Entries / 4) + 16;
        Array.Resize(ref _heap, length);
        Array.Resize(ref _places, length);
        Array.Resize(ref _keys, length);
        for (var i = Entries; i < length; i++) _heap[i].Number = i;
    }
}

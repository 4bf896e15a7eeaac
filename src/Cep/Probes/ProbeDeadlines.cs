using System.Diagnostics.CodeAnalysis;

namespace Massif.Cep.Probes;

/// <summary>The keys of a probe whose state ends at some time, the earliest first.</summary>
/// <remarks>
/// A binary heap in which each key knows its place, so that it can be removed. A deadline that moves later keeps its place until then,
/// because most of them move often.
/// </remarks>
internal sealed class ProbeDeadlines
{
    private readonly List<(long Time, ProbeKey Key)> _heap = [];

    /// <summary>Gets the earliest deadline, or an earlier time; null if there is none.</summary>
    public long? Next => _heap.Count > 0 ? _heap[0].Time : null;

    /// <summary>Gets the number of keys.</summary>
    public int Entries => _heap.Count;

    /// <summary>Sets the deadline of a key.</summary>
    public void Set(ProbeKey key, long deadline)
    {
        key.Deadline = deadline;
        if (deadline == long.MaxValue || (key.Place is { } place && _heap[place].Time <= deadline)) return;
        if (key.Place is null) _heap.Add(default);
        Settle(key.Place ?? _heap.Count - 1, (deadline, key));
    }

    /// <summary>Removes a key.</summary>
    public void Remove(ProbeKey key)
    {
        if (key.Place is not { } place) return;
        key.Place = null;
        var last = _heap[^1];
        _heap.RemoveAt(_heap.Count - 1);
        if (place < _heap.Count) Settle(place, last);
    }

    /// <summary>Returns a key whose deadline has passed, and removes the deadline.</summary>
    public bool TryTake(long now, [NotNullWhen(true)] out ProbeKey? key)
    {
        while (Next <= now)
        {
            key = _heap[0].Key;
            Remove(key);
            if (key.Deadline <= now) return true;
            Set(key, key.Deadline);
        }

        key = null;
        return false;
    }

    /// <summary>Puts an entry into a free place, or as far above or below it as the order needs.</summary>
    private void Settle(int free, (long Time, ProbeKey Key) entry)
    {
        for (; free > 0 && _heap[(free - 1) / 2].Time > entry.Time; free = (free - 1) / 2) Put(free, _heap[(free - 1) / 2]);
        for (var child = (2 * free) + 1; child < _heap.Count; (free, child) = (child, (2 * child) + 1))
        {
            if (child + 1 < _heap.Count && _heap[child + 1].Time < _heap[child].Time) child++;
            if (_heap[child].Time >= entry.Time) break;
            Put(free, _heap[child]);
        }

        Put(free, entry);
    }

    private void Put(int place, (long Time, ProbeKey Key) entry) => (_heap[place], entry.Key.Place) = (entry, place);
}

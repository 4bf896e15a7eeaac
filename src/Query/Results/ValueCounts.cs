using System.Runtime.InteropServices;
using Massif.Events.Columns;

namespace Massif.Query.Results;

/// <summary>Counts byte strings without an object for each. Not thread-safe.</summary>
public sealed class ValueCounts
{
    private readonly ByteSet _values = new();

    /// <summary>Gets the count of each value, in the order of their first appearance.</summary>
    public List<long> Counts { get; } = [];

    /// <summary>Gets the total length of the values.</summary>
    public int Bytes => _values.All.Length;

    /// <summary>Gets a value by its index in <see cref="Counts"/>.</summary>
    public ReadOnlySpan<byte> this[int number] => _values[number];

    /// <summary>Returns the count with a rank, where 1 is the largest; 0 if there are fewer.</summary>
    public static long Largest(ReadOnlySpan<long> counts, int rank)
    {
        var (largest, least) = (new PriorityQueue<long, long>(), 0L);
        foreach (var count in counts)
        {
            if (count <= least) continue;
            largest.Enqueue(count, count);
            if (largest.Count == rank) least = largest.Dequeue();
        }

        return least;
    }

    /// <summary>Adds to the count of a value.</summary>
    public void Add(ReadOnlySpan<byte> value, long count)
    {
        var number = _values.Add(value);
        if (number == Counts.Count) Counts.Add(count);
        else CollectionsMarshal.AsSpan(Counts)[number] += count;
    }

    /// <summary>Returns the indexes in an order that depends only on the values. Hashes sort faster than bytes.</summary>
    internal int[] InCanonicalOrder()
    {
        var (hashes, numbers) = (new ulong[Counts.Count], new int[Counts.Count]);
        for (var i = 0; i < numbers.Length; i++) (hashes[i], numbers[i]) = (ByteSet.Hash(1, _values[i]), i);
        Array.Sort(hashes, numbers);
        for (var (start, end) = (0, 1); start < numbers.Length; start = end++)
        {
            while (end < numbers.Length && hashes[end] == hashes[start]) end++;
            if (end - start > 1) numbers.AsSpan(start..end).Sort((one, other) => _values[one].SequenceCompareTo(_values[other]));
        }

        return numbers;
    }
}

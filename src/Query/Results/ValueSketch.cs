using System.Buffers;
using System.Runtime.CompilerServices;
using Massif.Events.Columns;

namespace Massif.Query.Results;

/// <summary>Finds the candidates for the most frequent among any number of values, in 1 MiB.</summary>
/// <remarks>
/// It sums counts by hash bucket, as one row of a count-min sketch, and estimates the number of values from the smallest hashes. Unlike
/// Space-Saving or a top list for each block, neither depends on the order or grouping of events, so all cores get the same result.
/// </remarks>
internal sealed class ValueSketch
{
    public const int Buckets = 1 << 17;

    private const int Samples = 1_024; // A standard error of 3 %.

    private readonly long[] _sums = new long[Buckets];
    private readonly PriorityQueue<long, long> _largestSample = new();
    private readonly HashSet<long> _samples = [];
    private long _sampleLimit = long.MaxValue;

    /// <summary>Gets the estimated number of distinct values.</summary>
    public long Distinct => _sampleLimit == long.MaxValue ? _samples.Count : (long)((Int128)Samples * long.MaxValue / _sampleLimit);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Add(ReadOnlySpan<byte> value, long count)
    {
        var hash = HashOf(value);
        _sums[hash & (Buckets - 1)] += count;
        if (hash < _sampleLimit) Sample(hash);
    }

    /// <summary>Returns the fullest buckets, and the highest count that a value in another bucket can have.</summary>
    public List<int> Select(int buckets, out long threshold)
    {
        var selected = new List<int>();
        threshold = ValueCounts.Largest(_sums, buckets + 1);
        foreach (var sum in _sums)
            if (sum > threshold) buckets--;
        for (var i = 0; i < Buckets; i++)
            if (_sums[i] > threshold || (_sums[i] == threshold && buckets-- > 0)) selected.Add(i);
        return selected;
    }

    public void Write(IBufferWriter<byte> part)
    {
        foreach (var sum in _sums) part.WriteVariable((ulong)sum);
        foreach (var hash in _samples.Order().Append(_sampleLimit)) part.WriteInt64(hash);
    }

    public void Merge(ref BinaryFormReader reader)
    {
        for (var i = 0; i < Buckets; i++) _sums[i] += (long)reader.ReadVariable();
        while (!reader.AtEnd)
            if (reader.ReadInt64() is var hash && hash < _sampleLimit) Sample(hash);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static int BucketOf(ReadOnlySpan<byte> value) => (int)HashOf(value) & (Buckets - 1);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static long HashOf(ReadOnlySpan<byte> value) => (long)(ByteSet.HashInline(1, value) >> 1);

    private void Sample(long hash)
    {
        if (!_samples.Add(hash)) return;
        _largestSample.Enqueue(hash, -hash);
        if (_samples.Count > Samples) _samples.Remove(_sampleLimit = _largestSample.Dequeue());
    }
}

using System.Buffers;

namespace Massif.Query.Stages;

/// <summary>Counts label names in buckets by their hash. A name ranks by the count of its bucket, and then by its hash.</summary>
internal sealed class LabelRanking
{
    private const int Buckets = 1 << 18;

    private readonly (long Count, ulong HighestHash)[] _buckets = new (long, ulong)[Buckets];

    /// <summary>Reads what <see cref="WriteTop"/> has written. Its counts are not the real ones, but have their order.</summary>
    /// <exception cref="FormatException">It is invalid.</exception>
    public static LabelRanking ReadTop(ref BinaryFormReader reader)
    {
        var ranking = new LabelRanking();
        var count = long.MaxValue;
        while (!reader.AtEnd)
        {
            var (bucket, isLower) = Math.DivRem(reader.ReadVariable(), 2);
            if (bucket >= Buckets) throw new FormatException("There is no such bucket.");
            count -= (long)isLower;
            ranking._buckets[bucket].Count = count;
        }

        return ranking;
    }

    public void Add(ulong hash, long count)
    {
        ref var bucket = ref _buckets[hash % Buckets];
        bucket = (bucket.Count + count, Math.Max(bucket.HighestHash, hash));
    }

    public (long Count, ulong Hash) RankOf(ulong hash) => (_buckets[hash % Buckets].Count, hash);

    /// <summary>Writes all counts, for <see cref="Merge"/>.</summary>
    public void Write(IBufferWriter<byte> destination)
    {
        foreach (var (count, hash) in _buckets.Where(bucket => bucket.Count > 0))
        {
            destination.WriteUInt64(hash);
            destination.WriteVariable((ulong)count);
        }
    }

    public void Merge(ref BinaryFormReader reader)
    {
        while (!reader.AtEnd) Add(reader.ReadUInt64(), (long)reader.ReadVariable());
    }

    /// <summary>Writes the buckets that can have the names of the highest ranks, in three bytes each.</summary>
    /// <remarks>Each bucket has a name of its own rank, so as many buckets as names are enough.</remarks>
    public void WriteTop(IBufferWriter<byte> destination, int names)
    {
        var previous = 0L;
        foreach (var (count, hash) in _buckets.Where(bucket => bucket.Count > 0).OrderDescending().Take(names))
        {
            destination.WriteVariable((hash % Buckets * 2) + (count < previous ? 1UL : 0));
            previous = count;
        }
    }
}

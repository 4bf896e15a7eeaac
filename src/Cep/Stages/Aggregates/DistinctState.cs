using System.Buffers;
using System.Numerics;
using System.Runtime.InteropServices;

namespace Massif.Cep.Stages;

/// <summary>Counts distinct values: a set of their 64-bit hashes, which turns into a HyperLogLog sketch.</summary>
internal sealed class DistinctState : AggregateState
{
    public const int ExactMax = 100_000;
    public const string Error = "with a standard error of 0.8% above 100,000 values";

    private const int IndexBits = 14, Registers = 1 << IndexBits;

    private ulong[] _hashes = new ulong[2]; // Open addressing, where 0 is a free place.
    private byte[]? _ranks;
    private int _count;

    // A sketch is charged as the set that it may have been.
    public override long Weight => 80 + (sizeof(ulong) * (IsEstimate ? BitOperations.RoundUpToPowerOf2(ExactMax) : _hashes.LongLength));

    public bool IsEstimate => _ranks is not null;

    /// <summary>Returns the count. Above six values per register, the plain estimator has no bias to correct.</summary>
    public long Result()
    {
        if (_ranks is null) return _count;
        var sum = _ranks.Aggregate(UInt128.Zero, (all, rank) => all + (UInt128.One << (64 - rank)));
        var estimate = ((UInt128)72_125 << (64 + (2 * IndexBits))) / (sum * 100_000);
        return Math.Max(ExactMax + 1, long.CreateSaturating(estimate));
    }

    public override bool Add(in FieldValue value, long time, int repeats)
    {
        Add(Math.Max(1, StableHash.Of(MemoryMarshal.AsBytes(value.Text.AsSpan()))));
        return true;
    }

    public override void Write(IBufferWriter<byte> destination) => Write(destination, _hashes);

    public override void WriteCanonical(IBufferWriter<byte> destination) => Write(destination, [.. _hashes.Order()]);

    public override void Merge(ref BinaryFormReader reader)
    {
        var ranks = reader.ReadBytes();
        if (!ranks.IsEmpty && _ranks is null) Rebuild(capacity: 0);
        for (var i = 0; i < ranks.Length; i++) _ranks![i] = Math.Max(_ranks[i], ranks[i]);
        for (var left = reader.ReadCount(sizeof(ulong)); left > 0; left--) Add(reader.ReadUInt64());
    }

    private void Add(ulong hash)
    {
        if (_ranks is not null)
        {
            ref var rank = ref _ranks[hash >> (64 - IndexBits)];
            rank = Math.Max(rank, (byte)(BitOperations.LeadingZeroCount((hash << IndexBits) | 1) + 1));
            return;
        }

        var at = KeyHash.Of((long)hash) & (_hashes.Length - 1); // Senders know the stable hash, and could fill one run of places.
        for (; _hashes[at] != 0; at = (at + 1) & (_hashes.Length - 1))
            if (_hashes[at] == hash) return;
        _hashes[at] = hash;
        if (++_count > ExactMax) Rebuild(capacity: 0);
        else if (_count * 5 > _hashes.Length * 4) Rebuild(2 * _hashes.Length);
    }

    private void Write(IBufferWriter<byte> destination, ulong[] hashes)
    {
        destination.WriteBytes(_ranks);
        destination.WriteInt32(_count);
        foreach (var hash in hashes)
            if (hash != 0) destination.WriteUInt64(hash);
    }

    private void Rebuild(int capacity)
    {
        var hashes = _hashes;
        (_hashes, _count, _ranks) = (new ulong[capacity], 0, capacity == 0 ? new byte[Registers] : null);
        foreach (var hash in hashes)
            if (hash != 0) Add(hash);
    }
}

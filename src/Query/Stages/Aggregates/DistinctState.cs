using System.Buffers;
using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace Massif.Query.Stages;

/// <summary>Counts distinct values: a set of their 64-bit hashes, which turns into a HyperLogLog sketch.</summary>
/// <remarks>
/// A set can be abridged to the sketch and one mark for each hash. More than <see cref="ExactMax"/> marks prove that the set
/// would have turned into that sketch anyway.
/// </remarks>
internal sealed class DistinctState : AggregateState
{
    public const int ExactMax = 100_000;
    public const string Error = "with a standard error of 0.8% above 100,000 values";

    private const int IndexBits = 14, Registers = 1 << IndexBits;
    private const int MergeSweeps = 16;
    private const int MarkBytes = 32 * 1024; // So 126,000 values leave enough marks.
    private const int UnabridgedMax = ExactMax / 4; // A set with fewer values in a slice is likely to stay exact in the result.
    private const int UnabridgedWeightMax = 80 + (sizeof(ulong) * 32 * 1024);

    // Senders know the stable hash, and could fill one run of places. This odd factor differs between processes.
    private static readonly ulong PlaceFactor = ((ulong)(uint)KeyHash.Of(0) << 32) | (uint)KeyHash.Of(1) | 1;

    private ulong[] _hashes = new ulong[2]; // Open addressing, where 0 is a free place.
    private byte[]? _ranks;
    private byte[]? _marks; // Null unless the sketch comes from abridged sets alone.
    private int _count;

    // A sketch is charged as the set that it may have been.
    public override long Weight => 80 + (sizeof(ulong) * (IsEstimate ? BitOperations.RoundUpToPowerOf2(ExactMax) : _hashes.LongLength));

    /// <summary>Gets the part of the weight that abridging may save. What remains never decreases either.</summary>
    public long AbridgeableWeight => Math.Max(0, Weight - UnabridgedWeightMax);

    /// <summary>Gets the length of its hashes when they are written.</summary>
    public long HashBytes => (long)sizeof(ulong) * _count;

    public bool IsEstimate => _ranks is not null;

    /// <summary>Gets whether it has no result, because the abridged sets may have been small enough to count exactly.</summary>
    public bool IsUndecided => _marks is not null && CountMarks(_marks) <= ExactMax;

    /// <summary>Returns the count. Above six values per register, the plain estimator has no bias to correct.</summary>
    public long Result()
    {
        if (_ranks is null) return _count;
        var sum = _ranks.Aggregate(UInt128.Zero, (all, rank) => all + (UInt128.One << (64 - rank)));
        var estimate = ((UInt128)72_125 << (64 + (2 * IndexBits))) / (sum * 100_000);
        return Math.Max(ExactMax + 1, long.CreateSaturating(estimate));
    }

    /// <summary>Returns the hash of a value whose text is in ASCII.</summary>
    public static ulong HashOfAscii(ReadOnlySpan<byte> text) => Math.Max(1, StableHash.OfWidened(text));

    public override bool Add(in FieldValue value, long time, int repeats)
    {
        Add(Math.Max(1, StableHash.Of(MemoryMarshal.AsBytes(value.Text.AsSpan()))));
        return true;
    }

    /// <summary>Abridges a set that is so large that the result is likely to be an estimate.</summary>
    public void AbridgeIfLarge()
    {
        if (_count > UnabridgedMax) Abridge();
    }

    public override void Write(IBufferWriter<byte> destination) => Write(destination, ListHashes());

    public override void WriteCanonical(IBufferWriter<byte> destination)
    {
        var hashes = ListHashes();
        hashes.Sort();
        Write(destination, hashes);
    }

    public override void Merge(ref BinaryFormReader reader)
    {
        if (reader.ReadBytes() is [_, ..] sketch) MergeSketch(sketch[..Registers], sketch[Registers..]);
        var count = reader.ReadCount(sizeof(ulong));
        var hashes = ArrayPool<ulong>.Shared.Rent(count);
        for (var i = 0; i < count; i++) hashes[i] = reader.ReadUInt64();
        AddAll(hashes.AsSpan(0, count));
        ArrayPool<ulong>.Shared.Return(hashes);
    }

    /// <summary>Reads the place of a hash. Such reads decide no branch, so many of them wait for memory together.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Prefetch(ulong hash)
    {
        if (_ranks is null) Volatile.Read(ref _hashes[PlaceOf(hash)]);
    }

    /// <summary>Adds a hash, and returns by how much the weight has grown.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public long Add(ulong hash)
    {
        if (_ranks is not null)
        {
            ref var rank = ref _ranks[hash >> (64 - IndexBits)];
            rank = Math.Max(rank, (byte)(BitOperations.LeadingZeroCount((hash << IndexBits) | 1) + 1));
            _marks?[(hash >> 3) % MarkBytes] |= (byte)(1 << (int)(hash % 8));
            return 0;
        }

        var hashes = _hashes;
        var at = PlaceOf(hash);
        for (; hashes[at] != 0; at = (at + 1) & (hashes.Length - 1))
            if (hashes[at] == hash) return 0;
        hashes[at] = hash;
        if (++_count <= ExactMax && _count * 5 <= hashes.Length * 4) return 0;

        var before = Weight;
        Rebuild(_count > ExactMax ? 0 : 2 * hashes.Length);
        return Weight - before;
    }

    private static int CountMarks(byte[] marks)
    {
        var count = 0;
        foreach (var word in MemoryMarshal.Cast<byte, ulong>(marks)) count += BitOperations.PopCount(word);
        return count;
    }

    private void Abridge()
    {
        _marks = new byte[MarkBytes];
        Rebuild(capacity: 0);
    }

    private void MergeSketch(ReadOnlySpan<byte> ranks, ReadOnlySpan<byte> marks)
    {
        if (_ranks is null) Abridge();
        if (marks.IsEmpty) _marks = null; // The other state alone has too many values for an exact count.
        for (var i = 0; i < ranks.Length; i++) _ranks![i] = Math.Max(_ranks[i], ranks[i]);
        for (var i = 0; i < _marks?.Length; i++) _marks[i] |= marks[i];
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private int PlaceOf(ulong hash) => (int)((((hash * PlaceFactor) >> 32) * (ulong)_hashes.Length) >> 32);

    /// <summary>Adds distinct hashes. They may come in the order of their places, and would then overfill the start of the set.</summary>
    private void AddAll(ReadOnlySpan<ulong> hashes)
    {
        var capacity = _hashes.Length;
        while (_ranks is null && Math.Min(hashes.Length, ExactMax) * 5 > capacity * 4) capacity *= 2;
        if (capacity > _hashes.Length) Rebuild(capacity);
        for (var sweep = 0; sweep < MergeSweeps; sweep++)
        {
            for (var i = sweep; i < hashes.Length; i += MergeSweeps) Prefetch(hashes[i]);
            for (var i = sweep; i < hashes.Length; i += MergeSweeps) Add(hashes[i]);
        }
    }

    private void Write(IBufferWriter<byte> destination, ReadOnlySpan<ulong> hashes)
    {
        destination.WriteBytes(_marks is null ? _ranks : [.. _ranks!, .. _marks]);
        destination.WriteInt32(_count);
        foreach (var hash in hashes) destination.WriteUInt64(hash);
    }

    private Span<ulong> ListHashes() => ListHashes(GC.AllocateUninitializedArray<ulong>(_count + 1));

    /// <summary>Writes the hashes in the set. It has no branch for a free place, which the processor could not predict.</summary>
    private Span<ulong> ListHashes(ulong[] list)
    {
        var count = 0;
        foreach (var hash in _hashes)
        {
            list[count] = hash;
            count += Unsafe.BitCast<bool, byte>(hash != 0);
        }

        return list.AsSpan(0, count);
    }

    private void Rebuild(int capacity)
    {
        var hashes = ListHashes(_hashes); // In place, because the old set is dropped.
        (_hashes, _count, _ranks) = (new ulong[capacity], 0, capacity == 0 ? new byte[Registers] : null);
        foreach (var hash in hashes) Add(hash);
    }
}

using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;
using static Massif.Events.Shaped.ByteReader;

namespace Massif.Events.Shaped;

/// <summary>The first byte of an array of integers, whose length the reader knows. Sums and products wrap around.</summary>
internal enum IntegerCoding : byte
{
    /// <summary>A varint that all are equal to.</summary>
    Constant,

    /// <summary>A varint base, a u8 width, and each distance from the base in that many bits.</summary>
    Packed,

    /// <summary>A varint base, a varint factor, and an array of multiples.</summary>
    Scaled,

    /// <summary>The first as a varint, and an array of differences.</summary>
    Differences,

    /// <summary>A varint count, an array of values, and an array of how often each is repeated.</summary>
    Runs,

    /// <summary>A varint count, an array of values, and an array of indexes into it.</summary>
    Dictionary,

    /// <summary>A varint base, a u8 count, and for each byte of the distances a varint length and a zstd frame. Only in segments.</summary>
    Planes,
}

/// <summary>Decodes arrays of integers. Not thread-safe.</summary>
/// <param name="arena">The memory for nested arrays.</param>
/// <param name="allowsPlanes">Whether zstd frames may occur. No check covers them, so an edge must not send any.</param>
internal sealed class Integers(Arena arena, bool allowsPlanes)
{
    /// <summary>The deepest nesting, and the most bits below 64 that one unaligned read holds.</summary>
    public const int DepthMax = 4, WidthMax = 57;

    [ThreadStatic]
    private static ZstdSharp.Decompressor? _decompressor;

    [MethodImpl(MethodImplOptions.AggressiveOptimization)] // Too few calls for tiered compilation, as with all loops over a column.
    public static (long Min, long Max) BoundsOf(ReadOnlySpan<long> values)
    {
        var (low, high) = (Vector256.Create(long.MaxValue), Vector256.Create(long.MinValue));
        foreach (var four in MemoryMarshal.Cast<long, Vector256<long>>(values))
            (low, high) = (Vector256.Min(low, four), Vector256.Max(high, four));
        var min = Math.Min(Math.Min(low[0], low[1]), Math.Min(low[2], low[3]));
        var max = Math.Max(Math.Max(high[0], high[1]), Math.Max(high[2], high[3]));
        foreach (var value in values[(values.Length & ~3)..]) (min, max) = (Math.Min(min, value), Math.Max(max, value));
        return (min, max);
    }

    /// <summary>Reads the next array if it is a constant.</summary>
    public static bool TryReadConstant(ref ByteReader reader, out long value)
    {
        var isConstant = reader.Bytes[reader.At] == (byte)IntegerCoding.Constant;
        if (isConstant) reader.Skip(1);
        value = isConstant ? reader.Varint() : 0;
        return isConstant;
    }

    /// <summary>Reads an array of indexes into a list.</summary>
    public void ReadIndexes(ref ByteReader reader, Span<long> indexes, int count, int depth = 0)
    {
        Read(ref reader, indexes, depth);
        Require(BoundsOf(indexes) is ( >= 0, var max) && max < count);
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Read(ref ByteReader reader, Span<long> values, int depth = 0)
    {
        Require(depth++ <= DepthMax);
        var (coding, first) = ((IntegerCoding)reader.Byte(), reader.Varint());
        switch (coding)
        {
            case IntegerCoding.Constant: values.Fill(first); break;
            case IntegerCoding.Packed: ReadPacked(ref reader, values, first); break;
            case IntegerCoding.Scaled:
                var factor = reader.Varint();
                Read(ref reader, values, depth);
                foreach (ref var value in values) value = first + (value * factor);
                break;
            case IntegerCoding.Differences when !values.IsEmpty:
                values[0] = 0;
                Read(ref reader, values[1..], depth);
                foreach (ref var value in values) value = first += value;
                break;
            case IntegerCoding.Runs or IntegerCoding.Dictionary when first > 0 && first <= values.Length / 2:
                ReadRepeated(ref reader, values, (int)first, coding, depth);
                break;
            default:
                Require(coding == IntegerCoding.Planes && allowsPlanes);
                ReadPlanes(ref reader, values, first);
                break;
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void ReadPacked(ref ByteReader reader, Span<long> values, long min)
    {
        var width = reader.Byte();
        Require(width is (> 0 and <= WidthMax) or 64);
        ref var bits = ref reader.Bytes[reader.Skip(((values.Length * width) + 7) / 8)]; // The padding covers the last read.
        var (mask, at) = (ulong.MaxValue >> (64 - width), (nuint)0);
        foreach (ref var value in values)
        {
            value = min + (long)((Unsafe.ReadUnaligned<ulong>(ref Unsafe.Add(ref bits, at >> 3)) >> (int)(at & 7)) & mask);
            at += width;
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void ReadRepeated(ref ByteReader reader, Span<long> values, int count, IntegerCoding coding, int depth)
    {
        using var scope = arena.Enter();
        Span<long> distinct = arena.Rent(count);
        Read(ref reader, distinct, depth);
        if (coding == IntegerCoding.Dictionary)
        {
            ReadIndexes(ref reader, values, count, depth);
            foreach (ref var value in values) value = distinct[(int)value];
            return;
        }

        Span<long> lengths = arena.Rent(count);
        Read(ref reader, lengths, depth);
        for (var run = 0; run < count; values = values[(int)lengths[run++]..])
        {
            Require((ulong)lengths[run] <= (ulong)values.Length);
            values[..(int)lengths[run]].Fill(distinct[run]);
        }

        Require(values.IsEmpty);
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void ReadPlanes(ref ByteReader reader, Span<long> values, long min)
    {
        using var scope = arena.Enter();
        var plane = MemoryMarshal.AsBytes(arena.Rent((values.Length / 8) + 1).AsSpan())[..values.Length];
        values.Fill(min);
        for (var (shift, planes) = (0, reader.Byte()); shift < 8 * planes; shift += 8)
        {
            Require(shift < 64 && (_decompressor ??= new()).Unwrap(reader.Take(reader.Count()).AsSpan(), plane) == plane.Length);
            for (var i = 0; i < values.Length; i++) values[i] += (long)plane[i] << shift;
        }
    }
}

using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;
using Massif.Events.Columns;

namespace Massif.Events.Shaped;

/// <summary>Chooses an <see cref="IntegerCoding"/> for each array. The choice depends on the integers alone. Not thread-safe.</summary>
internal sealed class IntegerWriter(Arena arena, bool allowsPlanes)
{
    private const int NestedMin = 8, PlanesMin = 256, Samples = 256;

    [ThreadStatic]
    private static ZstdSharp.Compressor? _compressor;

    public static int WidthOf(long range) => 64 - BitOperations.LeadingZeroCount((ulong)range);

    public static void WriteConstant(PaddedBuffer bytes, long value) => Begin(bytes, IntegerCoding.Constant, value);

    public void Write(PaddedBuffer bytes, ReadOnlySpan<long> values, int depth = 0, bool isIndexes = false)
    {
        var (min, max) = Integers.BoundsOf(values);
        if (min >= max)
        {
            WriteConstant(bytes, min);
            return;
        }

        using var scope = arena.Enter();
        var width = WidthOf(max - min);
        var isNested = values.Length >= NestedMin && depth++ < Integers.DepthMax
            && (TryRuns(bytes, values, width, depth) || TryScaled(bytes, values, min, depth) || TryDifferences(bytes, values, width, depth)
                || (!isIndexes && TryDictionary(bytes, values, width, depth)));
        if (!isNested && !TryPlanes(bytes, values, min, width)) WritePacked(bytes, values, min, width > Integers.WidthMax ? 64 : width);
    }

    private static void Begin(PaddedBuffer bytes, IntegerCoding coding, long first)
    {
        bytes.Append(1)[0] = (byte)coding;
        bytes.AppendVarint(first);
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void WritePacked(PaddedBuffer bytes, ReadOnlySpan<long> values, long min, int width)
    {
        Begin(bytes, IntegerCoding.Packed, min);
        bytes.Append(1)[0] = (byte)width;
        ref var next = ref bytes.Append(((values.Length * width) + 7) / 8)[0]; // The padding covers the last write.
        var (bits, used) = (0UL, 0);
        foreach (var value in values)
        {
            Unsafe.WriteUnaligned(ref next, bits |= (ulong)(value - min) << used);
            used += width;
            next = ref Unsafe.Add(ref next, used >> 3);
            var half = (used & ~7) >> 1; // A shift by 64 would do nothing.
            (bits, used) = (bits >> half >> half, used & 7);
        }
    }

    // Sixteenths of a bit, without floating point, which could differ between machines.
    private static int Log2(int count) => (16 * BitOperations.Log2((uint)count)) + ((count << 4 >> BitOperations.Log2((uint)count)) & 15);

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private bool TryRuns(PaddedBuffer bytes, ReadOnlySpan<long> values, int width, int depth)
    {
        var (equal, at) = (Vector256<long>.Zero, 0);
        for (; at + 4 < values.Length; at += 4)
            equal -= Vector256.Equals(Vector256.Create(values.Slice(at, 4)), Vector256.Create(values.Slice(at + 1, 4)));
        var most = values.Length - (int)Vector256.Sum(equal);
        if (2 * most > values.Length || most * (width + 8) > values.Length * width) return false;

        Span<long> distinct = arena.Rent(most), lengths = arena.Rent(most);
        var runs = 0;
        for (; !values.IsEmpty; values = values[(int)lengths[runs++]..])
            (distinct[runs], lengths[runs]) = (values[0], values.IndexOfAnyExcept(values[0]) is > 0 and var end ? end : values.Length);
        Begin(bytes, IntegerCoding.Runs, runs);
        Write(bytes, distinct[..runs], depth);
        Write(bytes, lengths[..runs], depth);
        return true;
    }

    // Times are nanoseconds, but few clocks are that fine.
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private bool TryScaled(PaddedBuffer bytes, ReadOnlySpan<long> values, long min, int depth)
    {
        var factor = 1_000_000_000UL;
        foreach (var value in values)
        {
            while (Divide((ulong)(value - min), factor) * factor != (ulong)(value - min))
            {
                if (factor == 100) return false;
                factor = Math.Max(factor / 1_000, 100);
            }
        }

        Span<long> multiples = arena.Rent(values.Length);
        for (var i = 0; i < values.Length; i++) multiples[i] = (long)Divide((ulong)(values[i] - min), factor);
        Begin(bytes, IntegerCoding.Scaled, min);
        bytes.AppendVarint((long)factor);
        Write(bytes, multiples, depth);
        return true;

        // Division by a constant is a multiplication.
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        static ulong Divide(ulong value, ulong factor) =>
            factor switch { 100 => value / 100, 1_000 => value / 1_000, 1_000_000 => value / 1_000_000, _ => value / 1_000_000_000 };
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private bool TryDifferences(PaddedBuffer bytes, ReadOnlySpan<long> values, int width, int depth)
    {
        // Neighbors must be closer than distant values, or skewed values would pass for sorted ones.
        var (saved, samples, half) = (0, 0, values.Length / 2);
        for (var i = 0; i < half; i += (half / 32) + 1, samples++)
            saved += Distance(values[i + half] - values[i]) - Distance(values[i + 1] - values[i]);
        if (saved < 2 * samples) return false;

        Span<long> differences = arena.Rent(values.Length - 1);
        for (var i = 0; i < differences.Length; i++) differences[i] = values[i + 1] - values[i];
        var (min, max) = Integers.BoundsOf(differences);
        if (WidthOf(max - min) >= width && saved < 4 * samples) return false;
        Begin(bytes, IntegerCoding.Differences, values[0]);
        Write(bytes, differences, depth);
        return true;

        static int Distance(long difference) => WidthOf(difference ^ (difference >> 63));
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private bool TryDictionary(PaddedBuffer bytes, ReadOnlySpan<long> values, int width, int depth)
    {
        if (width <= 4) return false;
        var most = Math.Min(values.Length / 2, 1 << Math.Min(width - 3, 14));
        var distinct = new IntegerSet(arena, most + 1);
        Span<long> indexes = arena.Rent(values.Length);
        for (var (i, check) = (0, Math.Max(values.Length / 16, 32)); i < values.Length; i++)
        {
            indexes[i] = distinct.Add(values[i]);
            if (distinct.Count > most || (i == check && distinct.Count > i - (i / 32))) return false;
        }

        if ((distinct.Count * width) + (values.Length * (WidthOf(distinct.Count - 1) + 1)) > values.Length * width) return false;
        Begin(bytes, IntegerCoding.Dictionary, distinct.Count);
        Write(bytes, distinct.Values, depth, isIndexes: true);
        Write(bytes, indexes, depth, isIndexes: true);
        return true;
    }

    // Slower than packed bits in both directions, so it must promise to save a third of them.
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private bool TryPlanes(PaddedBuffer bytes, ReadOnlySpan<long> values, long min, int width)
    {
        if (!allowsPlanes || values.Length < PlanesMin || width == 1) return false;
        var (planes, entropy, start, step) = ((width + 7) / 8, 0, bytes.Length, values.Length / Samples);
        Span<int> counts = stackalloc int[256];
        for (var shift = 0; shift < width; shift += 8)
        {
            counts.Clear();
            for (var i = 0; i < Samples; i++) counts[(byte)((values[i * step] - min) >> shift)]++;
            foreach (var count in counts) entropy += count * (Log2(Samples) - Log2(count));
        }

        if (3 * entropy > 2 * 16 * Samples * width) return false;
        Begin(bytes, IntegerCoding.Planes, min);
        bytes.Append(1)[0] = (byte)planes;
        var plane = MemoryMarshal.AsBytes(arena.Rent((values.Length / 8) + 1).AsSpan())[..values.Length];
        for (var shift = 0; shift < width; shift += 8)
        {
            for (var i = 0; i < values.Length; i++) plane[i] = (byte)((values[i] - min) >> shift);
            var frame = (_compressor ??= new(1)).Wrap(plane);
            bytes.AppendVarint(frame.Length);
            bytes.Append(frame);
        }

        if (8 * (bytes.Length - start) >= values.Length * width) bytes.Length = start;
        return bytes.Length > start;
    }
}

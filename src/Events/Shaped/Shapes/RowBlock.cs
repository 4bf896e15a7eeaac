using System.Buffers.Binary;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;
using Massif.Events.Columns;

namespace Massif.Events.Shaped;

/// <summary>Writes consecutive rows of a <see cref="TextPattern"/> one column at a time. Not thread-safe.</summary>
/// <remarks>Each row has room for the longest value of every column and for padding, so the loops check no bounds.</remarks>
internal sealed class RowBlock
{
    private const int CachedBytes = 24 * 1024, StrideMax = 256 * 1024;

    private byte[] _bytes = [];
    private int[] _ends = [];

    /// <summary>Gets the number of rows.</summary>
    public int Count { get; private set; }

    public Span<byte> Bytes => _bytes;

    /// <summary>Returns the offset in each row after some pieces. One more than there are gives the end.</summary>
    public Span<int> After(int pieces) => _ends.AsSpan(pieces * Count, Count);

    /// <summary>Writes as many rows as fit the processor's cache, at least one, and leaves some bytes free before each.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Write(TextPattern pattern, int first, int most, int free)
    {
        var pieces = pattern.Pieces;
        var stride = free + pattern.Text.Length + PaddedBuffer.Padding;
        foreach (var piece in pieces)
        {
            if ((stride += piece.IsBinary ? sizeof(long) : piece.Column.LengthMax()) < StrideMax) continue;
            WriteOne(pattern, first, free);
            return;
        }

        Count = Math.Clamp(CachedBytes / stride, 1, most);
        ref var bytes = ref PaddedBuffer.Resize(ref _bytes, Count * stride)[0];
        var starts = PaddedBuffer.Resize(ref _ends, (pieces.Length + 2) * Count)[..Count];
        for (var row = 0; row < starts.Length; row++) starts[row] = free + (row * stride);
        var text = pattern.Text;
        for (var i = 0; i < pieces.Length; text = text[pieces[i++].Gap..])
        {
            var (gap, column, kind, lengthBefore) = pieces[i];
            Span<int> before = After(i), ends = After(i + 1);
            WriteGap(text[..gap], ref bytes, before, ends);
            if (pieces[i].IsBinary) WriteBinary(column, kind, first, ref bytes, ends);
            else if (pattern.Repeats[i] is >= 0 and var same) Repeat(After(same), pieces[same].Gap, After(same + 1), ref bytes, ends);
            else WriteTexts(column, first, ref bytes, ends);
            if (lengthBefore == 0 || pieces[i].IsBinary) continue;
            ref var lengths = ref Unsafe.Add(ref bytes, gap - lengthBefore);
            for (var row = 0; row < ends.Length; row++)
                Unsafe.WriteUnaligned(ref Unsafe.Add(ref lengths, before[row]), (ushort)(ends[row] - before[row] - gap));
        }

        WriteGap(text, ref bytes, After(pieces.Length), After(pieces.Length + 1));
    }

    // Each column can have its longest value in another row.
    private void WriteOne(TextPattern pattern, int row, int free)
    {
        var ends = PaddedBuffer.Resize(ref _ends, pattern.Pieces.Length + 2);
        (Count, ends[0], ends[^1]) =
            (1, 0, pattern.Write(row, PaddedBuffer.Resize(ref _bytes, free + TextPattern.Room)[free..], ends[1..]));
        foreach (ref var end in ends) end += free;
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void WriteGap(ReadOnlySpan<byte> gap, ref byte bytes, ReadOnlySpan<int> starts, Span<int> ends)
    {
        ends = ends[..starts.Length];
        var part = Vector128.LoadUnsafe(ref MemoryMarshal.GetReference(gap));
        for (var row = 0; row < starts.Length; row++)
        {
            var start = starts[row];
            part.StoreUnsafe(ref bytes, (uint)start);
            ends[row] = start + gap.Length;
        }

        for (var at = Vector128<byte>.Count; at < gap.Length; at += Vector256<byte>.Count)
        {
            var more = Vector256.LoadUnsafe(in gap[at]);
            foreach (var start in starts) more.StoreUnsafe(ref bytes, (uint)(start + at));
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void WriteBinary(Column column, SlotKind kind, int row, ref byte bytes, Span<int> ends)
    {
        foreach (ref var end in ends)
        {
            var number = column.NumberAt(row++);
            if (kind == SlotKind.Address) number = BinaryPrimitives.ReverseEndianness((uint)number);
            Unsafe.WriteUnaligned(ref Unsafe.Add(ref bytes, end), number);
            end += kind == SlotKind.Address ? sizeof(uint) : sizeof(long);
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void Repeat(ReadOnlySpan<int> before, int gap, ReadOnlySpan<int> after, ref byte bytes, Span<int> ends)
    {
        for (var row = 0; row < ends.Length; row++)
        {
            var (start, length) = (before[row] + gap, after[row] - before[row] - gap);
            Copy(ref Unsafe.Add(ref bytes, start), ref Unsafe.Add(ref bytes, ends[row]), length);
            ends[row] += length;
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void WriteTexts(Column column, int first, ref byte bytes, Span<int> ends)
    {
        var stems = column.Stems;
        if (stems is [{ PrefixLength: <= 16, SuffixLength: 0, Notation: { Kind: not NotationKind.None } notation } only])
        {
            if (only.PrefixLength > 0) WriteGap(column.TextOf(only), ref bytes, ends, ends);
            WriteNumbers(column.Numbers.Slice(first, ends.Length), column.Bounds, notation, ref bytes, ends);
            return;
        }

        var codes = stems.Length > 1 ? column.Codes.Slice(first, ends.Length) : [];
        ref var texts = ref column.StemBytes.Array![0];
        for (var row = 0; row < ends.Length; row++)
        {
            ref readonly var stem = ref stems[row < codes.Length ? codes[row] : 0];
            ref var text = ref Unsafe.Add(ref bytes, ends[row]);
            if (stem.Notation.Code == 0) Copy(ref Unsafe.Add(ref texts, stem.At), ref text, stem.PrefixLength);
            ends[row] += stem.Notation.Code == 0 ? stem.PrefixLength : column.Write(first + row, ref text);
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void WriteNumbers(ReadOnlySpan<long> numbers, (long, long) bounds, Notation notation, ref byte bytes, Span<int> ends)
    {
        ends = ends[..numbers.Length];
        if (notation is { Kind: NotationKind.Integer, Width: <= 8 and var width } && bounds is ( >= 0, < 100_000_000))
        {
            for (var row = 0; row < numbers.Length; row++)
                ends[row] += Notation.WriteShort((uint)numbers[row], width, ref Unsafe.Add(ref bytes, ends[row]));
            return;
        }

        for (var row = 0; row < numbers.Length; row++) ends[row] += notation.Write(numbers[row], ref Unsafe.Add(ref bytes, ends[row]));
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static void Copy(ref byte source, ref byte destination, int length)
    {
        if (length <= Vector128<byte>.Count) Vector128.LoadUnsafe(ref source).StoreUnsafe(ref destination);
        else PaddedBuffer.CopyPadded(ref source, ref destination, length);
    }
}

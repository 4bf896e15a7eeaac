using System.Buffers.Binary;
using System.Numerics;
using System.Runtime.CompilerServices;

namespace Massif.Events.Zstandard;

/// <summary>Checks the literals sections of a frame (RFC 8878, 3.1.1.3.1 and 4.2). It needs only the length of each Huffman code.</summary>
internal sealed class LiteralsCheck
{
    private const int Raw = 0, Repeated = 1, WithTree = 2;
    private const int MaxCodeBits = 11, MaxWeights = 255, CodesPerRead = 5, JumpTableBytes = 6, MinForFourStreams = 16;

    private readonly FseTable _weights = new(new byte[MaxCodeBits + 1], firstValue: 0, maxLog: 6);
    private readonly byte[] _codeBits = new byte[1 << MaxCodeBits]; // By the next bits of a stream.
    private bool _hasTree;

    public void BeginFrame() => _hasTree = false;

    /// <summary>Moves behind a section, and counts its literals. The bytes are the frame up to the end of the block.</summary>
    public bool TrySkip(ReadOnlySpan<byte> frame, ref int at, int maxCount, out int count)
    {
        var head = FrameCheck.Number(frame, at, 5);
        var (type, format) = ((int)head & 3, (int)(head >> 2) & 3);
        if (type is Raw or Repeated)
        {
            var headBytes = format switch { 1 => 2, 3 => 3, _ => 1 };
            count = (int)FrameCheck.Number(frame, at, headBytes) >> (headBytes == 1 ? 3 : 4);
            at += headBytes + (type == Raw ? count : 1);
            return count <= maxCount && at <= frame.Length;
        }

        var width = format switch { 2 => 14, 3 => 18, _ => 10 };
        count = (int)(head >> 4) & ((1 << width) - 1);
        var stored = (int)(head >> (4 + width)) & ((1 << width) - 1);
        var start = at + ((4 + (2 * width)) / 8);
        at = start + stored;
        if (count > maxCount || stored < 2 || stored >= count || at > frame.Length) return false;
        frame = frame[..at];
        if (type == WithTree) _hasTree = TryReadTree(frame, ref start);
        return _hasTree && (format == 0 ? EndsAt(frame, start, BackwardBits.Open(frame, start, at), count) : AreFour(frame, start, count));
    }

    private bool TryReadTree(ReadOnlySpan<byte> frame, ref int at)
    {
        Span<int> counts = stackalloc int[16]; // Of the symbols with each weight.
        var (start, weights) = (at + 1, frame[at] - 127);
        at = start + (weights > 0 ? (weights + 1) / 2 : frame[at]);
        if (at > frame.Length || (weights <= 0 && !TryCountWeights(frame[..at], start, counts))) return false;
        for (var i = 0; i < weights; i++) counts[(frame[start + (i / 2)] >> (i % 2 == 0 ? 4 : 0)) & 15]++;

        var total = 0;
        for (var weight = 1; weight < counts.Length; weight++) total += counts[weight] << (weight - 1);
        var depth = BitOperations.Log2((uint)total) + 1;
        var rest = (1 << depth) - total;
        if (total == 0 || depth > MaxCodeBits || !BitOperations.IsPow2(rest)) return false;
        counts[BitOperations.Log2((uint)rest) + 1]++;
        for (var (weight, filled) = (1, 0); weight <= depth; weight++)
        {
            var entries = counts[weight] << (weight - 1 + MaxCodeBits - depth);
            _codeBits.AsSpan(filled, entries).Fill((byte)(depth + 1 - weight));
            filled += entries;
        }

        return counts[1] > 0;
    }

    private bool TryCountWeights(ReadOnlySpan<byte> frame, int start, Span<int> counts)
    {
        if (!_weights.TryRead(frame, ref start)) return false;
        var position = BackwardBits.Open(frame, start, frame.Length);
        if (position - (2 * _weights.Log) < 8 * start) return false;
        var bits = BackwardBits.Before(frame, position);
        var current = _weights.States[BackwardBits.Take(ref bits, ref position, _weights.Log)];
        var other = _weights.States[BackwardBits.Take(ref bits, ref position, _weights.Log)];
        for (var weights = 2; weights <= MaxWeights; weights++)
        {
            counts[current.Value]++;
            if (position - current.Bits < 8 * start)
            {
                counts[other.Value]++;
                return true;
            }

            bits = BackwardBits.Before(frame, position);
            (current, other) = (other, _weights.States[current.Baseline + BackwardBits.Take(ref bits, ref position, current.Bits)]);
        }

        return false;
    }

    private bool AreFour(ReadOnlySpan<byte> frame, int table, int count)
    {
        var first = table + JumpTableBytes;
        if (count < MinForFourStreams || first > frame.Length) return false;
        var second = first + BinaryPrimitives.ReadUInt16LittleEndian(frame[table..]);
        var third = second + BinaryPrimitives.ReadUInt16LittleEndian(frame[(table + 2)..]);
        var fourth = third + BinaryPrimitives.ReadUInt16LittleEndian(frame[(table + 4)..]);
        var (a, b) = (BackwardBits.Open(frame, first, second), BackwardBits.Open(frame, second, third));
        var (c, d) = (BackwardBits.Open(frame, third, fourth), BackwardBits.Open(frame, fourth, frame.Length));
        var each = (count + 3) / 4;
        var last = count - (3 * each);

        // The streams advance together, so that the processor overlaps their table lookups.
        for (; last >= CodesPerRead && Math.Min(Math.Min(a, b), Math.Min(c, d)) >= 8 * first; last -= CodesPerRead, each -= CodesPerRead)
            (a, b, c, d) = (SkipCodes(frame, a), SkipCodes(frame, b), SkipCodes(frame, c), SkipCodes(frame, d));
        return EndsAt(frame, first, a, each) && EndsAt(frame, second, b, each)
            && EndsAt(frame, third, c, each) && EndsAt(frame, fourth, d, last);
    }

    /// <summary>Returns whether so many codes use up a stream exactly.</summary>
    private bool EndsAt(ReadOnlySpan<byte> frame, int start, int position, int codes)
    {
        for (; codes > 0 && position > 8 * start; codes--)
            position -= _codeBits[BackwardBits.Before(frame, position) >> (64 - MaxCodeBits)];
        return codes == 0 && position == 8 * start;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private int SkipCodes(ReadOnlySpan<byte> frame, int position)
    {
        var codeBits = _codeBits.AsSpan(0, 1 << MaxCodeBits);
        var bits = BackwardBits.Before(frame, position);
        int one = codeBits[(int)(bits >> (64 - MaxCodeBits))];
        int two = codeBits[(int)((bits <<= one) >> (64 - MaxCodeBits))];
        int three = codeBits[(int)((bits <<= two) >> (64 - MaxCodeBits))];
        int four = codeBits[(int)((bits <<= three) >> (64 - MaxCodeBits))];
        return position - one - two - three - four - codeBits[(int)((bits << four) >> (64 - MaxCodeBits))];
    }
}

using System.Buffers.Binary;
using System.Numerics;
using System.Runtime.CompilerServices;

namespace Massif.Events.Zstandard;

/// <summary>Reads the bitstreams of a frame, which run backward. A position counts bits from the start of the frame.</summary>
internal static class BackwardBits
{
    /// <summary>Returns the position of the marker that ends a stream; -1 if it has none.</summary>
    public static int Open(ReadOnlySpan<byte> frame, int start, int end) =>
        end > start && end <= frame.Length && frame[end - 1] != 0 ? (8 * (end - 1)) + BitOperations.Log2(frame[end - 1]) : -1;

    /// <summary>Returns at least 57 bits before a position, the nearest one highest. Eight bytes of headers precede every stream.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static ulong Before(ReadOnlySpan<byte> frame, int position) =>
        BinaryPrimitives.ReadUInt64LittleEndian(frame.Slice(((position + 7) >> 3) - 8, 8)) << (-position & 7);

    /// <summary>Removes the highest bits of what <see cref="Before"/> returned.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static int Take(ref ulong bits, ref int position, int count)
    {
        var value = (int)(bits >> 1 >> (63 - count));
        bits <<= count;
        position -= count;
        return value;
    }
}

using System.Buffers.Binary;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;

namespace Massif.Events;

/// <summary>Unpacks LZ4 blocks that may come from a faulty node (https://github.com/lz4/lz4, lz4_Block_format.md).</summary>
/// <remarks>
/// The decoder of the library accepts matches at distance 0, which the format forbids. They copy old contents of the memory, which differ
/// between replicas. To look for them in a pass of its own takes more than half as long as to unpack; here it is one comparison.
/// </remarks>
internal static class PackedBlock
{
    private const int LongLength = 15, LengthGoesOn = 255, MatchLengthMin = 4, DistanceBytes = 2;

    /// <summary>Bytes that are copied at once. It may be more than needed, but nothing outside the destination is written.</summary>
    private const int Piece = 16;

    /// <summary>Fills the destination. False if the block is malformed or has another length; then the contents are undefined.</summary>
    public static bool TryUnpack(ReadOnlySpan<byte> block, Span<byte> destination) => TryUnpack(block, destination, isWhole: true);

    /// <summary>Fills the destination with the first bytes. False if the block is malformed before them, or has fewer.</summary>
    public static bool TryUnpackStart(ReadOnlySpan<byte> block, Span<byte> destination) => TryUnpack(block, destination, isWhole: false);

    private static bool TryUnpack(ReadOnlySpan<byte> block, Span<byte> destination, bool isWhole)
    {
        var (at, filled) = (0, 0);
        while (at < block.Length)
        {
            var token = block[at++];
            var literals = token >> 4;
            if (literals == LongLength && !TryReadRest(block, ref at, ref literals)) return false;
            if (!Fits(ref literals, destination.Length - filled, isWhole)) return false;
            if (!TryCopyLiterals(block, at, destination, filled, literals)) return false;
            at += literals;
            filled += literals;
            if (at == block.Length || (filled == destination.Length && !isWhole)) return filled == destination.Length;

            if (block.Length - at < DistanceBytes) return false;
            int distance = BinaryPrimitives.ReadUInt16LittleEndian(block[at..]);
            at += DistanceBytes;
            var length = token & LongLength;
            if (length == LongLength && !TryReadRest(block, ref at, ref length)) return false;
            length += MatchLengthMin;
            if (distance == 0 || distance > filled || !Fits(ref length, destination.Length - filled, isWhole)) return false;
            CopyMatch(destination, filled, distance, length);
            filled += length;
        }

        return false; // The last sequence of a block has only literals.
    }

    private static bool Fits(ref int length, int room, bool isWhole)
    {
        if (length <= room) return true;
        length = room;
        return !isWhole;
    }

    private static bool TryReadRest(ReadOnlySpan<byte> block, ref int at, ref int length)
    {
        while (at < block.Length)
        {
            var more = block[at++];
            length += more;
            if (more != LengthGoesOn) return true;
        }

        return false;
    }

    private static bool TryCopyLiterals(ReadOnlySpan<byte> block, int at, Span<byte> destination, int filled, int count)
    {
        if (count <= Piece && at <= block.Length - Piece && filled <= destination.Length - Piece)
        {
            CopyPiece(ref MemoryMarshal.GetReference(block), at, ref MemoryMarshal.GetReference(destination), filled);
            return true;
        }

        return count <= block.Length - at && block.Slice(at, count).TryCopyTo(destination[filled..]);
    }

    private static void CopyMatch(Span<byte> destination, int filled, int distance, int count)
    {
        var end = filled + count;
        if (distance >= Piece && end <= destination.Length - Piece)
        {
            ref var start = ref MemoryMarshal.GetReference(destination);
            do CopyPiece(ref start, filled - distance, ref start, filled);
            while ((filled += Piece) < end);
            return;
        }

        // A match may overlap its own result, which then repeats the bytes between them: each copy doubles what the next one can copy.
        var source = destination[(filled - distance)..];
        for (; end - filled > distance; distance *= 2)
        {
            source[..distance].CopyTo(destination[filled..]);
            filled += distance;
        }

        source[..(end - filled)].CopyTo(destination[filled..]);
    }

    private static void CopyPiece(ref byte from, int fromAt, ref byte to, int toAt) =>
        Vector128.LoadUnsafe(ref from, (nuint)fromAt).StoreUnsafe(ref to, (nuint)toAt);
}

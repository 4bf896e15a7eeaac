using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;

namespace Massif.Events.Columns;

/// <summary>A reusable byte buffer with spare bytes after its contents, so that short texts can be copied in whole vectors.</summary>
internal sealed class PaddedBuffer
{
    public const int Padding = 64;

    /// <summary>Gets the storage: the contents, then at least <see cref="Padding"/> bytes of undefined value.</summary>
    public byte[] Bytes { get; private set; } = new byte[Padding];

    public int Length { get; set; }

    public Span<byte> Span => Bytes.AsSpan(0, Length);

    public ArraySegment<byte> Contents => new(Bytes, 0, Length);

    /// <summary>Extends the contents and returns the new part, whose bytes are undefined.</summary>
    public Span<byte> Append(int count)
    {
        Reserve(count);
        Length += count;
        return Bytes.AsSpan(Length - count, count);
    }

    public void Append(ReadOnlySpan<byte> bytes) => bytes.CopyTo(Append(bytes.Length));

    public void AppendU16(int value) => System.Buffers.Binary.BinaryPrimitives.WriteUInt16LittleEndian(Append(2), (ushort)value);

    public void AppendVarint(long value)
    {
        Reserve(10);
        Length += ColumnFormat.WriteVarint(Bytes.AsSpan(Length), value);
    }

    /// <summary>Makes room for more contents.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Reserve(int count)
    {
        if (Length + count + Padding > Bytes.Length) Grow(Length + count + Padding);
    }

    private void Grow(int needed)
    {
        var larger = GC.AllocateUninitializedArray<byte>(Math.Max(needed + (needed / 8), Bytes.Length + (Bytes.Length / 2)));
        Span.CopyTo(larger);
        Bytes = larger;
    }

    /// <summary>Copies bytes between padded buffers, and may overwrite up to 32 bytes after the copy. Bounds are checked.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static void Copy(byte[] source, int from, byte[] destination, int to, int count)
    {
        const int Piece = 32;
        if (count > Piece)
        {
            source.AsSpan(from, count).CopyTo(destination.AsSpan(to));
            return;
        }

        ref var read = ref MemoryMarshal.GetReference(source.AsSpan(from, Piece));
        ref var write = ref MemoryMarshal.GetReference(destination.AsSpan(to, Piece));
        Vector128.LoadUnsafe(ref read).StoreUnsafe(ref write);
        Vector128.LoadUnsafe(ref read, 16).StoreUnsafe(ref write, 16);
    }

    /// <summary>Copies whole vectors, and so up to 32 bytes more than needed.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static void CopyPadded(ref byte source, ref byte destination, int count)
    {
        nuint at = 0;
        do
        {
            Vector128.LoadUnsafe(ref source, at).StoreUnsafe(ref destination, at);
            Vector128.LoadUnsafe(ref source, at + 16).StoreUnsafe(ref destination, at + 16);
        }
        while ((at += 32) < (nuint)count);
    }

    /// <summary>Compares whole vectors, and so reads up to 32 bytes more than needed.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static bool EqualsPadded(ref byte left, ref byte right, int count)
    {
        for (nuint at = 0; ; at += 32, count -= 32)
        {
            var same = Vector256.Equals(Vector256.LoadUnsafe(ref left, at), Vector256.LoadUnsafe(ref right, at));
            var length = BitOperations.TrailingZeroCount(~same.ExtractMostSignificantBits());
            if (length >= count) return true;
            if (length < 32) return false;
        }
    }

    /// <summary>Returns the start of a reusable array, which is replaced by a larger one if needed.</summary>
    public static Span<T> Resize<T>(ref T[] array, int length)
    {
        if (array.Length < length) array = new T[length + (length / 4)];
        return array.AsSpan(0, length);
    }
}

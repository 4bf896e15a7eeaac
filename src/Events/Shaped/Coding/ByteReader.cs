using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;
using Massif.Events.Columns;

namespace Massif.Events.Shaped;

/// <summary>Reads untrusted bytes, and throws a <see cref="FormatException"/> at their end. Padding must follow them.</summary>
internal struct ByteReader
{
    private readonly int _end;

    public ByteReader(ArraySegment<byte> bytes)
    {
        (Bytes, At, _end) = (bytes.Array!, bytes.Offset, bytes.Offset + bytes.Count);
        ArgumentOutOfRangeException.ThrowIfLessThan(Bytes.Length - _end, PaddedBuffer.Padding);
    }

    public byte[] Bytes { get; }

    public int At { get; private set; }

    public readonly int Left => _end - At;

    public static void Require([DoesNotReturnIf(false)] bool isWellFormed)
    {
        if (!isWellFormed) Fail();

        static void Fail() => throw new FormatException("The columns are malformed.");
    }

    /// <summary>Passes over some bytes, and returns their offset.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public int Skip(int length)
    {
        Require((uint)length <= (uint)Left);
        return (At += length) - length;
    }

    public ArraySegment<byte> Take(int length) => new(Bytes, Skip(length), length);

    public byte Byte() => Bytes[Skip(1)];

    public int U16() => ColumnFormat.U16(Bytes, Skip(2));

    public int Count(int max = int.MaxValue)
    {
        var count = Varint();
        Require(count >= 0 && count <= max);
        return (int)count;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public long Varint()
    {
        if (At >= _end || Bytes[At] is not (< 0x80 and var only)) return LongVarint();
        At++;
        return (only >> 1) ^ -(only & 1);
    }

    private long LongVarint()
    {
        var value = 0UL;
        for (var shift = 0; ; shift += 7)
        {
            var part = Byte();
            Require(shift < 64);
            value |= (ulong)(part & 0x7F) << shift;
            if (part < 0x80) return (long)(value >> 1) ^ -(long)(value & 1);
        }
    }
}

using System.Buffers;
using System.Buffers.Binary;
using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using System.Text;

namespace Massif.Query;

/// <summary>Writes the binary forms of states: little-endian numbers, and texts and byte strings preceded by their length.</summary>
internal static class BinaryForm
{
    /// <summary>Most bytes of a number with variable length, with seven bits per byte.</summary>
    public const int VariableBytesMax = 10;

    private static readonly UTF8Encoding Utf8 = new(encoderShouldEmitUTF8Identifier: false, throwOnInvalidBytes: true);

    public static void WriteByte(this IBufferWriter<byte> destination, byte value)
    {
        destination.GetSpan(1)[0] = value;
        destination.Advance(1);
    }

    public static void WriteFlag(this IBufferWriter<byte> destination, bool value) => destination.WriteByte(value ? (byte)1 : (byte)0);

    public static void WriteInt32(this IBufferWriter<byte> destination, int value)
    {
        BinaryPrimitives.WriteInt32LittleEndian(destination.GetSpan(sizeof(int)), value);
        destination.Advance(sizeof(int));
    }

    public static void WriteInt64(this IBufferWriter<byte> destination, long value)
    {
        BinaryPrimitives.WriteInt64LittleEndian(destination.GetSpan(sizeof(long)), value);
        destination.Advance(sizeof(long));
    }

    public static void WriteUInt64(this IBufferWriter<byte> destination, ulong value) =>
        destination.WriteInt64((long)value);

    public static void WriteBytes(this IBufferWriter<byte> destination, ReadOnlySpan<byte> bytes)
    {
        destination.WriteInt32(bytes.Length);
        destination.Write(bytes);
    }

    public static void WriteText(this IBufferWriter<byte> destination, string text)
    {
        var length = Utf8.GetByteCount(text);
        destination.WriteInt32(length);
        destination.Advance(Utf8.GetBytes(text, destination.GetSpan(length)));
    }

    public static void WriteTexts(this IBufferWriter<byte> destination, ImmutableArray<string> texts) =>
        destination.WriteList(texts, destination.WriteText);

    public static void WriteList<T>(this IBufferWriter<byte> destination, IReadOnlyCollection<T> items, Action<T> write)
    {
        destination.WriteInt32(items.Count);
        foreach (var item in items) write(item);
    }

    /// <summary>
    /// Writes a number with seven bits per byte, lowest bits first, so that small numbers are short. Returns the length.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static int WriteVariable(Span<byte> destination, ulong value)
    {
        var length = 0;
        for (; value > 0x7F; value >>= 7) destination[length++] = (byte)(value | 0x80);
        destination[length++] = (byte)value;
        return length;
    }

    /// <inheritdoc cref="WriteVariable(Span{byte}, ulong)" />
    public static void WriteVariable(this IBufferWriter<byte> destination, ulong value) =>
        destination.Advance(WriteVariable(destination.GetSpan(VariableBytesMax), value));

    /// <summary>Writes the signed difference of two numbers, so that small differences are short. Returns the length.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static int WriteDifference(Span<byte> destination, long value, long other)
    {
        var difference = unchecked(value - other);
        return WriteVariable(destination, (ulong)((difference << 1) ^ (difference >> 63)));
    }

    /// <summary>Converts bytes written by <see cref="WriteText"/> to a text.</summary>
    /// <exception cref="FormatException">The bytes are not UTF-8.</exception>
    public static string ToText(ReadOnlySpan<byte> bytes)
    {
        try
        {
            return Utf8.GetString(bytes);
        }
        catch (DecoderFallbackException exception)
        {
            throw new FormatException("A string is not valid UTF-8.", exception);
        }
    }
}

internal delegate T ItemReader<out T>(ref BinaryFormReader reader);

/// <summary>Reads the forms of <see cref="BinaryForm"/>. Every length is checked against the remaining bytes.</summary>
internal ref struct BinaryFormReader(ReadOnlySpan<byte> bytes)
{
    private ReadOnlySpan<byte> _rest = bytes;

    /// <summary>Gets whether everything was read.</summary>
    public readonly bool AtEnd => _rest.IsEmpty;

    /// <summary>Gets how many bytes are left.</summary>
    public readonly int Remaining => _rest.Length;

    public byte ReadByte() => Take(1)[0];

    public bool ReadFlag() => ReadByte() != 0;

    public int ReadInt32() => BinaryPrimitives.ReadInt32LittleEndian(Take(sizeof(int)));

    public long ReadInt64() => BinaryPrimitives.ReadInt64LittleEndian(Take(sizeof(long)));

    public ulong ReadUInt64() => (ulong)ReadInt64();

    public ReadOnlySpan<byte> ReadBytes() => Take(ReadInt32());

    public string ReadText() => BinaryForm.ToText(ReadBytes());

    public ImmutableArray<string> ReadTexts() => ReadList((ref from) => from.ReadText());

    public ImmutableArray<T> ReadList<T>(ItemReader<T> read)
    {
        var items = ImmutableArray.CreateBuilder<T>();
        for (var left = ReadCount(sizeof(int)); left > 0; left--) items.Add(read(ref this));
        return items.ToImmutable();
    }

    /// <summary>Reads a number written by <see cref="BinaryForm.WriteVariable(Span{byte}, ulong)"/>.</summary>
    public ulong ReadVariable()
    {
        var value = 0UL;
        for (var shift = 0; shift < 7 * BinaryForm.VariableBytesMax; shift += 7)
        {
            var next = ReadByte();
            value |= (ulong)(next & 0x7F) << shift;
            if (next <= 0x7F) return value;
        }

        throw new FormatException("An integer is not terminated.");
    }

    /// <summary>Reads a number written by <see cref="BinaryForm.WriteDifference"/>.</summary>
    public long ReadDifference(long other)
    {
        var folded = ReadVariable();
        return unchecked(other + ((long)(folded >> 1) ^ -(long)(folded & 1)));
    }

    /// <summary>Reads the number of the following items, each with at least the given number of bytes.</summary>
    public int ReadCount(int itemBytes)
    {
        var count = ReadInt32();
        if (count < 0 || (long)count * itemBytes > _rest.Length) throw new FormatException("A count exceeds the remaining data.");
        return count;
    }

    public ReadOnlySpan<byte> Take(int length)
    {
        if (length < 0 || length > _rest.Length) throw new FormatException("Unexpected end of data.");
        var taken = _rest[..length];
        _rest = _rest[length..];
        return taken;
    }
}

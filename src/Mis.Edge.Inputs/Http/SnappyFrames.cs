using System.Buffers;
using System.Buffers.Binary;
using System.Numerics;

namespace Massif.Mis.Edge.Inputs.Http;

/// <summary>Decompresses the framing format of Snappy, which the OpenTelemetry Collector can send.</summary>
/// <remarks>
/// Source: Google, "Snappy framing format description". Snappier's stream would accept a truncated body, and allocate any length that a
/// chunk declares.
/// </remarks>
internal static class SnappyFrames
{
    private const byte Compressed = 0x00;
    private const byte Uncompressed = 0x01;
    private const byte FirstSkippable = 0x80; // Includes padding and a repeated stream identifier.
    private const int HeaderBytes = 4;
    private const int ChecksumBytes = 4;
    private const uint ChecksumMask = 0xa282ead8;

    /// <summary>Gets the chunk that starts every stream.</summary>
    public static ReadOnlySpan<byte> Identifier => [0xff, 6, 0, 0, (byte)'s', (byte)'N', (byte)'a', (byte)'P', (byte)'p', (byte)'Y'];

    /// <summary>Returns the decompressed length that the chunks declare.</summary>
    /// <exception cref="InvalidDataException">A chunk is truncated or invalid.</exception>
    public static long LengthOf(ReadOnlyMemory<byte> stream)
    {
        var length = 0L;
        while (TryTakeChunk(ref stream, out var isCompressed, out _, out var data))
            length += isCompressed ? SnappyBlock.LengthOf(data.Span) : data.Length;
        return length;
    }

    /// <summary>Decompresses a stream into a target with room for the length that <see cref="LengthOf"/> returned.</summary>
    /// <exception cref="InvalidDataException">A chunk is invalid or has the wrong checksum.</exception>
    public static void Decompress(ReadOnlyMemory<byte> stream, ArrayBufferWriter<byte> target)
    {
        while (TryTakeChunk(ref stream, out var isCompressed, out var checksum, out var data))
        {
            var start = target.WrittenCount;
            if (isCompressed) SnappyBlock.Unpack(data, target);
            else if (!data.IsEmpty) target.Write(data.Span); // Even an empty write would enlarge a full target.
            if (ChecksumOf(target.WrittenSpan[start..]) != checksum)
                throw new InvalidDataException("A Snappy chunk has the wrong checksum.");
        }
    }

    private static bool TryTakeChunk(
        ref ReadOnlyMemory<byte> stream, out bool isCompressed, out uint checksum, out ReadOnlyMemory<byte> data)
    {
        while (!stream.IsEmpty)
        {
            if (stream.Length < HeaderBytes) throw Invalid();
            var (type, length) = (stream.Span[0], (int)(BinaryPrimitives.ReadUInt32LittleEndian(stream.Span) >> 8));
            if (length > stream.Length - HeaderBytes) throw Invalid();
            var chunk = stream.Slice(HeaderBytes, length);
            stream = stream[(HeaderBytes + length)..];
            if (type >= FirstSkippable) continue;
            if (type is not (Compressed or Uncompressed) || length < ChecksumBytes) throw Invalid();
            (isCompressed, checksum) = (type == Compressed, BinaryPrimitives.ReadUInt32LittleEndian(chunk.Span));
            data = chunk[ChecksumBytes..];
            return true;
        }

        (isCompressed, checksum) = (false, 0);
        data = default;
        return false;
    }

    private static uint ChecksumOf(ReadOnlySpan<byte> data)
    {
        var crc = uint.MaxValue;
        for (; data.Length >= sizeof(ulong); data = data[sizeof(ulong)..])
            crc = BitOperations.Crc32C(crc, BinaryPrimitives.ReadUInt64LittleEndian(data));
        foreach (var one in data) crc = BitOperations.Crc32C(crc, one);
        return unchecked(BitOperations.RotateRight(~crc, 15) + ChecksumMask);
    }

    private static InvalidDataException Invalid() => new("The Snappy stream is truncated or invalid.");
}

using System.Buffers.Binary;
using System.Numerics;

namespace Massif.Mis.Edge.Inputs.Http;

/// <summary>Decompresses the framing format of Snappy, which the OpenTelemetry Collector can send.</summary>
/// <remarks>Source: Google, "Snappy framing format description".</remarks>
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
    public static long LengthOf(ReadOnlySpan<byte> stream)
    {
        var length = 0L;
        while (TryTakeChunk(ref stream, out var isCompressed, out _, out var data))
            length += isCompressed ? SnappyBlock.TakeLength(ref data) : data.Length;
        return length;
    }

    /// <summary>Decompresses a stream into a target of the length that <see cref="LengthOf"/> returned.</summary>
    /// <exception cref="InvalidDataException">A chunk is invalid or has the wrong checksum.</exception>
    public static void Decompress(ReadOnlySpan<byte> stream, Span<byte> target)
    {
        while (TryTakeChunk(ref stream, out var isCompressed, out var checksum, out var data))
        {
            var part = target[..(isCompressed ? (int)SnappyBlock.TakeLength(ref data) : data.Length)];
            if (isCompressed) SnappyBlock.Unpack(data, part);
            else data.CopyTo(part);
            if (ChecksumOf(part) != checksum) throw new InvalidDataException("A Snappy chunk has the wrong checksum.");
            target = target[part.Length..];
        }
    }

    private static bool TryTakeChunk(
        scoped ref ReadOnlySpan<byte> stream, out bool isCompressed, out uint checksum, out ReadOnlySpan<byte> data)
    {
        while (!stream.IsEmpty)
        {
            if (stream.Length < HeaderBytes) throw Invalid();
            var (type, length) = (stream[0], (int)(BinaryPrimitives.ReadUInt32LittleEndian(stream) >> 8));
            if (length > stream.Length - HeaderBytes) throw Invalid();
            var chunk = stream.Slice(HeaderBytes, length);
            stream = stream[(HeaderBytes + length)..];
            if (type >= FirstSkippable) continue;
            if (type is not (Compressed or Uncompressed) || length < ChecksumBytes) throw Invalid();
            (isCompressed, checksum) = (type == Compressed, BinaryPrimitives.ReadUInt32LittleEndian(chunk));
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

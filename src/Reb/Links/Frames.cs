using System.Buffers.Binary;

using Massif.Domain;
namespace Massif.Reb.Links;

/// <summary>
/// The frame: {u32 length, u8 version, u8 type, body}, little-endian. The length does not include the length field. A whole frame has
/// at most 1 MiB, including these 6 bytes.
/// </summary>
public static class Frames
{
    /// <summary>Bytes before the body.</summary>
    public const int HeaderLength = 6;

    /// <summary>Bytes of the length field.</summary>
    public const int LengthField = 4;

    /// <summary>Largest whole frame in bytes: two of the largest batches.</summary>
    public const int MaxLength = 1024 * 1024;

    /// <summary>The version that this program uses.</summary>
    public const byte Version = 1;

    /// <summary>First frame of the node that opened the connection.</summary>
    public const byte Hello = 1;

    /// <summary>The answer to Hello.</summary>
    public const byte HelloAck = 2;

    /// <summary>Keep-alive; no body, no answer. On a link with several uplinks, a Ping with a body is a control frame.</summary>
    public const byte Ping = 3;

    /// <summary>A signed description that the peer has missed. From feature level 2 more may follow. Then the connection ends.</summary>
    public const byte Description = 4;

    /// <summary>From feature level 3, the last frame of an epoch: the signed description that follows, or nothing in a response.</summary>
    public const byte EpochEnd = 80;

    /// <summary>First type that links pass on without reading the body.</summary>
    public const byte FirstOpaque = 5;

    /// <summary>Writes the header of a whole frame that is <paramref name="total"/> bytes long, header included.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The length is not in 6 to <see cref="MaxLength"/>.</exception>
    public static void WriteHeader(Span<byte> destination, int total, byte type)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(total, HeaderLength);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(total, MaxLength);
        BinaryPrimitives.WriteUInt32LittleEndian(destination, (uint)(total - LengthField));
        destination[4] = Version;
        destination[5] = type;
    }

    /// <summary>Returns a new frame with that body.</summary>
    public static byte[] Make(byte type, ReadOnlySpan<byte> body)
    {
        var frame = new byte[HeaderLength + body.Length];
        WriteHeader(frame, frame.Length, type);
        body.CopyTo(frame.AsSpan(HeaderLength));
        return frame;
    }

    /// <summary>Reads a header from a peer, which may be faulty.</summary>
    /// <param name="source">At least <see cref="HeaderLength"/> bytes.</param>
    /// <param name="header">Length of the whole frame and its type.</param>
    /// <returns>Null if the header is valid; otherwise the reason to close the link.</returns>
    public static LinkRefusal? TryReadHeader(ReadOnlySpan<byte> source, out FrameHeader header)
    {
        header = default;
        var length = BinaryPrimitives.ReadUInt32LittleEndian(source);
        if (length is < HeaderLength - LengthField or > MaxLength - LengthField) return LinkRefusal.FrameLength;
        if (source[4] != Version) return LinkRefusal.FrameVersion;
        header = new((int)length + LengthField, source[5]);
        return null;
    }

    /// <summary>Returns the type of a whole frame.</summary>
    public static byte TypeOf(ReadOnlySpan<byte> frame) => frame[5];

    /// <summary>Returns the body of a whole frame.</summary>
    public static ReadOnlySpan<byte> BodyOf(ReadOnlySpan<byte> frame) => frame[HeaderLength..];
}

/// <summary>The header of a frame after its checks.</summary>
/// <param name="TotalLength">Bytes of the whole frame, header included.</param>
/// <param name="Type">Type of the body.</param>
public readonly record struct FrameHeader(int TotalLength, byte Type);

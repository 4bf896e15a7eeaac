using System.Buffers.Binary;

namespace Massif.Reb.Links;

/// <summary>What a control frame is for. Each kind also acknowledges frames.</summary>
internal enum UplinkControlKind : byte
{
    /// <summary>Only acknowledges.</summary>
    Ack,

    /// <summary>Requests a <see cref="Reply"/> on the same connection.</summary>
    Probe,

    /// <summary>Answers a <see cref="Probe"/>.</summary>
    Reply,

    /// <summary>The sender's frames continue on this connection.</summary>
    Resume,
}

/// <summary>
/// A control frame of a <see cref="MultiLink"/>: a Ping with the body {u8 kind, u64 link id, u64 delivered, u64 next, u32 generation}.
/// </summary>
/// <param name="Kind">What it is for.</param>
/// <param name="LinkId">The random id of the sender's end. It changes when that end loses the link and its frame numbers.</param>
/// <param name="Delivered">How many frames the sender has received and delivered.</param>
/// <param name="Next">For a Resume, the number of the next frame on this connection, from 0.</param>
/// <param name="Generation">For a Resume, the number of the switch, so that a delayed one has no effect.</param>
internal readonly record struct UplinkControl(UplinkControlKind Kind, ulong LinkId, ulong Delivered, ulong Next, uint Generation)
{
    private const int BodyLength = 29;

    /// <summary>Reads a body; null if it is invalid.</summary>
    public static UplinkControl? Read(ReadOnlySpan<byte> body) => body.Length != BodyLength || body[0] > (byte)UplinkControlKind.Resume
        ? null
        : new(
            (UplinkControlKind)body[0],
            BinaryPrimitives.ReadUInt64LittleEndian(body[1..]),
            BinaryPrimitives.ReadUInt64LittleEndian(body[9..]),
            BinaryPrimitives.ReadUInt64LittleEndian(body[17..]),
            BinaryPrimitives.ReadUInt32LittleEndian(body[25..]));

    /// <summary>Returns the frame.</summary>
    public byte[] ToFrame()
    {
        Span<byte> body = stackalloc byte[BodyLength];
        body[0] = (byte)Kind;
        BinaryPrimitives.WriteUInt64LittleEndian(body[1..], LinkId);
        BinaryPrimitives.WriteUInt64LittleEndian(body[9..], Delivered);
        BinaryPrimitives.WriteUInt64LittleEndian(body[17..], Next);
        BinaryPrimitives.WriteUInt32LittleEndian(body[25..], Generation);
        return Frames.Make(Frames.Ping, body);
    }
}

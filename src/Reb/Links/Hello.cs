using System.Buffers.Binary;
using Massif.Domain;
using Massif.Reb.Protocol;

namespace Massif.Reb.Links;

/// <summary>Identifies an uplink of the node that dials.</summary>
/// <param name="Index">Its position in the node's list, from 0.</param>
/// <param name="Cost">Its cost.</param>
internal readonly record struct UplinkTag(byte Index, ushort Cost);

/// <summary>The first message of two nodes: {u16 protocol version, u32 epoch, u64 start nonce, domain hash, u8 machine}.</summary>
/// <remarks>
/// Each side compares the values itself, and sends its own even when it refuses, so that both logs show the same reason. From
/// feature level 2, a connection of a <see cref="MultiLink"/> appends {u8 uplink, u16 cost}.
/// </remarks>
internal readonly record struct Hello(ushort ProtocolVersion, uint Epoch, ulong StartNonce, Digest DomainHash, byte Machine)
{
    /// <summary>The version of everything that is sent in frames. Nodes with different versions refuse each other.</summary>
    public const ushort CurrentVersion = 3;

    /// <summary>Longest accepted body. The Hello of another version may be longer than ours, but its version must be readable.</summary>
    public const int BodyMax = 1_024;

    /// <summary>Bytes of a whole frame without an uplink.</summary>
    public const int FrameLength = Frames.HeaderLength + BodyLength;

    private const int BodyLength = 14 + Digest.Length + 1;
    private const int UplinkLength = 3;

    /// <summary>Gets the uplink of a connection that belongs to a <see cref="MultiLink"/>; otherwise null.</summary>
    public UplinkTag? Uplink { get; init; }

    public static Hello Of(DomainDescription domain, ulong startNonce, byte machine) =>
        new(CurrentVersion, domain.Epoch, startNonce, domain.Hash, machine);

    /// <summary>Returns the frame.</summary>
    public byte[] ToFrame(byte type)
    {
        Span<byte> body = stackalloc byte[BodyLength + UplinkLength];
        BinaryPrimitives.WriteUInt16LittleEndian(body, ProtocolVersion);
        BinaryPrimitives.WriteUInt32LittleEndian(body[2..], Epoch);
        BinaryPrimitives.WriteUInt64LittleEndian(body[6..], StartNonce);
        DomainHash.Write(body[14..]);
        body[BodyLength - 1] = Machine;
        if (Uplink is not { } uplink) return Frames.Make(type, body[..BodyLength]);
        body[BodyLength] = uplink.Index;
        BinaryPrimitives.WriteUInt16LittleEndian(body[(BodyLength + 1)..], uplink.Cost);
        return Frames.Make(type, body);
    }

    /// <summary>Reads the body of the peer's Hello; null if it is invalid.</summary>
    public static Hello? Read(ReadOnlySpan<byte> body)
    {
        if (body.Length < sizeof(ushort)) return null;
        var version = BinaryPrimitives.ReadUInt16LittleEndian(body);
        if (version != CurrentVersion) return new(version, 0, 0, default, 0); // The other fields depend on the version.
        if (body.Length is not (BodyLength or BodyLength + UplinkLength)) return null;
        return new(
            version,
            BinaryPrimitives.ReadUInt32LittleEndian(body[2..]),
            BinaryPrimitives.ReadUInt64LittleEndian(body[6..]),
            Digest.Read(body[14..]),
            body[BodyLength - 1])
        {
            Uplink = body.Length == BodyLength ? null : new(body[BodyLength], BinaryPrimitives.ReadUInt16LittleEndian(body[^2..])),
        };
    }

    /// <summary>Compares it with the Hello of the peer; null if the nodes may communicate.</summary>
    public LinkRefusal? Compare(Hello peer)
    {
        if (peer.ProtocolVersion != ProtocolVersion) return LinkRefusal.ProtocolVersion;
        if (peer.Epoch != Epoch) return LinkRefusal.Epoch; // Before the hash, which may differ then.
        return peer.DomainHash != DomainHash ? LinkRefusal.DomainHash : null;
    }
}

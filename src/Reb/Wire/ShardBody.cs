using Massif.Domain;
using Massif.Reb.Protocol;

namespace Massif.Reb.Wire;

/// <summary>One shard of an INITIAL: the hash of its prefix, u32 length, u8 needed, u8 total, u8 index, and the shard's bytes.</summary>
public static class ShardBody
{
    private const int HeadLength = Digest.Length + sizeof(uint) + 3;
    private const int PathFaultsMax = 7; // A source has at most 16 paths.

    /// <summary>Returns the code of a domain: t + 1 of 2t + 1.</summary>
    public static ErasureCoder CoderOf(DomainDescription domain)
    {
        var faults = Math.Min(domain.PathFaults, PathFaultsMax);
        return new(faults + 1, (2 * faults) + 1);
    }

    /// <summary>Returns the body for one shard of a message.</summary>
    public static byte[] Build(ErasureCoder coder, in Digest id, ReadOnlySpan<byte> message, int index)
    {
        var body = GC.AllocateUninitializedArray<byte>(HeadLength + coder.ShardLength(message.Length)); // Completely written below.
        var writer = new WireWriter(body);
        writer.Digest(id);
        writer.UInt32((uint)message.Length);
        writer.Byte((byte)coder.Needed);
        writer.Byte((byte)coder.Total);
        writer.Byte((byte)index);
        coder.Encode(message, index, body.AsSpan(HeadLength));
        return body;
    }

    /// <summary>Reads a body; null if it is too short. The values are not checked.</summary>
    public static Shard? Read(ReadOnlyMemory<byte> body)
    {
        if (body.Length < HeadLength) return null;
        var reader = new WireReader(body.Span);
        return new(reader.Digest(), (int)reader.UInt32(), reader.Byte(), reader.Byte(), reader.Byte(), body[HeadLength..]);
    }
}

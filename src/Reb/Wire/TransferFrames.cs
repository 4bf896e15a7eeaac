using Massif.Reb.Protocol;

namespace Massif.Reb.Wire;

/// <summary>The frames with which a replica gets a checkpoint, or the digests before it, from its peers (R7, R11).</summary>
public static class TransferFrames
{
    private const int InstanceLength = 23;
    private const int OfferLength = InstanceLength + (2 * Digest.Length) + sizeof(uint);
    private const int FetchLength = InstanceLength + Digest.Length + sizeof(uint);

    /// <summary>Returns the query for checkpoints of an incarnation at or above a seq.</summary>
    public static byte[] BuildQuery(in InstanceId above, FrameType type = FrameType.CheckpointQuery)
    {
        var frame = ReplicaFrames.New(type, InstanceLength, out var writer);
        writer.Instance(above);
        return frame;
    }

    /// <summary>Reads the body of such a query.</summary>
    public static bool TryReadQuery(ReadOnlySpan<byte> body, out InstanceId above)
    {
        var reader = new WireReader(body);
        above = reader.Instance();
        return reader.OkAndEmpty;
    }

    /// <summary>Returns the offer of one checkpoint.</summary>
    public static byte[] BuildOffer(
        uint epoch, StreamIncarnation incarnation, in CheckpointOffer offer, FrameType type = FrameType.CheckpointOffer)
    {
        var frame = ReplicaFrames.New(type, OfferLength, out var writer);
        writer.Instance(new(epoch, incarnation.Stream, incarnation.Number, offer.Seq));
        writer.Digest(offer.Chain);
        writer.Digest(offer.State);
        writer.UInt32((uint)offer.Length);
        return frame;
    }

    /// <summary>Reads the body of an offer.</summary>
    public static bool TryReadOffer(ReadOnlySpan<byte> body, out InstanceId checkpoint, out CheckpointOffer offer)
    {
        var reader = new WireReader(body);
        checkpoint = reader.Instance();
        var (chain, state) = (reader.Digest(), reader.Digest());
        var length = reader.UInt32();
        offer = new(checkpoint.Seq, chain, state, (int)Math.Min(length, int.MaxValue));
        return reader.OkAndEmpty;
    }

    /// <summary>Returns the request for the state with this hash, from an offset in bytes.</summary>
    public static byte[] BuildFetch(
        in InstanceId checkpoint, in Digest state, int offset, FrameType type = FrameType.CheckpointFetch)
    {
        var frame = ReplicaFrames.New(type, FetchLength, out var writer);
        writer.Instance(checkpoint);
        writer.Digest(state);
        writer.UInt32((uint)offset);
        return frame;
    }

    /// <summary>Reads the body of such a request.</summary>
    public static bool TryReadFetch(ReadOnlySpan<byte> body, out InstanceId checkpoint, out Digest state, out int offset)
    {
        var reader = new WireReader(body);
        checkpoint = reader.Instance();
        state = reader.Digest();
        offset = (int)Math.Min(reader.UInt32(), int.MaxValue);
        return reader.OkAndEmpty;
    }

    /// <summary>Returns a part of the state of a checkpoint.</summary>
    public static byte[] BuildPart(
        in InstanceId checkpoint, int offset, ReadOnlySpan<byte> bytes, FrameType type = FrameType.CheckpointPart)
    {
        var frame = ReplicaFrames.New(type, InstanceLength + sizeof(uint) + bytes.Length, out var writer);
        writer.Instance(checkpoint);
        writer.UInt32((uint)offset);
        writer.Bytes(bytes);
        return frame;
    }

    /// <summary>Reads the body of a part.</summary>
    public static bool TryReadPart(ReadOnlySpan<byte> body, out InstanceId checkpoint, out int offset, out ReadOnlySpan<byte> bytes)
    {
        var reader = new WireReader(body);
        checkpoint = reader.Instance();
        offset = (int)Math.Min(reader.UInt32(), int.MaxValue);
        bytes = reader.Bytes(Math.Max(0, body.Length - InstanceLength - sizeof(uint)));
        return reader.OkAndEmpty;
    }

    /// <summary>Returns the request for the digests of a number of batches, from an instance on.</summary>
    public static byte[] BuildDigestsQuestion(in InstanceId first, int count)
    {
        var frame = ReplicaFrames.New(FrameType.DigestsQuestion, InstanceLength + sizeof(ushort), out var writer);
        writer.Instance(first);
        writer.UInt16((ushort)count);
        return frame;
    }

    /// <summary>Reads the body of such a request.</summary>
    public static bool TryReadDigestsQuestion(ReadOnlySpan<byte> body, out InstanceId first, out int count)
    {
        var reader = new WireReader(body);
        first = reader.Instance();
        count = reader.UInt16();
        return reader.OkAndEmpty;
    }

    /// <summary>Returns the digests of batches from an instance on.</summary>
    public static byte[] BuildDigests(in InstanceId first, ReadOnlySpan<Digest> digests)
    {
        var frame = ReplicaFrames.New(FrameType.Digests, InstanceLength + (digests.Length * Digest.Length), out var writer);
        writer.Instance(first);
        foreach (var digest in digests) writer.Digest(digest);
        return frame;
    }

    /// <summary>Reads the body of such an answer. It has at least one digest, and at most those of the largest window.</summary>
    public static bool TryReadDigests(ReadOnlySpan<byte> body, out InstanceId first, out Digest[] digests)
    {
        var reader = new WireReader(body);
        first = reader.Instance();
        digests = new Digest[Math.Min(reader.Rest.Length / Digest.Length, HaveBits.Capacity)];
        foreach (ref var digest in digests.AsSpan()) digest = reader.Digest();
        return reader.OkAndEmpty && digests.Length > 0;
    }
}

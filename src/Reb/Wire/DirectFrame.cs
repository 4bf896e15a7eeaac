using Massif.Domain;
using Massif.Reb.Links;

namespace Massif.Reb.Wire;

/// <summary>What makes a frame of crash-tolerant messages unique.</summary>
/// <param name="Gateway">The gateway at which they were published.</param>
/// <param name="Number">Starts at a random value, and rises with each frame of that gateway.</param>
public readonly record struct DirectOrigin(NodeIndex Gateway, ulong Number);

/// <summary>The frame <see cref="FrameType.TopicDirect"/>: u16 gateway, u64 number, and a bundle of messages.</summary>
public static class DirectFrame
{
    /// <summary>Returns the frame of a bundle.</summary>
    public static byte[] Build(DirectOrigin origin, ReadOnlySpan<byte> bundle)
    {
        var frame = ReplicaFrames.New(FrameType.TopicDirect, 2 + 8 + bundle.Length, out var writer);
        writer.UInt16(origin.Gateway.Value);
        writer.UInt64(origin.Number);
        writer.Bytes(bundle);
        return frame;
    }

    /// <summary>Reads a whole frame. The bundle is not checked.</summary>
    public static bool TryRead(ReadOnlySpan<byte> frame, out DirectOrigin origin, out ReadOnlySpan<byte> bundle)
    {
        var reader = new WireReader(Frames.BodyOf(frame));
        origin = new(new(reader.UInt16()), reader.UInt64());
        bundle = reader.Rest;
        return reader.Ok;
    }
}

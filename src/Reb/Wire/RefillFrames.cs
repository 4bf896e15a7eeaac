namespace Massif.Reb.Wire;

/// <summary>A request for the records of the feed in a range, newest first, each followed by its batches.</summary>
/// <param name="First">The lowest position.</param>
/// <param name="Last">The position at which the first record of the response ends.</param>
/// <param name="Resume">If the sender has that record, the position of the first batch that it lacks; else 0.</param>
/// <param name="WantsBatches">False if only the records are wanted.</param>
public readonly record struct RefillRequest(ulong First, ulong Last, ulong Resume, bool WantsBatches);

/// <summary>The frames with which a replica fetches the part of the feed that it skipped (F8).</summary>
public static class RefillFrames
{
    /// <summary>Builds a request.</summary>
    public static byte[] Build(in RefillRequest request)
    {
        var frame = ReplicaFrames.New(FrameType.RefillRequest, (3 * sizeof(ulong)) + 1, out var writer);
        writer.UInt64(request.First);
        writer.UInt64(request.Last);
        writer.UInt64(request.Resume);
        writer.Byte(request.WantsBatches ? (byte)1 : (byte)0);
        return frame;
    }

    /// <summary>Reads the body of a request; null if it is malformed.</summary>
    public static RefillRequest? ReadRequest(ReadOnlySpan<byte> body)
    {
        var reader = new WireReader(body);
        var request = new RefillRequest(reader.UInt64(), reader.UInt64(), reader.UInt64(), reader.Byte() != 0);
        return reader.OkAndEmpty && request.First > 0 && request.First <= request.Last ? request : null;
    }

    /// <summary>Builds a response: a record with its last position, a payload with its position, or a lack.</summary>
    /// <remarks>A lack has the last position of the record, and one byte: 1 if retention deleted it, 0 if it was never here.</remarks>
    public static byte[] Build(FrameType type, ulong position, ReadOnlySpan<byte> content)
    {
        var frame = ReplicaFrames.New(type, sizeof(ulong) + content.Length, out var writer);
        writer.UInt64(position);
        writer.Bytes(content);
        return frame;
    }

    /// <summary>Reads the body of a response.</summary>
    public static bool TryRead(ReadOnlyMemory<byte> body, out ulong position, out ReadOnlyMemory<byte> content)
    {
        var reader = new WireReader(body.Span);
        position = reader.UInt64();
        content = body[^reader.Rest.Length..];
        return reader.Ok;
    }
}

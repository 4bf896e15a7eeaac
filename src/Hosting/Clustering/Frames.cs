using System.Buffers.Binary;
using Google.Protobuf;
using Massif.Configuration;
using Massif.Domain;

namespace Massif.Hosting.Clustering;

/// <summary>The framing of Akka.Remote over TCP: a 32-bit little-endian length, followed by that many bytes.</summary>
internal static class Frames
{
    /// <summary>The largest frame.</summary>
    public const int BytesMax = 16 * 1024 * 1024;

    /// <summary>Reads a frame.</summary>
    /// <exception cref="InvalidDataException">It is longer than <paramref name="bytesMax"/>.</exception>
    /// <exception cref="IOException">The connection has ended.</exception>
    public static async Task<byte[]> ReadAsync(Stream stream, int bytesMax, CancellationToken cancel)
    {
        var head = new byte[sizeof(int)];
        await stream.ReadExactlyAsync(head, cancel);
        var length = BinaryPrimitives.ReadUInt32LittleEndian(head);
        if (length > bytesMax) throw new InvalidDataException($"a frame of {length} bytes exceeds the limit of {bytesMax}");
        var frame = GC.AllocateUninitializedArray<byte>((int)length);
        await stream.ReadExactlyAsync(frame, cancel);
        return frame;
    }

    /// <summary>Writes a frame without flushing.</summary>
    public static async Task WriteAsync(Stream stream, ReadOnlyMemory<byte> frame, CancellationToken cancel)
    {
        var head = new byte[sizeof(int)];
        BinaryPrimitives.WriteInt32LittleEndian(head, frame.Length);
        await stream.WriteAsync(head, cancel);
        await stream.WriteAsync(frame, cancel);
    }

    /// <summary>Returns the address that the first frame of an association claims for its sender; null for any other frame.</summary>
    /// <remarks>Akka's types for it are internal. The path is AkkaProtocolMessage.instruction.handshakeInfo.origin.</remarks>
    public static HostPort? OriginOf(byte[] frame)
    {
        try
        {
            var origin = Find(Find(Find(new(frame), 2).ReadBytes().CreateCodedInput(), 2).ReadBytes().CreateCodedInput(), 1).ReadBytes();
            var (host, port) = (Find(origin.CreateCodedInput(), 2).ReadString(), Find(origin.CreateCodedInput(), 3).ReadInt32());
            return MemberAddress.PlaceOf(new HostPort(host.Trim('[', ']'), port).ToString());
        }
        catch (Exception failure) when (failure is InvalidProtocolBufferException or InvalidDataException)
        {
            return null;
        }
    }

    private static CodedInputStream Find(CodedInputStream message, int field)
    {
        for (var tag = message.ReadTag(); tag != 0; tag = message.ReadTag())
        {
            if (WireFormat.GetTagFieldNumber(tag) == field) return message;
            message.SkipLastField();
        }

        throw new InvalidDataException("A field is missing.");
    }
}

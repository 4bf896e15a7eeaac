using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Storage.Marks;

namespace Massif.Reb.Marks;

/// <summary>All marks that a replica keeps for one stream of an edge. A <see cref="MarkRequest"/> gets one for each class.</summary>
/// <param name="Nonce">That of the request.</param>
/// <param name="Class">The stream.</param>
/// <param name="Marks">The marks, the least recently advanced first.</param>
public sealed record MarkResponse(ulong Nonce, StreamClass Class, SourceMark[] Marks)
{
    private const int HeadBytes = sizeof(ulong) + 1;

    /// <summary>Reads a body; null if it is malformed, or has more marks than a table.</summary>
    public static MarkResponse? Read(ReadOnlySpan<byte> body)
    {
        var reader = new WireReader(body);
        var nonce = reader.UInt64();
        var streamClass = (StreamClass)reader.Byte();
        if (!reader.Ok || !Enum.IsDefined(streamClass) || !MarkList.TryDecode(reader.Rest, out var marks)) return null;
        return marks.Length <= MarkTable.DefaultCapacity ? new(nonce, streamClass, marks) : null;
    }

    /// <summary>Returns the body of an envelope.</summary>
    public byte[] ToBytes()
    {
        var marks = MarkList.Encode(Marks);
        var body = new byte[HeadBytes + marks.Length];
        var writer = new WireWriter(body);
        writer.UInt64(Nonce);
        writer.Byte((byte)Class);
        writer.Bytes(marks);
        return body;
    }
}

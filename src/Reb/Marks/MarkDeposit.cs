using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Storage.Marks;

namespace Massif.Reb.Marks;

/// <summary>Source marks that an edge leaves with the replicas, for the case that its disk is restored (R20).</summary>
/// <param name="Class">The stream whose batches have their events.</param>
/// <param name="Incarnation">The number of that stream's incarnation.</param>
/// <param name="Seq">The marks count once this batch is ordered.</param>
/// <param name="Marks">The marks, the least recently advanced first.</param>
public sealed record MarkDeposit(StreamClass Class, ulong Incarnation, ulong Seq, SourceMark[] Marks)
{
    private const int HeadBytes = 1 + (2 * sizeof(ulong));

    /// <summary>Reads a body; null if it is malformed, or has more marks than a table.</summary>
    public static MarkDeposit? Read(ReadOnlySpan<byte> body)
    {
        var reader = new WireReader(body);
        var streamClass = (StreamClass)reader.Byte();
        var incarnation = reader.UInt64();
        var seq = reader.UInt64();
        if (!reader.Ok || !Enum.IsDefined(streamClass) || !MarkList.TryDecode(reader.Rest, out var marks)) return null;
        return marks.Length <= MarkTable.DefaultCapacity ? new(streamClass, incarnation, seq, marks) : null;
    }

    /// <summary>Returns the body of an envelope.</summary>
    public byte[] ToBytes()
    {
        var marks = MarkList.Encode(Marks);
        var body = new byte[HeadBytes + marks.Length];
        var writer = new WireWriter(body);
        writer.Byte((byte)Class);
        writer.UInt64(Incarnation);
        writer.UInt64(Seq);
        writer.Bytes(marks);
        return body;
    }
}

using Massif.Reb.Protocol;

namespace Massif.Reb.Wire;

/// <summary>What a source tells the replicas while its batches wait: the last seq in its spool.</summary>
public static class BacklogBody
{
    private const int Length = 11 + sizeof(ulong);

    /// <summary>Returns the body of an envelope.</summary>
    /// <param name="incarnation">The incarnation.</param>
    /// <param name="newest">The last seq in its spool.</param>
    /// <param name="isHeld">Whether the source is waiting for credit (R15). Requires feature level 2.</param>
    public static byte[] Build(StreamIncarnation incarnation, ulong newest, bool isHeld)
    {
        var body = new byte[Length + (isHeld ? 1 : 0)];
        var writer = new WireWriter(body);
        writer.Incarnation(incarnation);
        writer.UInt64(newest);
        if (isHeld) writer.Byte(1);
        return body;
    }

    /// <summary>Reads the body; false if it is malformed.</summary>
    public static bool TryRead(ReadOnlySpan<byte> body, out StreamIncarnation incarnation, out ulong newest, out bool isHeld)
    {
        var reader = new WireReader(body);
        (incarnation, newest) = (reader.Incarnation(), reader.UInt64());
        isHeld = body.Length > Length;
        return (!isHeld || reader.Byte() == 1) && reader.OkAndEmpty;
    }
}

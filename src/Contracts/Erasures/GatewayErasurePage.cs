namespace Massif.Contracts;

/// <summary>A gateway asks a core for the next redaction that concerns it (F14). Redactions are named by their ledger entries.</summary>
/// <param name="Asked">The gateway's clock, which the response repeats.</param>
/// <param name="After">The last redaction that the gateway has received.</param>
/// <param name="Erased">The last one that it has applied to all its files.</param>
public sealed record GatewayErasureQuery(long Asked, long After, long Erased)
{
    private const int Length = 3 * sizeof(long);

    /// <summary>Reads what <see cref="ToBytes"/> returned; null if it is something else.</summary>
    public static GatewayErasureQuery? Read(ReadOnlySpan<byte> bytes)
    {
        if (bytes.Length != Length) return null;
        using var reader = new BinaryReader(new MemoryStream(bytes.ToArray()));
        return new(reader.ReadInt64(), reader.ReadInt64(), reader.ReadInt64());
    }

    /// <summary>Returns the body of its frame.</summary>
    public byte[] ToBytes()
    {
        var bytes = new byte[Length];
        using var writer = new BinaryWriter(new MemoryStream(bytes));
        writer.Write(Asked);
        writer.Write(After);
        writer.Write(Erased);
        return bytes;
    }
}

/// <summary>The erased events of one batch.</summary>
/// <param name="Edge">The ID of its edge.</param>
/// <param name="Incarnation">The incarnation of the edge's stream.</param>
/// <param name="Seq">Its number in that stream.</param>
/// <param name="Bits">A bit for each index, the lowest first.</param>
public sealed record ErasedBatchBits(string Edge, ulong Incarnation, ulong Seq, ReadOnlyMemory<byte> Bits)
{
    /// <summary>Returns the bits of some indexes, of which there is at least one.</summary>
    public static byte[] BitsOf(IReadOnlyCollection<ushort> indexes)
    {
        var bits = new byte[(indexes.Max() / 8) + 1];
        foreach (var index in indexes) bits[index / 8] |= (byte)(1 << (index % 8));
        return bits;
    }

    /// <summary>Returns whether the event with an index is erased.</summary>
    public bool Has(int index) => index / 8 < Bits.Length && (Bits.Span[index / 8] & (1 << (index % 8))) != 0;
}

/// <summary>The response to a <see cref="GatewayErasureQuery"/>. Except for <see cref="Asked"/>, correct cores send equal bytes.</summary>
/// <param name="Asked">That of the query.</param>
/// <param name="After">That of the query.</param>
/// <param name="Entry">The next redaction; 0 if there is none.</param>
/// <param name="Tenant">The number of its tenant.</param>
/// <param name="Batches">Its events.</param>
/// <param name="Alarms">The IDs of the alarms that it has changed, and whose revisions need not list one of those events.</param>
public sealed record GatewayErasurePage(
    long Asked, long After, long Entry, ushort Tenant, IReadOnlyList<ErasedBatchBits> Batches, IReadOnlyList<string> Alarms)
{
    /// <summary>Reads what <see cref="ToBytes"/> returned; null if it is something else.</summary>
    public static GatewayErasurePage? Read(ReadOnlySpan<byte> bytes)
    {
        using var reader = new BinaryReader(new MemoryStream(bytes.ToArray()));
        try
        {
            var (asked, after, entry, tenant) = (reader.ReadInt64(), reader.ReadInt64(), reader.ReadInt64(), reader.ReadUInt16());
            var (batches, alarms) = (new List<ErasedBatchBits>(), new List<string>());
            for (int left = reader.ReadUInt16(); left > 0; left--)
                batches.Add(new(reader.ReadString(), reader.ReadUInt64(), reader.ReadUInt64(), reader.ReadBytes(reader.ReadUInt16())));
            for (int left = reader.ReadUInt16(); left > 0; left--) alarms.Add(reader.ReadString());
            return reader.BaseStream.Position == bytes.Length ? new(asked, after, entry, tenant, batches, alarms) : null;
        }
        catch (Exception failure) when (failure is IOException or FormatException)
        {
            return null;
        }
    }

    /// <summary>Returns the body of its frame.</summary>
    public byte[] ToBytes()
    {
        using var bytes = new MemoryStream();
        using var writer = new BinaryWriter(bytes);
        writer.Write(Asked);
        writer.Write(After);
        writer.Write(Entry);
        writer.Write(Tenant);
        writer.Write((ushort)Batches.Count);
        foreach (var batch in Batches)
        {
            writer.Write(batch.Edge);
            writer.Write(batch.Incarnation);
            writer.Write(batch.Seq);
            writer.Write((ushort)batch.Bits.Length);
            writer.Write(batch.Bits.Span);
        }

        writer.Write((ushort)Alarms.Count);
        foreach (var alarm in Alarms) writer.Write(alarm);
        return bytes.ToArray();
    }
}

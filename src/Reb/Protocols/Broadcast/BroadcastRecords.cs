using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Storage;

namespace Massif.Reb.Protocols.Broadcast;

/// <summary>Kinds of journal records that belong to the broadcast: 16 to 31.</summary>
internal enum BroadcastRecord : byte
{
    /// <summary>Encoded header and payload of a batch that this replica holds.</summary>
    Payload = 16,

    /// <summary>A vote of this replica.</summary>
    Vote = 17,

    /// <summary>A batch was delivered.</summary>
    Delivered = 18,

    /// <summary>The progress of an incarnation, in a snapshot.</summary>
    Incarnation = 19,

    /// <summary>A payload of an undecided instance in an older file, in a snapshot.</summary>
    HeldPayload = 20,

    /// <summary>Digests and addresses of one interval of delivered batches, which are all durable.</summary>
    Page = 21,
}

/// <summary>Encodes and decodes the small records of the broadcast.</summary>
internal static class BroadcastRecords
{
    private const int PageHeadBytes = 11 + 8; // An incarnation, a seq.
    private const int PageEntryBytes = Digest.Length + 8 + 4;

    public static byte[] Vote(in Vote vote) =>
        RecordFormat.Encode(64, vote, static (ref WireWriter writer, in Vote v) => VotesFrame.WriteVote(ref writer, v));

    public static Vote ReadVote(ReadOnlySpan<byte> body)
    {
        var reader = new WireReader(body);
        var kind = (VoteKind)reader.Byte();
        var vote = new Vote(kind, reader.Instance(), reader.Digest());
        return RecordFormat.Checked(reader, vote);
    }

    public static byte[] Delivered(in InstanceId instance, in Digest digest, int length, in Digest chain) =>
        RecordFormat.Encode(128, (instance, digest, length, chain), static (
            ref WireWriter writer, in (InstanceId I, Digest D, int L, Digest C) d) =>
        {
            writer.Instance(d.I);
            writer.Digest(d.D);
            writer.UInt32((uint)d.L);
            writer.Digest(d.C);
        });

    public static (InstanceId Instance, Digest Digest, int Length, Digest Chain) ReadDelivered(ReadOnlySpan<byte> body)
    {
        var reader = new WireReader(body);
        var record = (reader.Instance(), reader.Digest(), (int)reader.UInt32(), reader.Digest());
        return RecordFormat.Checked(reader, record);
    }

    public static byte[] Page(StreamIncarnation incarnation, ulong first, ReadOnlySpan<DeliveredBatch> batches)
    {
        var bytes = new byte[PageHeadBytes + (batches.Length * PageEntryBytes)];
        var writer = new WireWriter(bytes);
        writer.Incarnation(incarnation);
        writer.UInt64(first);
        foreach (ref readonly var batch in batches)
        {
            writer.Digest(batch.Digest);
            writer.Int64(batch.Address.FileIndex);
            writer.UInt32((uint)batch.Address.Offset);
        }

        return bytes;
    }

    public static (StreamIncarnation Incarnation, ulong First, DeliveredBatch[] Batches) ReadPage(ReadOnlySpan<byte> body)
    {
        var reader = new WireReader(body);
        var (incarnation, first) = (reader.Incarnation(), reader.UInt64());
        var batches = new DeliveredBatch[Math.Max(0, body.Length - PageHeadBytes) / PageEntryBytes];
        foreach (ref var batch in batches.AsSpan())
            batch = new(reader.Digest(), new(reader.Int64(), (int)reader.UInt32()));
        return RecordFormat.Checked(reader, (incarnation, first, batches));
    }

    public static byte[] Incarnation(in IncarnationRecord incarnation) =>
        RecordFormat.Encode(64, incarnation, static (ref WireWriter writer, in IncarnationRecord l) =>
    {
        writer.Incarnation(l.Incarnation);
        writer.UInt64(l.Durable);
        writer.Digest(l.Chain);
        writer.Byte(l.ByInitial ? (byte)1 : (byte)0);
    });

    public static IncarnationRecord ReadIncarnation(ReadOnlySpan<byte> body)
    {
        var reader = new WireReader(body);
        var incarnation = new IncarnationRecord(reader.Incarnation(), reader.UInt64(), reader.Digest(), reader.Byte() != 0);
        return RecordFormat.Checked(reader, incarnation);
    }

    public static byte[] HeldPayload(in InstanceId instance, in Digest digest, int length, RecordAddress address) =>
        RecordFormat.Encode(128, (instance, digest, length, address), static (
            ref WireWriter writer, in (InstanceId I, Digest D, int L, RecordAddress A) p) =>
        {
            writer.Instance(p.I);
            writer.Digest(p.D);
            writer.UInt32((uint)p.L);
            writer.Int64(p.A.FileIndex);
            writer.UInt32((uint)p.A.Offset);
        });

    public static (InstanceId Instance, Digest Digest, int Length, RecordAddress Address) ReadHeldPayload(ReadOnlySpan<byte> body)
    {
        var reader = new WireReader(body);
        var record = (reader.Instance(), reader.Digest(), (int)reader.UInt32(), new RecordAddress(reader.Int64(), (int)reader.UInt32()));
        return RecordFormat.Checked(reader, record);
    }
}

using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;

namespace Massif.Reb.Protocols.Transfer;

/// <summary>Kinds of journal records that belong to state transfer: 48 to 63.</summary>
internal enum TransferRecord : byte
{
    /// <summary>A part of the state of a checkpoint.</summary>
    CheckpointState = 48,

    /// <summary>A checkpoint; the parts of its state are the records before it.</summary>
    Checkpoint = 49,

    /// <summary>An incarnation jumped to a checkpoint; the records of the checkpoint are before it.</summary>
    Jump = 50,

    /// <summary>Refers to an earlier <see cref="CheckpointState"/>, and stands for a copy of it. Feature level 3.</summary>
    SharedState = 51,

    /// <summary>The earlier checkpoints of an incarnation are of a wrong state. Feature level 3.</summary>
    Withdrawn = 52,
}

/// <summary>Encodes and decodes the small records of state transfer.</summary>
internal static class TransferRecords
{
    public static byte[] Checkpoint(StreamIncarnation incarnation, in CheckpointOffer offer) =>
        RecordFormat.Encode(128, (incarnation, offer), static (ref WireWriter writer, in (StreamIncarnation L, CheckpointOffer O) c) =>
        {
            writer.Incarnation(c.L);
            writer.UInt64(c.O.Seq);
            writer.Digest(c.O.Chain);
            writer.Digest(c.O.State);
            writer.UInt32((uint)c.O.Length);
        });

    public static (StreamIncarnation Incarnation, CheckpointOffer Offer) ReadCheckpoint(ReadOnlySpan<byte> body)
    {
        var reader = new WireReader(body);
        var incarnation = reader.Incarnation();
        var offer = new CheckpointOffer(reader.UInt64(), reader.Digest(), reader.Digest(), (int)reader.UInt32());
        return RecordFormat.Checked(reader, (incarnation, offer));
    }

    public static byte[] Withdrawn(StreamIncarnation incarnation) =>
        RecordFormat.Encode(32, incarnation, static (ref WireWriter writer, in StreamIncarnation one) => writer.Incarnation(one));

    public static StreamIncarnation ReadWithdrawn(ReadOnlySpan<byte> body)
    {
        var reader = new WireReader(body);
        var incarnation = reader.Incarnation();
        return RecordFormat.Checked(reader, incarnation);
    }

    public static byte[] Jump(in InstanceId last, in Digest chain) =>
        RecordFormat.Encode(64, (last, chain), static (ref WireWriter writer, in (InstanceId I, Digest C) j) =>
        {
            writer.Instance(j.I);
            writer.Digest(j.C);
        });

    public static (InstanceId Instance, Digest Chain) ReadJump(ReadOnlySpan<byte> body)
    {
        var reader = new WireReader(body);
        var record = (reader.Instance(), reader.Digest());
        return RecordFormat.Checked(reader, record);
    }
}

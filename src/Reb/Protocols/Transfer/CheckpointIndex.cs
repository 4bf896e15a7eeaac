using System.Buffers;
using Massif.Reb.Kernel;
using Massif.Reb.Wire;

namespace Massif.Reb.Protocols.Transfer;

/// <summary>The kept checkpoints in the index of the journal. Their states are checked when they are read.</summary>
internal sealed class CheckpointIndex(CheckpointStore store) : IIndexPart
{
    private const int PartBytes = 4 + 4 + 8 + 4;

    /// <inheritdoc />
    public byte Number => (byte)TransferRecord.Checkpoint;

    /// <inheritdoc />
    public void Save(IBufferWriter<byte> destination)
    {
        foreach (var kept in store.All)
        {
            var description = TransferRecords.Checkpoint(kept.Incarnation, kept.Offer);
            var writer = new WireWriter(destination.GetSpan(1 + description.Length + 4 + (kept.Parts.Count * PartBytes)));
            writer.Byte((byte)description.Length);
            writer.Bytes(description);
            writer.UInt32((uint)kept.Parts.Count);
            foreach (var part in kept.Parts)
            {
                writer.UInt32((uint)part.Offset);
                writer.UInt32((uint)part.Length);
                RecordFormat.Write(ref writer, part.Address);
            }

            destination.Advance(writer.Written);
        }
    }

    /// <inheritdoc />
    public void Load(ref WireReader reader, long droppedFile)
    {
        while (reader.Ok && !reader.Rest.IsEmpty)
        {
            var (incarnation, offer) = TransferRecords.ReadCheckpoint(reader.Bytes(reader.Byte()));
            var parts = new CheckpointPart[reader.UInt32()];
            foreach (ref var part in parts.AsSpan())
                part = new((int)reader.UInt32(), (int)reader.UInt32(), RecordFormat.ReadAddress(ref reader));
            store.Add(new(incarnation, offer, parts, Record: 0));
        }

        store.Forget(droppedFile);
    }
}

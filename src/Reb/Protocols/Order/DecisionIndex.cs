using System.Buffers;
using Massif.Reb.Kernel;
using Massif.Reb.Wire;
using Massif.Storage;

namespace Massif.Reb.Protocols.Order;

/// <summary>The addresses of the latest decided cuts, by height, in the index of the journal.</summary>
internal sealed class DecisionIndex(SortedDictionary<ulong, (RecordAddress Address, long Record)> decisions) : IIndexPart
{
    private const int EntryBytes = 8 + 8 + 4;

    /// <inheritdoc />
    public byte Number => (byte)OrderRecord.Decided;

    /// <inheritdoc />
    public void Save(IBufferWriter<byte> destination)
    {
        var writer = new WireWriter(destination.GetSpan(decisions.Count * EntryBytes));
        foreach (var (height, decision) in decisions)
        {
            writer.UInt64(height);
            RecordFormat.Write(ref writer, decision.Address);
        }

        destination.Advance(writer.Written);
    }

    /// <inheritdoc />
    public void Load(ref WireReader reader, long droppedFile)
    {
        while (reader.Ok && !reader.Rest.IsEmpty)
        {
            var (height, address) = (reader.UInt64(), RecordFormat.ReadAddress(ref reader));
            if (address.FileIndex > droppedFile) decisions[height] = (address, 0);
        }
    }
}

using System.Buffers;
using System.Runtime.InteropServices;

namespace Massif.Query.Stages;

/// <summary>Keeps the first row in an order for each combination of values.</summary>
internal sealed class UniqueRows(RowOrder order, int[] keySlots) : RowCollector
{
    // A key is charged for its heaviest row, which may have been the kept one for a while.
    private readonly Dictionary<byte[], (FieldValue[] Slots, long Heaviest)> _rows = new(new KeyComparer());
    private readonly ArrayBufferWriter<byte> _key = new();

    public override FieldValue[]? Add(StageRow row) => Add(row.Slots, WeightOf(row.Slots));

    public override void Write(IBufferWriter<byte> destination, bool isCanonical)
    {
        foreach (var (_, (slots, heaviest)) in Entries(_rows, isCanonical))
        {
            WriteSlots(destination, slots);
            destination.WriteInt64(heaviest);
        }
    }

    public override void Merge(ref BinaryFormReader reader)
    {
        while (!reader.AtEnd) Add(ReadMerged(ref reader), reader.ReadInt64());
    }

    public override bool Drain(StageRow row, Action next)
    {
        Emit(_rows.Values.Select(kept => kept.Slots), row, next);
        return true;
    }

    private FieldValue[]? Add(FieldValue[] slots, long weight)
    {
        _key.ResetWrittenCount();
        foreach (var slot in keySlots) slots[slot].Write(_key);
        var lookup = _rows.GetAlternateLookup<ReadOnlySpan<byte>>();
        ref var kept = ref CollectionsMarshal.GetValueRefOrAddDefault(lookup, _key.WrittenSpan, out var exists);
        Weight += Math.Max(0, weight - kept.Heaviest) + (exists ? 0 : _key.WrittenCount);
        kept.Heaviest = Math.Max(kept.Heaviest, weight);
        return !exists || order.Compare(slots, kept.Slots) < 0 ? kept.Slots = [.. slots] : null;
    }
}

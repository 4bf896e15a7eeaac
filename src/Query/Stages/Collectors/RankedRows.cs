using System.Buffers;

namespace Massif.Query.Stages;

/// <summary>Counts groups, and keeps the first of each partition, with their percentage of it: <c>top</c> and <c>rare</c>.</summary>
internal sealed class RankedRows(Grouping grouping, int[] partitionSlots, RowOrder order, int count, int percentSlot)
    : GroupedRows(grouping)
{
    private readonly int _countSlot = grouping.Outputs[0].Slot;

    public override bool Drain(StageRow row, Action next)
    {
        var (key, room) = (new ArrayBufferWriter<byte>(), WeightMax / 2);
        var partitions = new Dictionary<byte[], Partition>(new KeyComparer()).GetAlternateLookup<ReadOnlySpan<byte>>();
        base.Drain(row, () =>
        {
            if (room < 0) return;
            row.Pace();
            key.ResetWrittenCount();
            foreach (var slot in partitionSlots) row.Slots[slot].Write(key);
            if (!partitions.TryGetValue(key.WrittenSpan, out var partition))
                partitions[key.WrittenSpan] = partition = new(new(order, count) { WeightMax = long.MaxValue });
            room += partition.Rows * partition.Heaviest;
            partition.Rows = Math.Min(partition.Rows + 1, count + 1);
            partition.Heaviest = Math.Max(partition.Heaviest, WeightOf(row.Slots));
            room -= partition.Rows * partition.Heaviest;
            partition.Total += row.Slots[_countSlot].Number;
            partition.First.Add(row);
        });
        return room >= 0 && partitions.Dictionary.Values.All(partition => partition.First.Drain(row, () =>
        {
            row.Slots[percentSlot] = FieldValue.Of((row.Slots[_countSlot].Number * new ExactNumber(100) / partition.Total).Round(6));
            next();
        }));
    }

    private sealed record Partition(FirstRows First)
    {
        public ExactNumber Total { get; set; }

        public long Rows { get; set; }

        public long Heaviest { get; set; }
    }
}

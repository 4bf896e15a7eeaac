using System.Buffers;

namespace Massif.Query.Stages;

/// <summary>Keeps as many of the first rows in an order as a number and a weight allow, but at least one.</summary>
internal sealed class FirstRows(RowOrder order, int count) : RowCollector
{
    private readonly PriorityQueue<long, FieldValue[]> _weights = new(Comparer<FieldValue[]>.Create((x, y) => order.Compare(y, x)));

    /// <summary>Gets the row before which all are skipped; null for none.</summary>
    public FieldValue[]? From { get; init; }

    /// <summary>Gets the first row that is not kept; null if all are.</summary>
    public FieldValue[]? Following { get; private set; }

    public IEnumerable<FieldValue[]> Sorted => Kept.Order(order);

    // Lighter rows may still replace the kept ones.
    public override bool IsOverfull => false;

    private IEnumerable<FieldValue[]> Kept => _weights.UnorderedItems.Select(item => item.Priority);

    public override FieldValue[]? Add(StageRow row) => Wants(row.Slots) ? Keep([.. row.Slots]) : null;

    public override void Write(IBufferWriter<byte> destination, bool isCanonical)
    {
        WriteSlots(destination, Following ?? []);
        foreach (var slots in isCanonical ? Sorted : Kept) WriteSlots(destination, slots);
    }

    public override void Merge(ref BinaryFormReader reader)
    {
        if (ReadMerged(ref reader) is [_, ..] following && Wants(following))
        {
            while (_weights.TryPeek(out _, out var last) && order.Compare(last, following) > 0) Weight -= _weights.Dequeue();
            Following = following;
        }

        while (!reader.AtEnd)
            if (ReadMerged(ref reader) is var slots && Wants(slots)) Keep(slots);
    }

    public override bool Drain(StageRow row, Action next)
    {
        if (Following is not null && _weights.Count < count) return false;
        Emit(Kept, row, next);
        return true;
    }

    private bool Wants(FieldValue[] slots) =>
        (Following is null || order.Compare(slots, Following) < 0) && (From is null || order.Compare(slots, From) >= 0);

    private FieldValue[] Keep(FieldValue[] slots)
    {
        var weight = WeightOf(slots);
        _weights.Enqueue(weight, slots);
        Weight += weight;
        while ((_weights.Count > count || (Weight > WeightMax && _weights.Count > 1)) && _weights.TryDequeue(out weight, out var last))
            (Weight, Following) = (Weight - weight, last);
        return slots;
    }
}

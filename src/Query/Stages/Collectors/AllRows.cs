using System.Buffers;

namespace Massif.Query.Stages;

/// <summary>Keeps every row, for a stage whose result for one row depends on the others.</summary>
/// <param name="order">The order in which the stage reads them.</param>
/// <param name="keySlots">The slots that define a group. An array is one value.</param>
internal abstract class AllRows(RowOrder order, int[] keySlots) : RowCollector
{
    private readonly List<FieldValue[]> _rows = [];

    public override string Advice =>
        "about 100,000 whole events. Narrow the search, reduce the rows with stats first, or end with a table of the fields that you need";

    public override FieldValue[]? Add(StageRow row) => Keep([.. row.Slots]);

    public override void Write(IBufferWriter<byte> destination, bool isCanonical)
    {
        if (isCanonical) _rows.Sort(order);
        foreach (var slots in _rows) WriteSlots(destination, slots);
    }

    public override void Merge(ref BinaryFormReader reader)
    {
        while (!reader.AtEnd) Keep(ReadMerged(ref reader));
    }

    public override bool Drain(StageRow row, Action next)
    {
        _rows.Sort(order);
        var key = new ArrayBufferWriter<byte>();
        foreach (var group in _rows.Index().GroupBy(one => KeyOf(one.Item), new KeyComparer())) DrainGroup([.. group], row, next);
        return true;

        byte[] KeyOf(FieldValue[] slots)
        {
            row.Pace();
            key.ResetWrittenCount();
            foreach (var slot in keySlots) slots[slot].Write(key);
            return key.WrittenSpan.ToArray();
        }
    }

    /// <summary>Emits the result for the rows of one group. They are in order, and each has its number among all rows.</summary>
    protected abstract void DrainGroup(List<(int Number, FieldValue[] Slots)> group, StageRow row, Action next);

    private FieldValue[] Keep(FieldValue[] slots)
    {
        Weight += WeightOf(slots);
        _rows.Add(slots);
        return slots;
    }
}

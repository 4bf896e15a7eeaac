using System.Buffers;

namespace Massif.Query.Stages;

/// <summary>A stage that needs all its rows before it returns any. Its result does not depend on their order.</summary>
internal abstract class RowCollector
{
    /// <summary>Gets about the bytes that it occupies.</summary>
    public long Weight { get; protected set; }

    /// <summary>Gets the most that it may weigh.</summary>
    public required long WeightMax { get; init; }

    /// <summary>Gets whether it cannot give a complete result. That never ends, and is the same for any order of the rows.</summary>
    public virtual bool IsOverfull => Weight > WeightMax;

    /// <summary>Gets how much fits in the memory limit, and what to do about it.</summary>
    public virtual string Advice => "about a million groups with a count. " +
        "Narrow the search, group by fields with fewer values, count those with dc(), or keep fewer fields";

    /// <summary>Gets or sets the domain whose rows <see cref="Merge"/> reads; null unless there are several.</summary>
    public DomainMark? MergedDomain { get; set; }

    /// <summary>Takes a row. Returns the copy that it keeps, if any.</summary>
    public abstract FieldValue[]? Add(StageRow row);

    public abstract void Write(IBufferWriter<byte> destination, bool isCanonical);

    /// <summary>Adds what another collector of the same stage has written.</summary>
    public abstract void Merge(ref BinaryFormReader reader);

    /// <summary>Puts each resulting row into <paramref name="row"/>, in any order, and calls <paramref name="next"/>.</summary>
    /// <returns>False if the result does not fit in <see cref="WeightMax"/>.</returns>
    public abstract bool Drain(StageRow row, Action next);

    protected static IEnumerable<KeyValuePair<byte[], T>> Entries<T>(Dictionary<byte[], T> rows, bool isSorted) =>
        isSorted ? rows.OrderBy(row => row.Key, Comparer<byte[]>.Create((one, other) => one.AsSpan().SequenceCompareTo(other))) : rows;

    protected static long WeightOf(FieldValue[] slots)
    {
        var weight = 64L;
        foreach (ref readonly var value in slots.AsSpan()) weight += value.Weight;
        return weight;
    }

    protected static void WriteSlots(IBufferWriter<byte> destination, FieldValue[] slots)
    {
        destination.WriteInt32(slots.Length);
        foreach (var value in slots) value.Write(destination);
    }

    protected static FieldValue[] ReadSlots(ref BinaryFormReader reader)
    {
        var slots = new FieldValue[reader.ReadCount(1)];
        foreach (ref var value in slots.AsSpan()) value = FieldValue.Read(ref reader);
        return slots;
    }

    /// <summary>Reads a row for <see cref="Merge"/>, and marks it with its domain.</summary>
    protected FieldValue[] ReadMerged(ref BinaryFormReader reader)
    {
        var slots = ReadSlots(ref reader);
        if (MergedDomain is not { } domain || slots is []) return slots;
        StageRow.Move(slots, domain.Offset);
        if (slots[StageRow.EventSlot] is { EventJson: [_, ..] json, Integer: var size })
            slots[StageRow.EventSlot] = FieldValue.OfEvent(size, domain.AddTo(json));
        return slots;
    }

    protected static void Emit(IEnumerable<FieldValue[]> rows, StageRow row, Action next)
    {
        foreach (var slots in rows)
        {
            slots.CopyTo(row.Slots, 0);
            next();
        }
    }
}

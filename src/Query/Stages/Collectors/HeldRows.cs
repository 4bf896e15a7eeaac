using System.Buffers;

namespace Massif.Query.Stages;

/// <summary>Keeps every row unchanged, until the later stages have what they need: a subsearch, or the rows in their order.</summary>
/// <param name="order">The order in which it emits them; null for any, which lets it keep them encoded and far smaller.</param>
internal sealed class HeldRows(RowOrder? order) : RowCollector
{
    private const int EncodedRowBytes = 40; // The header of an array, and a reference to it.

    private readonly List<FieldValue[]> _whole = [];
    private readonly List<byte[]> _encoded = [];
    private readonly ArrayBufferWriter<byte> _bytes = new();

    public override string Advice => $"about {(order is null ? "a million" : "250,000")} short rows, or 50,000 whole events. " +
        "Narrow the search, reduce the rows with stats first, or end with a table of the fields that you need";

    public override FieldValue[]? Add(StageRow row) => Keep(row.Slots);

    public override void Write(IBufferWriter<byte> destination, bool isCanonical)
    {
        List<byte[]> rows = [.. _encoded, .. _whole.Select(Encode)];
        if (isCanonical) rows.Sort((one, other) => one.AsSpan().SequenceCompareTo(other));
        foreach (var row in rows) destination.Write(row);
    }

    public override void Merge(ref BinaryFormReader reader)
    {
        while (!reader.AtEnd) Keep(ReadMerged(ref reader));
    }

    public override bool Drain(StageRow row, Action next)
    {
        Emit(Sorted().Concat(_encoded.Select(Decode)), row, next);
        return true;
    }

    /// <summary>Returns all rows, if it has an order.</summary>
    public List<FieldValue[]> Sorted()
    {
        if (order is not null) _whole.Sort(order);
        return _whole;
    }

    private static FieldValue[] Decode(byte[] bytes)
    {
        var reader = new BinaryFormReader(bytes);
        return ReadSlots(ref reader);
    }

    private byte[] Encode(FieldValue[] slots)
    {
        _bytes.ResetWrittenCount();
        WriteSlots(_bytes, slots);
        return _bytes.WrittenSpan.ToArray();
    }

    // The JSON of an event is filled in later, and an origin has no encoding.
    private FieldValue[]? Keep(FieldValue[] slots)
    {
        if (order is null && !Array.Exists(slots, value => value.Type == FieldType.Event))
        {
            _encoded.Add(Encode(slots));
            Weight += EncodedRowBytes + _encoded[^1].Length;
            return null;
        }

        _whole.Add([.. slots]);
        Weight += WeightOf(slots);
        return _whole[^1];
    }
}

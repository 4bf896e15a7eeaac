namespace Massif.Events;

/// <summary>A checked copy of a batch, whose events can be read in any order.</summary>
public sealed class IndexedBatch
{
    private readonly byte[] _bytes;
    private readonly (int Fields, int Text)[] _offsets;

    private IndexedBatch(byte[] bytes, (int Fields, int Text)[] offsets) => (_bytes, _offsets) = (bytes, offsets);

    /// <summary>The number of events.</summary>
    public int Count => _offsets.Length;

    /// <summary>The length of the batch in bytes.</summary>
    public int Length => _bytes.Length;

    /// <summary>The event with an index.</summary>
    public EventView this[int index] => BatchReader.Reopen(_bytes).At(index, _offsets[index]);

    /// <summary>Copies a batch; null if it is malformed.</summary>
    public static IndexedBatch? Of(ReadOnlySpan<byte> batch)
    {
        if (!BatchReader.TryOpen(batch, out var reader, out _)) return null;
        var offsets = new (int, int)[reader.Count];
        var events = reader.GetEnumerator();
        for (var index = 0; events.MoveNext(); index++) offsets[index] = events.Offsets;
        return new(batch.ToArray(), offsets);
    }
}

using Massif.Events.Columns;
using Massif.Events.Shaped;

namespace Massif.Events;

/// <summary>Compresses the batches of an edge one after another (see <see cref="PackedBatch"/>). Not thread-safe.</summary>
public sealed class BatchPacker
{
    /// <summary>Smaller batches use LZ4, because the columnar encoding has a fixed cost for each batch.</summary>
    public const int ColumnEventsMin = 128;

    /// <summary>Its most memory in bytes: a copy of the batch, its words, the sections, the result and zstd's tables.</summary>
    public const int MemoryBytes = 24 * BatchBuilder.BytesMax;

    private const int Level = 1, HeldEventsMin = 16;

    private byte[] _packed = [];
    private ColumnEncoder? _columns;
    private ShapedEncoder? _shaped;

    /// <summary>Gets whether its shapes must be those of every release, because all cores must build equal segments of them.</summary>
    public bool IsForSegments { get; init; }

    /// <summary>Returns the packed bytes, never more than the batch has. They are valid until the next call.</summary>
    /// <param name="batch">A valid batch in its binary form.</param>
    /// <param name="allowsColumns">Whether the domain is at feature level 2 or above.</param>
    /// <param name="wasHeld">Whether the stream is quiet, so that there is time to try both encodings on a small batch.</param>
    /// <param name="allowsShapes">Whether the domain has segments, so that columns are shaped.</param>
    public ReadOnlySpan<byte> Pack(ReadOnlySpan<byte> batch, bool allowsColumns, bool wasHeld = false, bool allowsShapes = false)
    {
        if (allowsColumns && BatchReader.TryOpenStart(batch, out var events) && events.Count >= (wasHeld ? HeldEventsMin : ColumnEventsMin)
            && PackColumns(batch, events, allowsShapes) is [_, ..] encoded
            && encoded.Length < (events.Count < ColumnEventsMin ? PackRows(batch).Length : batch.Length))
        {
            return encoded;
        }

        return PackRows(batch);
    }

    private ReadOnlySpan<byte> PackColumns(ReadOnlySpan<byte> batch, BatchReader events, bool allowsShapes)
    {
        if (allowsShapes) return (_shaped ??= new() { FixesNames = !IsForSegments }).TryAdd(batch, events) ? _shaped.Pack() : [];
        return (_columns ??= new(Level)).TryAdd(batch, events) ? _columns.Encode().Span : [];
    }

    private ReadOnlySpan<byte> PackRows(ReadOnlySpan<byte> batch)
    {
        if (_packed.Length < batch.Length) _packed = new byte[BatchBuilder.BytesMax];
        return _packed.AsSpan(0, PackedBatch.Pack(batch, _packed));
    }
}

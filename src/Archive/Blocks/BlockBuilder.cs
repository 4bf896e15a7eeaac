using System.Buffers;
using Massif.Events;

namespace Massif.Archive.Blocks;

/// <summary>Builds new blocks, which hold batches as they were agreed on and have no index. Not thread-safe.</summary>
internal sealed class BlockBuilder
{
    /// <summary>Most events of a block, exceeded by at most one batch.</summary>
    public const int EventsMax = 32 * 1024;

    /// <summary>Most bytes of the body before packing, exceeded by at most one batch.</summary>
    public const int BytesMax = 8 * 1024 * 1024;

    private ArrayBufferWriter<byte> _body = new();
    private int _events;
    private long _bytes; // Unpacked, because compaction and searches hold a whole block in that form.

    /// <summary>Gets whether its buffer stays allocated for the next block.</summary>
    public bool KeepsBuffer { get; init; } = true;

    /// <summary>Gets whether it has no batch.</summary>
    public bool IsEmpty => _body.WrittenCount == 0;

    /// <summary>Gets whether the block has to be written before another batch comes.</summary>
    public bool IsFull => _events >= EventsMax || _bytes >= BytesMax;

    /// <summary>Gets the number of events and the stored length of the batches so far.</summary>
    public (int Events, int Bytes) Size => (_events, _body.WrittenCount);

    /// <summary>Gets when the replicas ordered the last batch.</summary>
    public long Ordered { get; private set; }

    /// <summary>Adds a batch as it is. The times of its events stay unknown: to read them, the batch would have to be unpacked.</summary>
    public void Add(in PlacedBatch placed)
    {
        Ordered = placed.Time;
        var before = _body.WrittenCount;
        placed.Write(_body);
        _bytes += Math.Max(_body.WrittenCount - before, Math.Min(placed.Batch.UnpackedLength, BatchBuilder.BytesMax));
        _events += placed.Batch.Count;
    }

    /// <inheritdoc cref="IBlockPacker.Build" />
    public byte[] Build(ulong first, ulong last, long ordered)
    {
        var (earliest, latest) = IsEmpty ? (long.MaxValue, long.MinValue) : (long.MinValue, long.MaxValue);
        var block = new BlockHead(_events, first, last, ordered, earliest, latest, 0, 0, 0, 0).ToBlock([], _body.WrittenSpan);
        if (KeepsBuffer) _body.ResetWrittenCount();
        else _body = new();
        (_events, _bytes) = (0, 0);
        return block;
    }
}

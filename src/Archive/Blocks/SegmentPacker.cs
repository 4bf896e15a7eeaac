using System.Buffers;
using System.Text;
using Massif.Events;
using Massif.Events.Shaped;

namespace Massif.Archive.Blocks;

/// <summary>Packs blocks as a <see cref="Segment"/>. A busy core only moves columns; small batches are encoded again together.</summary>
internal sealed class SegmentPacker : IBlockPacker
{
    private const int BytesMax = 32 * 1024 * 1024, PlacesBytesMax = 8 * 1024 * 1024;
    private const int MovedEventsMin = 512, MovedBytesMin = 128 * 1024; // In a smaller batch, most messages count as rare.

    private readonly SegmentBuilder _columns = new();
    private readonly ColumnTable _built = new();
    private readonly BatchUnpacker _unpacker = new();
    private readonly ArrayBufferWriter<byte> _places = new();
    private readonly SortedSet<string> _channels = new(StringComparer.Ordinal);
    private (long First, long Last) _times = (long.MaxValue, long.MinValue);
    private long _bytes, _began;
    private int _plainEvents;

    public bool IsEmpty => _places.WrittenCount == 0;

    public bool IsFull => _columns.IsFull || _bytes >= BytesMax || _places.WrittenCount >= PlacesBytesMax;

    public void Add(in PlacedBatch placed)
    {
        var (packed, length) = placed.Batch;
        if (IsEmpty) _began = placed.Time;
        _bytes += Math.Clamp(length, 0, BatchBuilder.BytesMax);
        var isLarge = PackedBatch.IsShaped(packed.Span, length) && (length >= MovedBytesMin || placed.Batch.Count >= MovedEventsMin);
        var isInColumns = isLarge ? _columns.TryAdd(packed.Span, length) : TryEncode(_unpacker.Unpack(packed.Span, length));
        placed.Write(_places, isInColumns);
    }

    public byte[] Build(ulong first, ulong last, long ordered)
    {
        if (IsEmpty) return new BlockHead(0, first, last, ordered, _times.First, _times.Last, 0, 0, 0, 0).ToBlock([], []);
        var (directory, parts) = _columns.Build();
        _built.Open(directory, static _ => default);
        foreach (var shape in _built.Shapes) Note(shape.Channel, shape.Times);
        var head = new BlockHead(_built.Events + _plainEvents, first, last, ordered, _times.First, _times.Last, 0, 0, 0, 0);
        var block = Segment.Write(head, _began, _channels, directory, [.. parts, new(_places.WrittenMemory, IsText: true)]);
        _places.ResetWrittenCount();
        _channels.Clear();
        (_times, _bytes, _plainEvents) = ((long.MaxValue, long.MinValue), 0, 0);
        return block;
    }

    // An invalid batch comes from a faulty edge. It has no events, but its place is agreed on.
    private bool TryEncode(ReadOnlySpan<byte> bytes)
    {
        if (!BatchReader.TryOpen(bytes, out var batch, out _)) return false;
        if (_columns.TryAdd(bytes, batch)) return true;
        _plainEvents += batch.Count;
        foreach (var view in batch) Note(view.Channel, (view.ArrivalTime, view.ArrivalTime));
        return false;
    }

    private void Note(ReadOnlySpan<byte> channel, (long First, long Last) times)
    {
        _channels.Add(Encoding.UTF8.GetString(channel));
        _times = (Math.Min(_times.First, times.First), Math.Max(_times.Last, times.Last));
    }
}

using System.Buffers;
using System.Buffers.Binary;
using Massif.Archive.Level1;
using Massif.Events;
using Massif.Events.Shaped;
using Massif.Storage;

namespace Massif.Archive.Blocks;

/// <summary>A block in a file.</summary>
/// <param name="File">The file.</param>
/// <param name="Offset">Where it begins.</param>
/// <param name="Head">What it has.</param>
/// <param name="IndexCheck">The CRC-32C of its index alone; known only for blocks on members.</param>
internal sealed record ArchiveBlock(ArchiveFile File, long Offset, BlockHead Head, uint? IndexCheck = null) : ISegmentSource
{
    /// <summary>Gets the events that a search must skip; null for none. Its head, index and summary still count them.</summary>
    /// <remarks>Any value makes a search read single events, which also skips those that its question calls expired.</remarks>
    public ErasedSet? Erased { get; init; }

    /// <summary>Gets the length of index and body together.</summary>
    public int ContentLength => Head.IndexLength + Head.BodyLength;

    /// <summary>Gets whether it is a <see cref="Segment"/>.</summary>
    public bool IsSegment => Head.Version == BlockHead.SegmentVersion;

    /// <summary>Gets whether it has been found damaged.</summary>
    public bool IsDamaged => File.DamagedBlocks.Contains(this);

    /// <summary>Gets bounds of the own times of its events, as far as they are known without reading.</summary>
    public TimeBounds KnownOwnTimes => File.OwnTimesAt(Offset) ?? TimeBounds.All;

    /// <summary>Gets the same for their event times. The bounds of own times always include those.</summary>
    public TimeBounds KnownEventTimes => KnownOwnTimes.Intersect(File.KnownEventTimes).Intersect(EventTimes.ArrivedBy(Head.LastTime));

    /// <summary>Returns bounds of its event times. A local block that is no segment is read whole for that, once.</summary>
    /// <exception cref="IOException">It cannot be read, or is damaged.</exception>
    public TimeBounds ReadEventTimes()
    {
        if (IsSegment) ReadOwnTimes();
        else if (!File.IsCold && File.OwnTimesAt(Offset) is null) File.NoteOwnTimes(Offset, ScanOwnTimes());
        return KnownEventTimes;
    }

    /// <summary>Returns bounds of the own times of its events. Only a segment has them, in its index, which is read once.</summary>
    /// <exception cref="IOException">The index cannot be read, or is damaged.</exception>
    public TimeBounds ReadOwnTimes()
    {
        if (Head.Events == 0) return TimeBounds.None;
        if (!IsSegment) return TimeBounds.All;
        if (File.OwnTimesAt(Offset) is { } known) return known;
        var table = new ColumnTable();
        OpenSegment().OpenIn(table);
        var hasOnlyShapes = table.Events == Head.Events; // The index says nothing about a batch that kept its bytes.
        var times = hasOnlyShapes ? OwnTimesIn(table) : TimeBounds.All;
        File.NoteOwnTimes(Offset, times);
        return times;
    }

    /// <inheritdoc cref="Segment(BlockHead, ISegmentSource, Func{int, byte[]})"/>
    public Segment OpenSegment(Func<int, byte[]>? room = null) => new(Head, this, room);

    /// <summary>Reads the channels of its events; null if it does not list them.</summary>
    public IReadOnlyList<string>? ReadChannels() => IsSegment ? OpenSegment().Channels : ReadIndex()?.Channels;

    /// <summary>Reads the index; null if there is none. Without <see cref="IndexCheck"/>, damage is only seen with the body.</summary>
    public IBlockIndex? ReadIndex()
    {
        if (Head.IndexLength == 0 || IsSegment) return null;
        var bytes = File.Read(Offset + BlockHead.Length, Head.IndexLength);
        if (IndexCheck is { } check && Crc32C.Of(bytes) != check) throw Damaged();
        return Head.Version == BlockHead.ColumnVersion ? ColumnIndex.Read(bytes) ?? throw Damaged() : new Level1Index(bytes, Head.Version);
    }

    /// <summary>Opens the summary; null if there is none.</summary>
    /// <exception cref="IOException">The disk cannot be read, or the summary is damaged.</exception>
    public BlockSummary? ReadSummary()
    {
        if (Head.Version != BlockHead.ColumnVersion || Head.BodyLength < BlockSummary.HeadBytes) return null;
        var head = Read(0, BlockSummary.HeadBytes);
        return BlockSummary.LengthIn(head.Span) == 0 ? null : new(head, Read, Damaged);

        ReadOnlyMemory<byte> Read(int at, int length) => at >= 0 && length >= 0 && length <= Head.BodyLength - at
            ? File.Read(Offset + BlockHead.Length + Head.IndexLength + at, length)
            : throw Damaged();
    }

    /// <summary>Returns the lengths of the consecutive parts that searches read singly. The first is the head with the index.</summary>
    public IReadOnlyList<int> PartLengths() =>
        [BlockHead.Length + Head.IndexLength, .. IsSegment ? OpenSegment().PartLengths : [Head.BodyLength]];

    /// <summary>Returns whether the bytes are what was written.</summary>
    public bool IsWhole() => Crc32C.Of(File.Read(Offset + BlockHead.Length, ContentLength)) == Head.Check;

    /// <summary>Reads the block into a buffer of at least <see cref="ContentLength"/> bytes, and returns the body.</summary>
    /// <exception cref="IOException">The disk cannot be read, or the bytes are not what was written.</exception>
    public ReadOnlyMemory<byte> ReadBody(byte[] buffer)
    {
        File.Read(Offset + BlockHead.Length, buffer.AsSpan(0, ContentLength));
        if (Crc32C.Of(buffer.AsSpan(0, ContentLength)) != Head.Check) throw Damaged();
        return buffer.AsMemory(Head.IndexLength..ContentLength);
    }

    /// <summary>Reads the batches.</summary>
    /// <param name="keepsColumns">Whether batches are columnar where possible, which makes them smaller.</param>
    /// <param name="first">The first position that is needed. Other batches may be left out.</param>
    /// <param name="last">The last one.</param>
    /// <exception cref="IOException">The disk cannot be read, or the bytes are not what was written.</exception>
    public List<PlacedBatch> ReadBatches(bool keepsColumns = false, ulong first = 0, ulong last = ulong.MaxValue)
    {
        var content = GC.AllocateUninitializedArray<byte>(ContentLength);
        var body = ReadBody(content);
        if (IsSegment) return new Segment(Head, new Loaded(this, content)).Restore(first, last, keepsColumns);
        if (Head.UnpackedLength == 0)
        {
            var batches = PlacedBatch.ReadAll(body, []);
            File.Charge(batches.Sum(UnpackedLengthOf));
            return batches;
        }

        if (Head.Version == BlockHead.ColumnVersion)
        {
            var columns = new ColumnBody(body, Head.UnpackedLength);
            File.Charge(Head.UnpackedLength + columns.Batches.Sum(
                one => UnpackedLengthOf(one.Placed) + (one is { Number: 0, Chunk: { } chunk } ? (uint)chunk.BatchBytes : 0)));
            return columns.Restore(keepsColumns);
        }

        var buffer = ArrayPool<byte>.Shared.Rent(Head.UnpackedLength); // New memory of this length takes time each time.
        try
        {
            var unpacked = buffer.AsSpan(0, Head.UnpackedLength);
            Zstd.Unpack(body.Span, unpacked);
            if (Head.Version < BlockHead.ArrangedVersion) return PlacedBatch.ReadAll(unpacked.ToArray(), []);
            var places = BinaryPrimitives.ReadInt32LittleEndian(unpacked);
            return PlacedBatch.ReadAll(unpacked.Slice(4, places).ToArray(), ArrangedBatches.Read(unpacked[(4 + places)..]));
        }
        finally
        {
            ArrayPool<byte>.Shared.Return(buffer);
        }
    }

    /// <summary>Returns the whole block unverified, with its known head. If the rest cannot be read, it is marked as damaged.</summary>
    public byte[] Salvage()
    {
        var bytes = new byte[Head.TotalLength];
        try
        {
            File.Read(Offset, bytes);
        }
        catch (IOException)
        {
            File.MarkDamaged(Offset);
        }

        Head.Write(bytes);
        return bytes;
    }

    private static TimeBounds OwnTimesIn(ColumnTable table)
    {
        var times = TimeBounds.None;
        for (var shape = 0; shape < table.Shapes.Count; table.Release(shape++)) times = times.Union(table.Shapes[shape].OwnTimes);
        return times;
    }

    private TimeBounds ScanOwnTimes()
    {
        var (times, table, unpacker) = (TimeBounds.None, new ColumnTable(), new BatchUnpacker());
        foreach (var (bytes, length) in ReadBatches().Select(placed => placed.Batch))
        {
            if (PackedBatch.IsShaped(bytes.Span, length))
            {
                if (table.TryLoad(bytes.Span, length)) times = times.Union(OwnTimesIn(table));
            }
            else if (BatchReader.TryOpen(unpacker.Unpack(bytes.Span, length), out var batch, out _))
            {
                foreach (var view in batch) times = times.Union(new(view.EventTime, view.OwnTime));
            }
        }

        return times;
    }

    private static long UnpackedLengthOf(PlacedBatch placed) => Math.Clamp(placed.Batch.UnpackedLength, 0, BatchBuilder.BytesMax);

    public IOException Damaged() => File.DamagedAt(Offset);

    void ISegmentSource.Read(int offset, Span<byte> bytes) => File.Read(Offset + BlockHead.Length + offset, bytes);

    void ISegmentSource.Charge(long bytes) => File.Charge(bytes);

    private sealed class Loaded(ArchiveBlock block, byte[] content) : ISegmentSource
    {
        public void Read(int offset, Span<byte> bytes) => content.AsSpan(offset, bytes.Length).CopyTo(bytes);

        public void Charge(long bytes) => block.File.Charge(bytes);

        public IOException Damaged() => block.Damaged();
    }
}

using Massif.Archive.Blocks;
using Massif.Events.Shaped;

namespace Massif.Archive;

/// <summary>Finds erased events in blocks of any version, and builds the blocks again without them. Thread-safe.</summary>
/// <remarks>
/// The new bytes depend only on the remaining events, so cores agree on them in whichever steps they have erased.
/// The methods throw <see cref="IOException"/> if a block cannot be read.
/// </remarks>
/// <param name="known">Receives the marks of the blocks that have no erased events.</param>
/// <param name="createPacker">Creates the packer of the archive.</param>
internal sealed class BlockEraser(KnownErasures known, Func<IBlockPacker> createPacker)
{
    private long _blocks, _rebuiltBytes, _copiedBytes;

    public ErasureCounts Counts =>
        new(Volatile.Read(ref _blocks), Volatile.Read(ref _rebuiltBytes), Volatile.Read(ref _copiedBytes));

    /// <summary>Returns whether a block has erased events. Of a segment, it reads only the lists of batches and rows.</summary>
    public static bool HasErased(ErasedSet erased, ArchiveBlock block)
    {
        if (block.Head.Events == 0 || !erased.Overlaps(block.Head.First, block.Head.Last)) return false;
        if (!block.IsSegment) return block.ReadBatches(keepsColumns: true).Exists(one => erased.HasEventOf(one, one.Batch.Count));

        var segment = block.OpenSegment();
        var table = new ColumnTable();
        segment.OpenIn(table);
        foreach (var (placed, number) in segment.ReadPlaces())
        {
            var (first, end) = number < 0 ? (0, placed.Batch.Count) : table.EventsOf(number);
            if (erased.HasEventOf(placed, end - first)) return true;
        }

        return false;
    }

    /// <summary>Returns the blocks that have erased events, and marks the others as clean.</summary>
    public HashSet<ArchiveBlock> Examine(ErasedSet erased, IEnumerable<ArchiveBlock> blocks, CancellationToken cancel)
    {
        var found = new HashSet<ArchiveBlock>();
        foreach (var block in blocks.Where(block => known.MayHave(erased, block)))
        {
            cancel.ThrowIfCancellationRequested();
            if (HasErased(erased, block)) found.Add(block);
            else known.MarkClean(erased, block.Head);
        }

        return found;
    }

    /// <summary>Writes the blocks of a file, and rebuilds some of them on the way.</summary>
    public void Write(
        Stream output, ErasedSet erased, IEnumerable<ArchiveBlock> blocks, HashSet<ArchiveBlock> rebuilt,
        CancellationToken cancel)
    {
        var packer = default(IBlockPacker);
        foreach (var block in blocks)
        {
            cancel.ThrowIfCancellationRequested();
            if (!rebuilt.Contains(block))
            {
                Copy(output, block);
                continue;
            }

            var remaining = erased.RemoveFrom(block.ReadBatches());
            var isFresh = block.File is BlockFile { IsPacked: false };
            var built = isFresh ? [BuildFresh(block.Head, remaining)] : Pack(block.Head, remaining, packer ??= createPacker());
            foreach (var bytes in built)
            {
                output.Write(bytes);
                known.MarkClean(erased, BlockHead.Read(bytes)!);
                Interlocked.Add(ref _rebuiltBytes, bytes.Length);
            }

            Interlocked.Increment(ref _blocks);
        }
    }

    /// <summary>Does the same in memory, for the blocks of a member's file or of a cold object.</summary>
    public BufferFile Rebuild(
        ErasedSet erased, IReadOnlyList<ArchiveBlock> blocks, HashSet<ArchiveBlock> rebuilt, CancellationToken cancel)
    {
        // A quarter more, because a rebuilt block can be larger, and growing would double the buffer.
        using var output = new MemoryStream((int)(blocks.Sum(block => block.Head.TotalLength) * 5 / 4));
        Write(output, erased, blocks, rebuilt, cancel);
        return new(output.GetBuffer().AsMemory(0, (int)output.Length), blocks[0].File.Channel);
    }

    /// <summary>Writes a block as it is. A damaged one on the core's disk stays damaged, for the repair to replace.</summary>
    public void Copy(Stream output, ArchiveBlock block)
    {
        output.Write(block.IsDamaged ? block.Salvage() : ReadWhole(block));
        Interlocked.Add(ref _copiedBytes, block.Head.TotalLength);
    }

    private static byte[] ReadWhole(ArchiveBlock block)
    {
        var bytes = block.File.Read(block.Offset, (int)block.Head.TotalLength);
        block.Head.Write(bytes); // A damaged head would hide all later blocks of the new file.
        return bytes;
    }

    private static byte[] BuildFresh(BlockHead head, List<PlacedBatch> batches)
    {
        var builder = new BlockBuilder();
        foreach (var batch in batches) builder.Add(batch);
        return builder.Build(head.First, head.Last, head.Ordered);
    }

    // The events are encoded in other groups than before, which can fill a segment early. Readers reject one that is overfull.
    private static List<byte[]> Pack(BlockHead head, List<PlacedBatch> batches, IBlockPacker packer)
    {
        var blocks = new List<byte[]>();
        var first = head.First;
        var previous = default(PlacedBatch);
        foreach (var batch in batches)
        {
            if (packer.IsFull && batch.Position > previous.Position)
            {
                blocks.Add(packer.Build(first, previous.Position, previous.Time));
                first = previous.Position + 1;
            }

            packer.Add(batch);
            previous = batch;
        }

        blocks.Add(packer.Build(first, head.Last, head.Ordered));
        return blocks;
    }
}

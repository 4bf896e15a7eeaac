namespace Massif.Archive.Blocks;

/// <summary>Compresses and indexes batches into packed blocks, one block after another. Not thread-safe.</summary>
internal interface IBlockPacker
{
    /// <summary>Gets whether it has no batch.</summary>
    bool IsEmpty { get; }

    /// <summary>Gets whether the block should be built before more batches are added.</summary>
    bool IsFull { get; }

    /// <summary>Creates the packer of a columnar archive.</summary>
    static IBlockPacker Columnar(bool hasSegments) => hasSegments ? new SegmentPacker() : new ColumnPacker();

    /// <summary>Adds a batch.</summary>
    void Add(in PlacedBatch placed);

    /// <summary>Returns the block, and starts the next one.</summary>
    /// <param name="first">The first position that it covers.</param>
    /// <param name="last">The last one.</param>
    /// <param name="ordered">When the replicas ordered the last batch of these positions, in nanoseconds since 1970 UTC.</param>
    byte[] Build(ulong first, ulong last, long ordered);
}

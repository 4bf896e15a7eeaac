namespace Massif.Archive.Blocks;

/// <summary>Turns a file of new blocks into packed blocks. A core and its members do this in the same way.</summary>
internal static class Compaction
{
    /// <summary>Returns the packed blocks: first those of the shared channels, then those of each channel that is kept apart.</summary>
    /// <remarks>Blocks that are known to be damaged are returned unchanged, among those of the shared channels.</remarks>
    /// <exception cref="IOException">The file cannot be read, or is damaged.</exception>
    public static IEnumerable<(string Channel, byte[] Block)> Pack(
        ArchiveFile fresh, ChannelSplitter splitter, IBlockPacker packer, params IReadOnlyList<BlockHead> damaged)
    {
        var met = new HashSet<string>();
        foreach (var block in BlocksOf(ChannelSplitter.Others)) yield return (ChannelSplitter.Others, block);
        foreach (var channel in met.Order(StringComparer.Ordinal).ToList())
            foreach (var block in BlocksOf(channel)) yield return (channel, block);

        IEnumerable<byte[]> BlocksOf(string channel)
        {
            var (first, previous) = (default(ulong?), default(PlacedBatch));
            for (var i = 0; i < fresh.Blocks.Count; i++)
            {
                var head = fresh.Blocks[i].Head;
                if (damaged.Contains(head))
                {
                    if (channel == ChannelSplitter.Others) yield return fresh.Blocks[i].Salvage();
                    continue;
                }

                first ??= head.First;
                foreach (var batch in fresh.Blocks[i].ReadBatches())
                {
                    // A segment ends with a batch, because where new blocks end differs between cores.
                    if (packer is SegmentPacker { IsFull: true } && batch.Position > previous.Position)
                    {
                        yield return packer.Build(first.Value, previous.Position, previous.Time);
                        first = previous.Position + 1;
                    }

                    foreach (var part in splitter.PartsOf(previous = batch, channel, met)) packer.Add(part);
                }

                var goesOn = i + 1 < fresh.Blocks.Count && fresh.Blocks[i + 1].Head is var next && next.First == head.Last + 1
                    && !damaged.Contains(next);
                if (goesOn && packer is SegmentPacker or { IsFull: false }) continue;
                if (!packer.IsEmpty || channel == ChannelSplitter.Others) yield return packer.Build(first.Value, head.Last, head.Ordered);
                first = null;
            }
        }
    }
}

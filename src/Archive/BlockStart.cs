using System.Runtime.CompilerServices;
using Massif.Archive.Blocks;

namespace Massif.Archive;

/// <summary>Finds when the first batch of a block was ordered, which its head does not say. Thread-safe.</summary>
internal sealed class BlockStart
{
    private static readonly ConditionalWeakTable<ArchiveBlock, StrongBox<ulong>> Positions = [];

    private volatile Tuple<BlockHead, long>? _known;

    /// <summary>Returns the position of that batch, or the first that the block covers if it is unreadable or on a member.</summary>
    public static ulong PositionOf(ArchiveBlock block) => Positions.GetValue(block, unknown => new(ReadPosition(unknown))).Value;

    /// <summary>Returns that time, or that of the last batch if the block is unreadable or on a member.</summary>
    public DateTimeOffset Of(ArchiveBlock block)
    {
        if (_known is not { } known || known.Item1 != block.Head) _known = known = new(block.Head, Read(block));
        return DateTimeOffset.UnixEpoch.AddTicks(known.Item2 / TimeSpan.NanosecondsPerTick);
    }

    private static ulong ReadPosition(ArchiveBlock block)
    {
        try
        {
            if (block.File is not BlockFile) return block.Head.First;
            var batches = block.IsSegment ? block.OpenSegment().ReadPlaces().Select(one => one.Placed) : block.ReadBatches(true);
            return batches.Select(batch => batch.Position).FirstOrDefault(block.Head.First);
        }
        catch (Exception failure) when (failure is IOException or InvalidDataException or ObjectDisposedException)
        {
            return block.Head.First;
        }
    }

    private static long Read(ArchiveBlock block)
    {
        try
        {
            if (block is { File: BlockFile, IsSegment: true }) return block.OpenSegment().Began;
            return block.File is BlockFile && block.ReadBatches(keepsColumns: true) is [var first, ..] ? first.Time : block.Head.Ordered;
        }
        catch (Exception failure) when (failure is IOException or InvalidDataException or ObjectDisposedException)
        {
            return block.Head.Ordered;
        }
    }
}

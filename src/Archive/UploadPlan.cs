using Massif.Archive.Blocks;

namespace Massif.Archive;

/// <summary>Groups the blocks that are not in the cold tier into objects. Cores with equal blocks get equal groups.</summary>
/// <param name="View">The archive.</param>
/// <param name="ApartFrom">The position from which each channel with its own files is not in the shared ones.</param>
/// <param name="Cut">The position at which an offload or the arrival of a new core has closed the segments.</param>
/// <param name="IsIdle">Whether no more batches are expected in the current period.</param>
/// <param name="ObjectBytes">The length at which an object is full.</param>
internal sealed record UploadPlan(ArchiveView View, Dictionary<string, ulong> ApartFrom, ulong Cut, bool IsIdle, long ObjectBytes)
{
    private const int MaxEvents = 1 << 24;

    /// <summary>Returns the groups that no later block can join, oldest first, with the first position that each covers.</summary>
    /// <remarks>A damaged block that is written off stays local, and the groups end at it.</remarks>
    public IEnumerable<(ulong First, List<ArchiveBlock> Blocks)> Groups() => View.Pending
        .GroupBy(block => block.File.Channel).SelectMany(GroupsOf).OrderBy(group => group.Blocks[0].Head.First);

    /// <summary>Adds to the entry of an uploaded group what its blocks do not show.</summary>
    public ColdObject Describe(ColdObject entry, ulong first) => entry.Channel != ChannelSplitter.Others
        ? entry with { First = first }
        : entry with
        {
            Except = string.Join(',', View.Shared.Except),
            IsMixed = View.Shared.Except.Any(name => ApartFrom.GetValueOrDefault(name, ulong.MaxValue) > first),
        };

    private static long PeriodOf(BlockHead head) => SegmentCutter.PeriodOf(head.Ordered);

    private IEnumerable<(ulong First, List<ArchiveBlock> Blocks)> GroupsOf(IGrouping<string, ArchiveBlock> channel)
    {
        var (group, first, bytes, events, last) = (new List<ArchiveBlock>(), 0UL, 0L, 0L, default(BlockHead));
        foreach (var block in channel.OrderBy(block => block.Head.First))
        {
            var (head, start) = (block.Head, StartOf(block, last?.Last ?? 0));
            var isLost = View.IsWrittenOffAndLost(block);
            if (group.Count > 0
                && (isLost || IsFull() || start != last!.Last + 1
                    || PeriodOf(head) != PeriodOf(last) || (last.Last <= Cut && head.Last > Cut)))
            {
                yield return (first, group);
                (group, bytes, events) = ([], 0, 0);
            }

            last = head; // The next object must not claim the positions of a lost block.
            if (isLost) continue;
            if (group.Count == 0) first = start;
            group.Add(block);
            bytes += head.TotalLength;
            events += head.Events;
        }

        if (group.Count == 0) yield break;
        var isPast = View.OldestFresh is { } next
            ? PeriodOf(next) != PeriodOf(last!) || (last!.Last <= Cut && next.First > Cut)
            : IsIdle || last!.Last <= Cut;
        if (isPast || IsFull() || View.Cold.Overlaps(channel.Key, last!.Last + 1, ulong.MaxValue)) yield return (first, group);

        bool IsFull() => bytes >= ObjectBytes || events >= MaxEvents || group.Count == ColdObject.MaxBlocks;
    }

    /// <summary>Returns where a block begins, including the positions before it at which its channel is known to have no events.</summary>
    private ulong StartOf(ArchiveBlock block, ulong previous)
    {
        var (channel, first) = (block.File.Channel, block.Head.First);
        if (View.Apart.GetValueOrDefault(channel)?.Find(run => run.First <= first && run.Last >= first) is not { Last: > 0 } complete)
            return first;
        var expired = View.Range.Expired.RunUpTo(channel, first).Last;
        var free = Math.Max(Math.Max(previous, expired), View.Cold.RunUpTo(channel, first).Last) + 1;
        return Math.Min(first, Math.Max(free, Math.Max(complete.First, ApartFrom[channel])));
    }
}

namespace Massif.Archive;

/// <summary>How far back the events of a channel can be searched, if the holes that are written off do not count as gaps.</summary>
/// <param name="Stored">The positions at which the archive has the channel.</param>
/// <param name="First">The first position from which nothing else is missing.</param>
/// <param name="GapEnd">The last position of the newest gap; 0 if there is none.</param>
/// <param name="HoleEnds">The last position of each written-off hole after that gap, newest first.</param>
internal sealed record ChannelReach(PositionSet Stored, ulong First, ulong GapEnd, IReadOnlyList<ulong> HoleEnds)
{
    /// <summary>Walks back from the first position of the newest run.</summary>
    /// <remarks>
    /// Only a stored run moves <see cref="First"/>. A write-off before the oldest one would claim positions that have expired, and
    /// cores that expire them at different moments would then disagree.
    /// </remarks>
    public static ChannelReach Of(PositionSet stored, ulong first, PositionSet writtenOff)
    {
        var holeEnds = new List<ulong>();
        var end = Math.Max(first, 1) - 1;
        while (end > 0 && writtenOff.Contains(end, end))
        {
            holeEnds.Add(end);
            var earlier = stored.RunUpTo(end);
            end = writtenOff.RunUpTo(end).First - 1;
            if (earlier.Last == 0 || earlier.Last < end) break;
            first = earlier.First;
            end = first - 1;
        }

        return new(stored, first, end, holeEnds);
    }
}

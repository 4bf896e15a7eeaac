using Massif.Archive;

namespace Massif.Backup;

/// <summary>The positions whose events a backup has itself, as opposed to a reference to their cold object.</summary>
/// <remarks>It merges the parts once per channel, because years of hourly runs leave tens of thousands of parts and objects.</remarks>
/// <param name="parts">The parts of the backup. Later changes are not seen.</param>
internal sealed class CopiedRanges(IEnumerable<Part> parts)
{
    private readonly List<Part> _copies = [.. parts.Where(part => part.Kind == Part.Events)];
    private readonly Dictionary<string, List<(long First, long Last)>> _holesByChannel = [];

    /// <summary>Returns whether all events of a cold object are copied.</summary>
    public bool Has(ColdObject entry) => !FindHoles(entry.Channel, (long)entry.First, (long)entry.Last).Any();

    /// <summary>Returns whether all events in the range of a part are copied.</summary>
    public bool Has(Part part) => !FindHoles(part.Only ?? "", part.First, part.Last).Any();

    /// <summary>Returns the ranges between two positions that are not copied. The empty channel stands for the shared ones.</summary>
    public IEnumerable<(long First, long Last)> FindHoles(string channel, long first, long last)
    {
        if (!_holesByChannel.TryGetValue(channel, out var holes))
        {
            holes = Coverage.Holes(Coverage.EventsOf(_copies, channel.Length == 0 ? null : channel), 0, long.MaxValue - 1);
            _holesByChannel[channel] = holes;
        }

        // The first hole that can overlap is the last one that begins at or before the range.
        var found = holes.BinarySearch((first, long.MaxValue));
        return holes.Skip(Math.Max(0, ~found - 1))
            .SkipWhile(hole => hole.Last < first)
            .TakeWhile(hole => hole.First <= last)
            .Select(hole => (Math.Max(hole.First, first), Math.Min(hole.Last, last)));
    }
}

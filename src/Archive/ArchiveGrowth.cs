using System.Collections.Immutable;
using Massif.Archive.Blocks;

namespace Massif.Archive;

/// <summary>Measures how fast an archive grows. It needs only the blocks' times and sizes, so a restart loses nothing.</summary>
internal static class ArchiveGrowth
{
    private const long Hour = 3_600_000_000_000, Day = 24 * Hour;

    /// <summary>Returns the bytes per day of each channel with files of its own, and of the others under an empty name.</summary>
    /// <remarks>
    /// The window is a day, because rates follow the time of day. A younger archive counts as at least an hour old, so that a few
    /// events after the first start are not extrapolated to a flood.
    /// </remarks>
    /// <param name="files">The blocks of each file.</param>
    /// <param name="now">The time in nanoseconds since 1970 UTC.</param>
    public static Dictionary<string, double> BytesPerDay(IEnumerable<ImmutableList<ArchiveBlock>> files, long now)
    {
        var rates = new Dictionary<string, double>();
        foreach (var channel in files.Where(blocks => !blocks.IsEmpty).GroupBy(blocks => blocks[0].File.Channel))
        {
            var end = Math.Max(now, channel.Max(blocks => blocks[^1].Head.Ordered));

            // From the channel's oldest block, because its size limit may have deleted part of the day.
            var start = Math.Max(end - Day, channel.Min(blocks => blocks[0].Head.Ordered));
            rates[channel.Key] = channel.Sum(blocks => BytesSince(blocks, start)) * (double)Day / Math.Max(end - start, Hour);
        }

        return rates;
    }

    /// <summary>Returns the same with a cold tier. A page of its catalog counts as having grown evenly.</summary>
    public static Dictionary<string, double> BytesPerDay(IEnumerable<ArchiveBlock> pending, ColdCatalog cold, long now) => cold.Pages
        .SelectMany(pages => pages).Select(page => (page.Channel, page.Oldest, page.Newest, page.Bytes))
        .Concat(pending.Select(block =>
            (block.File.Channel, Oldest: block.Head.Ordered, Newest: block.Head.Ordered, Bytes: block.Head.TotalLength)))
        .GroupBy(piece => piece.Channel).ToDictionary(pieces => pieces.Key, pieces =>
        {
            var end = Math.Max(now, pieces.Max(piece => piece.Newest));
            var start = Math.Max(end - Day, pieces.Min(piece => piece.Oldest));
            var bytes = pieces.Sum(one => one.Bytes * Math.Clamp((one.Newest - start + 1.0) / (one.Newest - one.Oldest + 1), 0, 1));
            return bytes * Day / Math.Max(end - start, Hour);
        });

    private static long BytesSince(ImmutableList<ArchiveBlock> blocks, long start) =>
        blocks[^1].Head.Ordered < start ? 0
        : blocks[0].Head.Ordered >= start ? blocks[0].File.Length
        : blocks.Where(block => block.Head.Ordered >= start).Sum(block => (long)BlockHead.Length + block.ContentLength);
}

using Massif.Events;

namespace Massif.Archive;

/// <summary>A period of agreed time in the cold objects of a channel. It includes neither end.</summary>
/// <param name="Channel">The channel; empty for those that share files.</param>
/// <param name="Since">Its start.</param>
/// <param name="Until">Its end.</param>
public readonly record struct ColdInterval(string Channel, DateTimeOffset Since, DateTimeOffset Until);

/// <summary>Dates the holes of an archive, because the store names its objects by time.</summary>
internal static class HolePeriods
{
    /// <summary>
    /// Returns the periods in the holes of a channel that are beyond a cutoff, and have no object of the catalog.
    /// </summary>
    /// <exception cref="IOException">The catalog cannot be read.</exception>
    public static IEnumerable<ColdInterval> Find(
        ColdCatalog catalog, ExpiredRanges holes, string channel, IReadOnlyList<HeldPeriod> holds, DateTimeOffset cutoff)
    {
        foreach (var hole in holes.Of(channel))
        {
            var previous = catalog.Find(channel, 0, hole.First - 1).FirstOrDefault();
            var ends = holds.Select(hold => hold.Until).OfType<DateTimeOffset>().ToList();
            List<DateTimeOffset> starts = previous is null ? ends : [ColdObject.TimeOf(previous.Ordered), .. ends];
            foreach (var since in starts)
            {
                // A held period stays also without an object here. The store may have one that this core has not adopted.
                var limits = holds.Where(hold => !(hold.Until <= since)).Select(hold => hold.KeptSince);
                var until = limits.Append(FindNextTime(catalog, channel, since) ?? cutoff).Append(cutoff).Min();
                if (since < until) yield return new(channel, since, until);
            }
        }
    }

    // A reset of agreed time can leave objects out of order, so their positions do not tell.
    private static DateTimeOffset? FindNextTime(ColdCatalog catalog, string channel, DateTimeOffset since)
    {
        var later = catalog.Pages[channel].Select(page => ColdObject.TimeOf(page.Oldest));
        var within = catalog.Find(channel, 0, ulong.MaxValue, Spans).Select(entry => ColdObject.TimeOf(entry.Ordered));
        return later.Concat(within).Where(time => time > since).Min(time => (DateTimeOffset?)time);

        bool Spans(CatalogPage page) => ColdObject.TimeOf(page.Oldest) <= since && ColdObject.TimeOf(page.Newest) > since;
    }
}

using Massif.Reb.Protocol;

namespace Massif.Domain;

/// <summary>Picks the copy of an earlier description that a new core keeps.</summary>
public static class ChainCopy
{
    /// <summary>Returns the description after an epoch that f + 1 cores have, with their end signatures merged; else null.</summary>
    /// <param name="pages">The pages of the authenticated current cores.</param>
    /// <param name="faults">f.</param>
    /// <param name="epoch">The epoch.</param>
    /// <param name="before">The description of that epoch. Without it, the most frequent signature of each core is kept.</param>
    public static SignedText? Merge(IEnumerable<ChainPage> pages, int faults, uint epoch, DomainDescription? before)
    {
        var copies = pages.Select(page => page.After(epoch)).OfType<SignedText>().GroupBy(copy => copy.Digest)
            .FirstOrDefault(alike => alike.Count() > faults);
        if (copies is null) return null;
        var text = copies.GroupBy(copy => copy.ToString()).OrderByDescending(alike => alike.Count())
            .FirstOrDefault(alike => alike.Count() > faults || (before is not null && alike.First().Verify(before) is null))?.First();
        if (text is null) return null;
        var ends = copies.SelectMany(copy => copy.Ends.DistinctBy(end => end.Core)).Where(end => DomainNames.IsValid(end.Core))
            .GroupBy(end => (end.Core, Convert.ToBase64String(end.Signature.Span))).OrderByDescending(alike => alike.Count())
            .Select(alike => alike.First())
            .Where(end => before is null || (before.Find(end.Core) is { Role: NodeRole.Core } core
                && end.IsValid(before.Name, text, core.EndToEndKeys.Signature)));
        return text with { Ends = [.. ends.DistinctBy(end => end.Core).Take(ReplicaSet.Capacity)] };
    }
}

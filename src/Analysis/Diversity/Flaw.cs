using Massif.Analysis.Inventory;
using Massif.Contracts;

namespace Massif.Analysis.Diversity;

/// <summary>A vulnerability, counted once however many packages, aliases and reports name it.</summary>
/// <param name="Id">Its CVE ID, if any report has one.</param>
/// <param name="Rating">The highest score in any report, else the highest estimate, else null.</param>
/// <param name="IsExploited">Whether it is in the KEV catalog.</param>
/// <param name="Images">The positions of the images that have it, in ascending order.</param>
/// <param name="Packages">The affected packages.</param>
public sealed record Flaw(string Id, FlawRating? Rating, bool IsExploited, IReadOnlyList<int> Images, IReadOnlyList<string> Packages)
{
    /// <summary>Returns the flaws of all images: exploited ones first, then by score.</summary>
    public static IReadOnlyList<Flaw> In(IReadOnlyList<ImageScan> images, RatingList? kev)
    {
        var names = new FlawNames([.. images.SelectMany(image => image.Advisories)]);
        var flaws =
            from image in images.Index()
            from advisory in image.Item.Advisories
            let ids = names.Of(advisory)
            let rating = ids.Count > 1 && advisory.Rating is { } ofAll ? ofAll with { IsEstimate = true } : advisory.Rating
            from id in ids
            group (image.Index, advisory.Package, advisory.IsExploited, Rating: rating) by id into found
            select new Flaw(
                found.Key,
                found.Select(one => one.Rating).OfType<FlawRating>().MaxBy(one => (!one.IsEstimate, one.Tenths)),
                found.Any(one => one.IsExploited) || kev?.Values.ContainsKey(RatingList.NumberOf(found.Key) ?? -1) == true,
                [.. found.Select(one => one.Index).Distinct()],
                [.. found.Select(one => one.Package).Except([""]).Order(StringComparer.Ordinal)]);
        return [.. flaws.OrderByDescending(flaw => (flaw.IsExploited, flaw.Rating?.Tenths)).ThenBy(one => one.Id, StringComparer.Ordinal)];
    }

    /// <summary>Summarizes flaws for a pool, from which the score of every combination of images follows exactly.</summary>
    public static IReadOnlyList<FlawGroup> Summarize(IEnumerable<Flaw> flaws) =>
    [
        .. flaws.GroupBy(flaw => string.Join(' ', flaw.Images)).Select(group => new FlawGroup(
            group.First().Images, group.Count(), group.Sum(flaw => flaw.Rating?.Tenths ?? 0), group.Count(flaw => flaw.Rating is null),
            group.Count(flaw => flaw.IsExploited), [.. group.Take(ImagePool.ExamplesMax).Select(flaw => flaw.Id)])),
    ];
}

using Massif.Analysis.Inventory;

namespace Massif.Analysis.Diversity;

/// <summary>Gives a flaw the same ID in all reports. Two CVEs are never merged, because one advisory can cover many.</summary>
internal sealed class FlawNames
{
    private readonly Dictionary<string, string> _parents = new(StringComparer.OrdinalIgnoreCase);
    private readonly ILookup<string, string> _cves;

    public FlawNames(IReadOnlyList<Advisory> advisories)
    {
        foreach (var advisory in advisories.Where(one => CvesOf(one).Count == 0))
        {
            var roots = RootsOf(advisory).Order(StringComparer.OrdinalIgnoreCase).ToList();
            foreach (var root in roots) _parents[root] = roots[0];
        }

        _cves = advisories.SelectMany(one => RootsOf(one).Where(id => CveIn(id) is null).SelectMany(_ => CvesOf(one), ValueTuple.Create))
            .Distinct().ToLookup(pair => pair.Item1, pair => pair.Item2, StringComparer.OrdinalIgnoreCase);
    }

    /// <summary>Returns the flaws that an advisory is about.</summary>
    public List<string> Of(Advisory advisory) =>
        CvesOf(advisory) is [_, ..] own ? own : [.. _cves[RootOf(advisory.Id)].DefaultIfEmpty(RootOf(advisory.Id))];

    private static List<string> CvesOf(Advisory advisory) =>
        CveIn(advisory.Id) is { } cve ? [cve] : [.. advisory.Aliases.Select(CveIn).OfType<string>().Distinct()];

    // Distributions add a prefix, as in UBUNTU-CVE-2024-6387.
    private static string? CveIn(string id) =>
        id.IndexOf("CVE-", StringComparison.OrdinalIgnoreCase) is >= 0 and var at && RatingList.NumberOf(id.AsSpan(at)) is not null
            ? id[at..].ToUpperInvariant()
            : null;

    private IEnumerable<string> RootsOf(Advisory advisory) => advisory.Aliases.Prepend(advisory.Id).Select(RootOf);

    private string RootOf(string id)
    {
        while (_parents.TryGetValue(id, out var parent) && parent != id) id = _parents[id] = _parents[parent];
        return id;
    }
}

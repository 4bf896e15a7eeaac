using Massif.Contracts;
using Massif.Query;

namespace Massif.Analysis;

/// <summary>Compares two versions of the assets.</summary>
public static class AssetChanges
{
    /// <summary>Returns the totals of the new version, followed by each difference.</summary>
    public static IEnumerable<Change> Between(Assets before, Assets after)
    {
        return
        [
            Change.Of("assets.replaced", ("assets", after.All.Count), ("zones", after.Zones.Count), ("trusts", after.Trusts.Count)),
            .. Compare("zone", before.Zones, after.Zones, zone => zone.Name, IsSame),
            .. Compare("trust", before.Trusts, after.Trusts, trust => $"{trust.From} -> {trust.To}", (a, b) => a == b),
            .. Compare("asset", before.All, after.All, asset => asset.Name, IsSame),
        ];
    }

    // Several entries can have the same name.
    private static IEnumerable<Change> Compare<T>(
        string type, IReadOnlyList<T> before, IReadOnlyList<T> after, Func<T, string> nameOf, Func<T, T, bool> isSame)
    {
        var (old, next) = (before.ToLookup(nameOf), after.ToLookup(nameOf));
        foreach (var name in before.Concat(after).Select(nameOf).Distinct().Order(StringComparer.Ordinal))
        {
            if (old[name].Count() == next[name].Count() && old[name].Zip(next[name], isSame).All(same => same)) continue;
            var action = !old.Contains(name) ? "added" : next.Contains(name) ? "changed" : "removed";
            yield return Change.Of("assets.edited", ("type", type), ("name", name), ("action", action));
        }
    }

    private static bool IsSame(Asset a, Asset b) =>
        (a.Worth, a.Owner) == (b.Worth, b.Owner) && a.Hosts.SequenceEqual(b.Hosts) && a.Networks.SequenceEqual(b.Networks);

    private static bool IsSame(Zone a, Zone b) =>
        a.IsIsolated == b.IsIsolated && a.Networks.SequenceEqual(b.Networks) && a.Reaches.SequenceEqual(b.Reaches);
}

using Massif.Cep;
using Massif.Contracts;
using Massif.Query;

namespace Massif.Analysis.Policies;

/// <summary>Resolves the names of assets and zones to addresses.</summary>
internal sealed class AssetAddresses(Assets assets)
{
    private static readonly IntervalSet Public = AddressSets.Parse("0.0.0.0/0", "2000::/3")
        .Except(AddressSets.Of(AddressScope.Private)).Except(AddressSets.Special);

    private readonly ILookup<string, Asset> _byName = assets.All.ToLookup(asset => asset.Name, StringComparer.Ordinal);

    /// <summary>Returns the asset with a name or a host; null if there is none.</summary>
    public Asset? Find(string text) => _byName[text].FirstOrDefault() ?? assets.Find(new("host.name", text));

    /// <summary>Returns the addresses of a single address or an asset.</summary>
    public IntervalSet OfSubject(string subject) => AddressRange.Parse(subject, out _) is { IsSingle: true } address
        ? AddressSets.Of(address)
        : AddressSets.Of(Find(subject)?.Networks ?? []);

    /// <summary>Returns the addresses of an asset; null if it does not exist.</summary>
    public IntervalSet? OfAsset(string name, WorkBudget budget) =>
        _byName.Contains(name) ? Convert(_byName[name].SelectMany(asset => asset.Networks), budget) : null;

    /// <summary>Returns the addresses of a zone, without the smaller zones inside it; null if it does not exist.</summary>
    public IntervalSet? OfZone(string name, WorkBudget budget)
    {
        var others = assets.Zones.Where(zone => zone.Name != name).SelectMany(zone => zone.Networks).ToList();
        if (name == Zone.Internet) return Public.Except(Convert(others, budget));
        if (assets.Zones.FirstOrDefault(zone => zone.Name == name) is not { } found) return null;
        return IntervalSet.Of(found.Networks.TakeWhile(_ => budget.Spend(others.Count)).SelectMany(network => Convert([network], budget)
            .Except(Convert(others.Where(other => other.Bits > network.Bits && network.Has(other.First)), budget)).Intervals));
    }

    private static IntervalSet Convert(IEnumerable<AssetNetwork> networks, WorkBudget budget) =>
        AddressSets.Of(networks.TakeWhile(_ => budget.Spend(WorkBudget.Conversion)));
}

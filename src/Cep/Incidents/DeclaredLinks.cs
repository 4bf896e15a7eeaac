using System.Text;
using Massif.Events;
using Massif.Query;

namespace Massif.Cep;

/// <summary>The names and addresses of single machines in the assets and scans. Immutable.</summary>
public sealed class DeclaredLinks
{
    internal const string OfAsset = "asset";

    private readonly Assets _assets;
    private readonly ILookup<string, EntityLink> _links;

    /// <summary>Creates the table.</summary>
    /// <param name="assets">The assets. One with several short names or with a network is a group, which links nothing.</param>
    /// <param name="scanned">The addresses and names in the scans.</param>
    public DeclaredLinks(Assets assets, IEnumerable<(IpAddress Address, string Name)> scanned)
    {
        _assets = assets;
        var machines = from asset in assets.All
                       let fullest = asset.Hosts.MaxBy(host => host.Length)
                       where fullest is not null && asset.Hosts.All(host => EntityName.OfHost(host).Is(EntityName.OfHost(fullest)))
                       where asset.Networks.All(network => network.Bits == 128)
                       from network in asset.Networks
                       select Link(fullest, network.First, OfAsset);
        var links = machines.Concat(scanned.Select(one => Link(one.Name, one.Address, "scan")))
            .Where(link => link.Name.Length <= KeyReader.ValueBytesMax && EntityName.OfHost(link.Name).Key is ['h', ..])
            .GroupBy(link => (link.Address, link.Source))
            .Where(same => same.DistinctBy(link => EntityName.OfHost(link.Name).Key).Count() == 1).Select(same => same.First());
        _links = links.SelectMany(link => new[] { link.Name, link.Address }, (link, text) => (EntityName.OfHost(text).Key, link))
            .ToLookup(one => one.Key, one => one.link);
    }

    /// <summary>Returns the links of a name or address, those of assets first.</summary>
    internal IEnumerable<EntityLink> Of(EntityName name) => _links[name.Key];

    /// <summary>Returns false if a group of machines lists the address, but not the name.</summary>
    internal bool Allows(IpAddress address, EntityName name) =>
        _assets.Find(new("source.ip", address.ToString())) is not { Hosts.Count: > 0 } group || !group.Networks.Contains(new(address, 128))
        || group.Hosts.Any(host => EntityName.OfHost(host).Is(name));

    // Encoding replaces an unpaired surrogate, which cannot be stored.
    private static EntityLink Link(string name, IpAddress address, string source) =>
        new(Encoding.UTF8.GetString(Encoding.UTF8.GetBytes(name)), address.ToString(), source, "", 0, 0);
}

using Massif.Analysis.Inventory;
using Massif.Analysis.Traffic;
using Massif.Cep;
using Massif.Events;
using Massif.Query;

namespace Massif.Analysis.Exposure;

/// <summary>The hosts and zones that scans, assets and logs describe. Immutable.</summary>
public sealed class NetworkModel
{
    private const int StaleDays = 30;
    private readonly List<NetworkHost> _hosts = [];
    private readonly Dictionary<string, NetworkHost> _byAlias = [];
    private readonly Dictionary<IpAddress, NetworkHost> _byAddress = [];
    private readonly ILookup<string?, NetworkHost> _byShortName;
    private readonly (AssetNetwork Network, string Zone)[] _networks;

    /// <summary>Merges the inputs into hosts.</summary>
    public NetworkModel(IReadOnlyList<HostScan> scans, Assets assets, ObservedTraffic traffic)
    {
        (Scans, Assets, Traffic) = (scans, assets, traffic);
        _networks =
            [.. from zone in assets.Zones from network in zone.Networks orderby network.Bits descending select (network, zone.Name)];
        var scansOf = scans.ToLookup(scan => HostAliases.Normalize(AliasesOf(scan).First()));
        foreach (var aliases in CollectAliases().Group())
            AddHost(aliases, [.. aliases.SelectMany(alias => scansOf[alias])], aliases.Select(AssetOf).OfType<Asset>());

        // A network in which no host was ever seen must still appear, as unknown.
        foreach (var asset in assets.All.Except(_hosts.SelectMany(host => host.Assets)).ToList())
            AddHost([$"{asset.Name} (no known host)"], [], [asset]);
        _byShortName = _byAlias.ToLookup(pair => HostAliases.ShortName(pair.Key), pair => pair.Value);
        Members = _hosts.SelectMany(host => host.Zones, (host, zone) => (host, zone)).ToLookup(pair => pair.zone, pair => pair.host);
        var declared = assets.Zones.Select(zone => zone.Name).ToList();
        Outside = [.. scans.Select(scan => scan.From).Except(declared).Order(StringComparer.Ordinal).Prepend(Zone.Internet).Distinct()];
        Zones = [.. Outside.Union(declared).Union(Members.Select(zone => zone.Key))];
    }

    /// <summary>Gets the scans.</summary>
    public IReadOnlyList<HostScan> Scans { get; }

    /// <summary>Gets the dates of the lists that rate the findings.</summary>
    public RatingDates Ratings { get; init; } = new();

    /// <summary>Gets the assets, zones and trusts.</summary>
    public Assets Assets { get; }

    /// <summary>Gets the flows and logins.</summary>
    public ObservedTraffic Traffic { get; }

    /// <summary>Gets all hosts.</summary>
    public IReadOnlyList<NetworkHost> Hosts => _hosts;

    /// <summary>Gets the names of all zones, including scan origins and undeclared subnets.</summary>
    public IReadOnlyList<string> Zones { get; }

    /// <summary>Gets the internet and the scan origins that are not declared zones.</summary>
    internal IReadOnlyList<string> Outside { get; }

    internal ILookup<string, NetworkHost> Members { get; }

    /// <summary>Returns the host with a name or address; null if there is none, or if a short name is ambiguous.</summary>
    public NetworkHost? Find(string name)
    {
        name = HostAliases.Normalize(name);
        return _byAlias.GetValueOrDefault(name) ?? (_byShortName[name].Distinct().ToList() is [var only] ? only : null);
    }

    /// <summary>Returns the hosts that the fields of alarms name.</summary>
    public IEnumerable<NetworkHost> HostsIn(IEnumerable<AlarmKeyField> fields) => fields
        .Where(key => key.Field is "host.name" or "source.ip" or "source.domain" or "destination.ip" or "destination.domain")
        .Select(key => Find(key.Value)).OfType<NetworkHost>().Distinct();

    /// <summary>Returns the gaps in the data, which belong next to every result.</summary>
    public IEnumerable<string> Warnings(DateTimeOffset now)
    {
        if (Scans.Count == 0) yield return ExposureText.NoScans;
        if (Name(host => !host.IsAssessed) is { } unknown) yield return $"No vulnerability scan covers: {unknown}.";
        if (Name(host => now - host.AssessedAt > TimeSpan.FromDays(StaleDays)) is { } stale)
            yield return $"Results use scans older than {StaleDays} days for: {stale}.";
        foreach (var warning in Ratings.Warnings(now).Concat(Traffic.Warnings)) yield return warning;

        string? Name(Func<NetworkHost, bool> test) =>
            _hosts.Where(test).OrderByDescending(host => host.Worth).Select(host => host.Name).ToList() is [_, ..] names
                ? ExposureText.Some(names)
                : null;
    }

    internal NetworkHost? Find(IpAddress address) => _byAddress.GetValueOrDefault(address);

    private static IEnumerable<string> AliasesOf(HostScan scan) =>
        scan.Address is { } address ? scan.Names.Where(name => !HostAliases.IsGeneric(name)).Prepend(address.ToString()) : scan.Names;

    // Unspecified, loopback, multicast and broadcast addresses denote no particular machine.
    private static bool IsUnicast(IpAddress address) =>
        address.IsIPv4 ? (uint)address.Value >> 24 is not (0 or 127 or >= 224) : address.Value > 1 && address.Value >> 120 != 0xFF;

    private static string SubnetOf(IpAddress address)
    {
        var hostBits = address.IsIPv4 ? 8 : 64;
        return new AssetNetwork(new(address.Value >> hostBits << hostBits), 128 - hostBits).ToString();
    }

    private HostAliases CollectAliases()
    {
        var aliases = new HostAliases();
        foreach (var scan in Scans) aliases.Add(AliasesOf(scan));
        foreach (var asset in Assets.All)
        {
            string[] own = [.. asset.Hosts, .. asset.Networks.Where(network => network.Bits == 128).Select(network => network.ToString())];
            if (asset is { Hosts.Count: 1, Networks.Count: 1 }) aliases.Add(own);
            else foreach (var alias in own) aliases.Add(alias);
        }

        var logins = Traffic.Logins.Where(login => login.IsShell && !HostAliases.IsGeneric(login.Host)).ToList();
        foreach (var login in logins) aliases.Add(login.Host);
        var seen = Traffic.Flows.Select(flow => flow.Source).Union(Traffic.Flows.Select(flow => flow.Destination))
            .Union(logins.Select(login => login.Source).OfType<IpAddress>());
        foreach (var address in seen.Where(IsOwn)) aliases.Add(address.ToString());
        return aliases;
    }

    private bool IsOwn(IpAddress address) =>
        IsUnicast(address) && (!AddressScope.IsPublic(address) || ZoneOf(address) is not null || AssetOf(address.ToString()) is not null);

    private string? ZoneOf(IpAddress address) => Array.Find(_networks, one => one.Network.Has(address)).Zone;

    private Asset? AssetOf(string alias) => Assets.Find(new("host.name", alias));

    private void AddHost(string[] aliases, HostScan[] scans, IEnumerable<Asset> assets)
    {
        var (addresses, names) = (new List<IpAddress>(), new List<string>());
        foreach (var alias in aliases)
        {
            if (IpAddress.TryParse(alias, out var address)) addresses.Add(address);
            else names.Add(alias);
        }

        var own = assets.Distinct().OrderByDescending(asset => asset.Worth).ToList();
        var host = new NetworkHost
        {
            Index = _hosts.Count,
            Name = names.MinBy(name => name.Length) ?? aliases[0],
            Addresses = addresses,
            Zones = [.. addresses.Select(address => ZoneOf(address) ?? SubnetOf(address)).Distinct()],
            Assets = own,
            Scans = scans,
            Worth = own is [var best, ..] ? best.Worth : Assets.All.Count == 0 ? IncidentRisk.UnknownWorth : 0,
        };
        _hosts.Add(host);
        foreach (var alias in aliases) _byAlias[HostAliases.Normalize(alias)] = host;
        foreach (var address in addresses) _byAddress[address] = host;
    }
}

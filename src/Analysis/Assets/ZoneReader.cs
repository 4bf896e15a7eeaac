using System.Globalization;
using System.Text.RegularExpressions;
using Massif.Configuration;
using Massif.Query;

namespace Massif.Analysis;

/// <summary>Parses the section <c>zones</c> of <c>assets.yaml</c>.</summary>
internal static partial class ZoneReader
{
    private const int MaxZones = 256, MaxNetworks = 1_000, MaxPorts = 256;
    private const string NameForm = "1 to 63 ASCII letters, digits, hyphens or underscores";

    public static List<Zone> Read(YamlMap root)
    {
        var named = root.Maps("zones", 0, MaxZones).Select(map => (Map: map, Name: ReadName(map, "name"))).ToList();
        var names = new HashSet<string>(StringComparer.Ordinal);
        foreach (var (map, name) in named)
            if (!names.Add(name) && name.Length > 0) map.Error("name", $"is '{name}', as for an earlier zone");
        names.Add(Zone.Internet);
        var owners = new Dictionary<AssetNetwork, string>();
        return [.. named.Select(zone => Read(zone.Map, zone.Name, names, owners))];
    }

    public static IReadOnlyList<AssetNetwork> ReadNetworks(YamlMap map) => map.Values<AssetNetwork>(
        "addresses",
        text => AssetNetwork.TryParse(text, out var network) ? network : null,
        "an address such as 10.0.0.5, or a network such as 10.0.0.0/24",
        0,
        MaxNetworks);

    private static Zone Read(YamlMap map, string name, HashSet<string> names, Dictionary<AssetNetwork, string> owners)
    {
        var zone = new Zone(name, ReadNetworks(map))
        {
            IsIsolated = map.Flag("isolated", false),
            Reaches = [.. map.Maps("reaches", 0, MaxZones).SelectMany(reach => ReadReach(reach, names))],
        };
        map.End();
        if (name == Zone.Internet && map.Has("addresses"))
            map.Error("addresses", "must be left out: internet means all public addresses outside the other zones");
        if (name != Zone.Internet && !map.Has("addresses")) map.Error("addresses", "is missing");
        foreach (var network in zone.Networks)
            if (!owners.TryAdd(network, name)) map.Error("addresses", $"lists {network}, which already belongs to '{owners[network]}'");
        return zone;
    }

    private static IEnumerable<ZoneReach> ReadReach(YamlMap map, HashSet<string> names)
    {
        var zone = ReadName(map, "zone");
        if (zone.Length > 0 && !names.Contains(zone)) map.Error("zone", $"is '{zone}', but no zone has this name");
        var ports = map.Values("ports", ParsePorts, "a port such as tcp/443, or a range such as udp/5000-5100", 0, MaxPorts);
        map.End();
        return map.Has("ports") ? ports.Select(range => new ZoneReach(zone, range.Protocol, range.First, range.Last)) : [new(zone)];
    }

    private static string ReadName(YamlMap map, string key) => map.Text(key, null, Name(), NameForm).ToLowerInvariant();

    private static (string Protocol, int First, int Last)? ParsePorts(string text)
    {
        if (Ports().Match(text.ToLowerInvariant()) is not { Success: true, Groups: var parts }) return null;
        var first = int.Parse(parts[2].Value, CultureInfo.InvariantCulture);
        var last = parts[3].Success ? int.Parse(parts[3].Value, CultureInfo.InvariantCulture) : first;
        return first <= last && last <= ushort.MaxValue ? (parts[1].Value, first, last) : null;
    }

    [GeneratedRegex(@"^[A-Za-z0-9][A-Za-z0-9_-]{0,62}\z")]
    private static partial Regex Name();

    [GeneratedRegex(@"^(tcp|udp)/([0-9]{1,5})(?:-([0-9]{1,5}))?\z")]
    private static partial Regex Ports();
}

using System.Globalization;
using Massif.Configuration;
using Massif.Query;

namespace Massif.Analysis;

/// <summary>Parses the text of <c>assets.yaml</c> (docs/detect/assets.md).</summary>
public static class AssetReader
{
    private const int AssetsMax = 10_000, TrustsMax = 1_000, PlacesMax = 1_000, TextMax = 100;

    private enum Privilege
    {
        User,
        Root,
    }

    /// <summary>Returns the assets; null after adding errors.</summary>
    public static Assets? Parse(string name, string text, ConfigErrors errors)
    {
        var before = errors.Count;
        if (YamlDocument.Parse(name, text, errors) is not { } root) return null;
        var places = new Dictionary<string, string>(StringComparer.OrdinalIgnoreCase);
        var assets = root.Maps("assets", 0, AssetsMax).Select(map => Read(map, places)).ToList();
        var names = assets.Select(asset => asset.Name).ToHashSet(StringComparer.OrdinalIgnoreCase);
        var zones = ZoneReader.Read(root);
        var trusts = root.Maps("trusts", 0, TrustsMax).Select(map => ReadTrust(map, names)).ToList();
        root.End();
        return errors.Count == before ? new(assets) { Zones = zones, Trusts = trusts } : null;
    }

    /// <summary>Parses the text of a decision, which is compressed if it is long.</summary>
    public static Assets? ParsePacked(string packed, ConfigErrors errors)
    {
        var text = PackedText.Unpack(packed, out var error);
        if (text?.Length <= YamlDocument.FileBytesMax) return Parse("assets", text, errors);
        errors.Add("assets", 0, "", text is null ? error : "exceeds 4 MiB");
        return null;
    }

    private static AssetTrust ReadTrust(YamlMap map, HashSet<string> names)
    {
        var trust = new AssetTrust(AssetIn("from"), AssetIn("to"), IsRoot("needs"), IsRoot("gives"), ShortText(map, "reason", ""));
        map.End();
        return trust;

        bool IsRoot(string key) => map.Enum<Privilege>(key, Privilege.User) == Privilege.Root;

        string AssetIn(string key)
        {
            var name = ShortText(map, key, null);
            if (!names.TryGetValue(name, out var known) && name.Length > 0) map.Error(key, $"is '{name}', but no asset has this name");
            return known ?? name;
        }
    }

    private static Asset Read(YamlMap map, Dictionary<string, string> places)
    {
        var asset = new Asset(ShortText(map, "name", null), (int)map.Integer("worth", Asset.WorthMin, Asset.WorthMax))
        {
            Owner = ShortText(map, "owner", ""),
            Hosts = ReadHosts(map),
            Networks = ZoneReader.ReadNetworks(map),
        };
        map.End();
        if (!map.Has("hosts") && !map.Has("addresses")) map.Error("hosts", "is missing; an asset needs 'hosts' or 'addresses'");
        foreach (var (key, place) in asset.Hosts.Select(host => ("hosts", host))
                     .Concat(asset.Networks.Select(network => ("addresses", network.ToString()))))
        {
            if (!places.TryAdd(place, asset.Name)) map.Error(key, $"lists {place}, which already belongs to '{places[place]}'");
        }

        return asset;
    }

    private static string ShortText(YamlMap map, string key, string? fallback)
    {
        var text = map.Text(key, fallback);
        if (text.Length <= TextMax) return text;
        var allowed = string.Create(CultureInfo.InvariantCulture, $"1 to {TextMax} characters");
        map.Error(key, string.Create(CultureInfo.InvariantCulture, $"has {text.Length} characters"), allowed);
        return "";
    }

    private static List<string> ReadHosts(YamlMap map)
    {
        var hosts = new List<string>();
        foreach (var item in map.List("hosts", 0, PlacesMax))
        {
            if (item is YamlScalar { Text.Length: > 0 } host) hosts.Add(host.Text);
            else map.Error(item, $"is {item.Kind}", "a host name, as it appears in host.name");
        }

        return hosts;
    }
}

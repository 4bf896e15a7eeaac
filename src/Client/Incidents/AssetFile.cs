using System.Globalization;
using Massif.Cep;
using Massif.Configuration;

namespace Massif.Client;

/// <summary>Reads <c>assets.yaml</c>, in which people say what their machines are worth. It stands beside <c>domain.yaml</c>.</summary>
public static class AssetFile
{
    /// <summary>The name of the file.</summary>
    public const string Name = "assets.yaml";

    /// <summary>Most assets.</summary>
    public const int AssetsMax = 10_000;

    private const int PlacesMax = 1_000, TextMax = 100;

    /// <summary>Reads the file of a domain, if there is one. If it has a mistake, returns null, and the errors have the reasons.</summary>
    /// <param name="directory">The directory with <c>domain.yaml</c>.</param>
    /// <param name="errors">Gets the mistakes.</param>
    public static Assets? LoadIn(string directory, ConfigErrors errors)
    {
        var file = Path.Combine(directory, Name);
        return File.Exists(file) ? Load(file, errors) : Assets.None;
    }

    /// <summary>Reads a file. If there is a mistake, returns null, and the errors have the reasons.</summary>
    public static Assets? Load(string file, ConfigErrors errors)
    {
        ArgumentNullException.ThrowIfNull(errors);
        var before = errors.Count;
        if (YamlDocument.Load(file, errors) is not { } root) return null;
        var places = new Dictionary<string, string>(StringComparer.OrdinalIgnoreCase);
        var assets = root.Maps("assets", 0, AssetsMax).Select(map => Read(map, places)).ToList();
        root.End();
        return errors.Count == before ? new(assets) : null;
    }

    private static Asset Read(YamlMap map, Dictionary<string, string> places)
    {
        var asset = new Asset(ShortText(map, "name", null), (int)map.Integer("worth", Asset.WorthMin, Asset.WorthMax))
        {
            Owner = ShortText(map, "owner", ""),
            Hosts = ReadHosts(map),
            Networks = map.Values<AssetNetwork>(
                "addresses",
                text => AssetNetwork.TryParse(text, out var network) ? network : null,
                "an address such as 10.0.0.5, or a network such as 10.0.0.0/24",
                0,
                PlacesMax),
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

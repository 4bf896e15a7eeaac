using System.Collections.Frozen;
using System.Globalization;
using Massif.Events;

namespace Massif.Query;

/// <summary>Machines of which somebody said what they are worth.</summary>
/// <param name="Name">What people call it.</param>
/// <param name="Worth">From <see cref="WorthMin"/>, nobody would miss it, to <see cref="WorthMax"/>, without it nothing goes on.</param>
public sealed record Asset(string Name, int Worth)
{
    /// <summary>Lowest worth.</summary>
    public const int WorthMin = 1;

    /// <summary>Highest worth.</summary>
    public const int WorthMax = 5;

    /// <summary>Gets who is responsible for it; empty if nobody is named.</summary>
    public string Owner { get; init; } = "";

    /// <summary>Gets the names of its hosts, in upper or lower case.</summary>
    public IReadOnlyList<string> Hosts { get; init; } = [];

    /// <summary>Gets its addresses and networks.</summary>
    public IReadOnlyList<AssetNetwork> Networks { get; init; } = [];
}

/// <summary>A network, or one address.</summary>
/// <param name="First">Its first address.</param>
/// <param name="Bits">How many of the 128 bits are the same in all its addresses; an IPv4 address has 96 more than in its text.</param>
public readonly record struct AssetNetwork(IpAddress First, int Bits)
{
    /// <summary>Reads an address, or a network such as <c>10.0.0.0/8</c>.</summary>
    public static bool TryParse(string text, out AssetNetwork network)
    {
        network = default;
        var parts = text.Split('/');
        if (parts.Length > 2 || !IpAddress.TryParse(parts[0], out var address)) return false;
        var most = address.IsIPv4 ? 32 : 128;
        var prefix = most;
        if (parts.Length == 2
            && (!int.TryParse(parts[1], NumberStyles.None, CultureInfo.InvariantCulture, out prefix) || prefix > most)) return false;
        network = Of(address, 128 - most + prefix);
        return true;
    }

    /// <summary>Returns whether an address is in the network.</summary>
    public bool Has(IpAddress address) => Of(address, Bits) == this;

    /// <inheritdoc />
    public override string ToString() => Bits == 128
        ? First.ToString()
        : string.Create(CultureInfo.InvariantCulture, $"{First}/{(First.IsIPv4 ? Bits - 96 : Bits)}");

    /// <summary>Returns the network of this size that has an address.</summary>
    internal static AssetNetwork Of(IpAddress address, int bits) =>
        new(new(bits == 0 ? UInt128.Zero : address.Value & ~(bits == 128 ? UInt128.Zero : UInt128.MaxValue >> bits)), bits);
}

/// <summary>The assets, by the hosts and addresses in the keys of alarms.</summary>
public sealed class Assets
{
    private readonly FrozenDictionary<string, Asset> _hosts;
    private readonly FrozenDictionary<AssetNetwork, Asset> _networks;
    private readonly int[] _sizes;

    /// <summary>Makes the table.</summary>
    /// <param name="all">The assets. If two have the same host or network, that of the first one counts.</param>
    public Assets(IEnumerable<Asset> all)
    {
        All = [.. all];
        _hosts = All.SelectMany(asset => asset.Hosts.Select(host => (host, asset)))
            .DistinctBy(pair => pair.host, StringComparer.OrdinalIgnoreCase)
            .ToFrozenDictionary(pair => pair.host, pair => pair.asset, StringComparer.OrdinalIgnoreCase);
        _networks = All.SelectMany(asset => asset.Networks.Select(network => (network, asset)))
            .DistinctBy(pair => pair.network)
            .ToFrozenDictionary(pair => pair.network, pair => pair.asset);
        _sizes = [.. _networks.Keys.Select(network => network.Bits).Distinct().OrderDescending()];
    }

    /// <summary>Gets the table without assets.</summary>
    public static Assets None { get; } = new([]);

    /// <summary>Gets all assets, in the order of their file.</summary>
    public IReadOnlyList<Asset> All { get; }

    /// <summary>Gets the declared zones.</summary>
    public IReadOnlyList<Zone> Zones { get; init; } = [];

    /// <summary>Gets the declared trust relationships.</summary>
    public IReadOnlyList<AssetTrust> Trusts { get; init; } = [];

    /// <summary>Returns the asset with a host or an address; that of the smallest network if several have it, null if none has.</summary>
    public Asset? Find(AlarmKeyField entity)
    {
        if (Entity.Of(entity) is not { Entity.Kind: not EntityKind.User }) return null;
        if (_hosts.TryGetValue(entity.Value, out var named)) return named;
        if (_sizes.Length == 0 || !IpAddress.TryParse(entity.Value, out var address)) return null;
        foreach (var bits in _sizes)
            if (_networks.TryGetValue(AssetNetwork.Of(address, bits), out var asset)) return asset;
        return null;
    }
}

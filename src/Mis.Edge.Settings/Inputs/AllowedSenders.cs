using System.Net;
using System.Net.Sockets;
using Massif.Configuration;

namespace Massif.Mis.Edge.Settings;

/// <summary>
/// The addresses from which a listener accepts data. With UDP this is no protection, because a sender address can be forged.
/// </summary>
public sealed class AllowedSenders
{
    private readonly IPNetwork[] _networks;

    private AllowedSenders(IPNetwork[] networks) => _networks = networks;

    /// <summary>Gets the value without restrictions.</summary>
    public static AllowedSenders Everyone { get; } = new([IPNetwork.Parse("0.0.0.0/0"), IPNetwork.Parse("::/0")]);

    /// <summary>Reads networks (10.1.0.0/16, 2001:db8::/32) and single addresses (192.0.2.7).</summary>
    /// <exception cref="FormatException">An entry is neither of them; the message names it and the reason.</exception>
    public static AllowedSenders Parse(IEnumerable<string> networks) => new([.. networks.Select(ParseOne)]);

    /// <summary>Reads a list of networks and addresses from a configuration. If the key is missing, everyone may send.</summary>
    public static AllowedSenders Read(YamlMap map, string key)
    {
        var isGiven = map.Has(key);
        var networks = map.Values(key, Network, "a network such as 10.0.0.0/8, or one address", min: isGiven ? 1 : 0, max: 256);
        return isGiven ? new([.. networks]) : Everyone;
    }

    /// <summary>Returns whether an address is in one of the networks; an IPv6-mapped IPv4 address counts as IPv4.</summary>
    public bool Contains(IPAddress address)
    {
        address = Unmapped(address);
        foreach (var network in _networks)
        {
            if (network.Contains(address)) return true;
        }

        return false;
    }

    /// <summary>Returns an IPv6-mapped IPv4 address as IPv4, and any other address unchanged.</summary>
    internal static IPAddress Unmapped(IPAddress address) => address.IsIPv4MappedToIPv6 ? address.MapToIPv4() : address;

    private static IPNetwork? Network(string text)
    {
        var slash = text.IndexOf('/', StringComparison.Ordinal);
        if (!HostPort.TryParseAddress(slash < 0 ? text : text[..slash], out var address)) return null;
        if (slash < 0) return new IPNetwork(address, address.GetAddressBytes().Length * 8);
        return IPNetwork.TryParse(text, out var network) ? network : null;
    }

    private static IPNetwork ParseOne(string text)
    {
        var slash = text.IndexOf('/', StringComparison.Ordinal);
        if (!HostPort.TryParseAddress(slash < 0 ? text : text[..slash], out var address))
            throw new FormatException($"'{text}' is neither an address nor a network such as 10.1.0.0/16.");
        var longest = address.AddressFamily == AddressFamily.InterNetwork ? 32 : 128;
        var length = longest;
        if (slash >= 0 && (!int.TryParse(text.AsSpan(slash + 1), out length) || length < 0 || length > longest))
            throw new FormatException($"'{text}': the prefix length must be a number from 0 to {longest}.");

        // 10.0.0.1/8 is probably a mistake, not a request for all of 10.0.0.0/8. Some versions of .NET refuse it, others mask it.
        if (IPNetwork.TryParse($"{address}/{length}", out var network) && network.BaseAddress.Equals(address)) return network;
        throw new FormatException($"'{text}' has host bits set after the first {length} bits. Did you mean a longer prefix?");
    }
}

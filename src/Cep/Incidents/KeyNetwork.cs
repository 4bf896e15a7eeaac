using System.Globalization;
using Massif.Events;
using Massif.Query;

namespace Massif.Cep;

/// <summary>
/// Networks in the keys of exceptions: <c>source.ip=10.1.0.0/16</c> stands for all alarms with a source in it. Pure functions, because all
/// replicas must decide equally.
/// </summary>
/// <remarks>
/// Only fields for addresses can have one. Other fields have texts that an attacker may have chosen, and a user could be named 0.0.0.0/0.
/// </remarks>
public static class KeyNetwork
{
    private const int IPv4PrefixMin = 8, IPv6PrefixMin = 16;
    private const int IPv4Offset = 96; // An IPv4 address is kept as an IPv6 address with so many bits before it.

    /// <summary>Returns whether a field can have a network.</summary>
    public static bool IsFor(string field) =>
        FieldNames.TryParse(field, out var known) && FieldNames.KindOf(known) == FieldKind.Address;

    /// <summary>Returns whether an exception with a value holds for an alarm with another one.</summary>
    /// <param name="field">ECS name of the field.</param>
    /// <param name="wanted">The value in the key of the exception.</param>
    /// <param name="value">The value in the key of the alarm.</param>
    public static bool Covers(string field, string wanted, string value) => wanted == value
        || (wanted.Contains('/', StringComparison.Ordinal) && IsFor(field) && AssetNetwork.TryParse(wanted, out var network)
            && IpAddress.TryParse(value, out var address) && Has(network, address));

    /// <summary>Returns whether an address is in a network. No IPv6 network has IPv4 addresses, although these are kept as IPv6.</summary>
    public static bool Has(AssetNetwork network, IpAddress address) => network.First.IsIPv4 == address.IsIPv4 && network.Has(address);

    /// <summary>Returns why a value cannot stand in the key of an exception; null if it can.</summary>
    /// <param name="field">ECS name of the field.</param>
    /// <param name="wanted">The value.</param>
    public static string? ErrorIn(string field, string wanted)
    {
        if (!wanted.Contains('/', StringComparison.Ordinal) || !IsFor(field)) return null;
        if (!AssetNetwork.TryParse(wanted, out var network)) return $"{wanted} is not a network such as 10.1.0.0/16 or 2001:db8::/32";
        var (least, prefix) = network.First.IsIPv4 ? (IPv4PrefixMin, network.Bits - IPv4Offset) : (IPv6PrefixMin, network.Bits);
        return prefix >= least
            ? null
            : string.Create(
                CultureInfo.InvariantCulture,
                $"{wanted} is too wide for an exception; allowed: /{IPv4PrefixMin} or narrower for IPv4, /{IPv6PrefixMin} for IPv6");
    }
}

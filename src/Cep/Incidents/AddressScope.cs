using System.Diagnostics;
using Massif.Events;
using Massif.Query;

namespace Massif.Cep;

/// <summary>Distinguishes public from private addresses.</summary>
public static class AddressScope
{
    /// <summary>Gets the private, shared, loopback and link-local networks.</summary>
    public static IReadOnlyList<AssetNetwork> Private { get; } =
    [
        .. "0.0.0.0/8 10.0.0.0/8 100.64.0.0/10 127.0.0.0/8 169.254.0.0/16 172.16.0.0/12 192.168.0.0/16 ::/127 fc00::/7 fe80::/10"
            .Split(' ').Select(text => AssetNetwork.TryParse(text, out var network) ? network : throw new UnreachableException()),
    ];

    /// <summary>Returns whether an address is outside <see cref="Private"/>.</summary>
    public static bool IsPublic(IpAddress address) => !Private.Any(network => network.Has(address));
}

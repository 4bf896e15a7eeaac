using System.Net;

namespace Massif.Contracts;

/// <summary>The addresses that a tenant's output may reach from a gateway of the provider: public ones, and those allowed.</summary>
/// <param name="allowed">The internal networks that the provider allows.</param>
public sealed class AddressLimit(IReadOnlyList<IPNetwork> allowed)
{
    // What IANA's special-purpose registries do not list as globally reachable, multicast, and Azure's host agent.
    private static readonly IPNetwork[] InternalV4 = Parse(
        "0.0.0.0/8", "10.0.0.0/8", "100.64.0.0/10", "127.0.0.0/8", "168.63.129.16/32", "169.254.0.0/16", "172.16.0.0/12",
        "192.0.0.0/24", "192.0.2.0/24", "192.88.99.0/24", "192.168.0.0/16", "198.18.0.0/15", "198.51.100.0/24", "203.0.113.0/24",
        "224.0.0.0/3");

    // Only global unicast is public, without its ranges for tunnels, which can carry an internal IPv4 address, and for examples.
    private static readonly IPNetwork GlobalV6 = IPNetwork.Parse("2000::/3");
    private static readonly IPNetwork[] InternalV6 = Parse("2001::/23", "2001:db8::/32", "2002::/16", "3fff::/20");

    /// <summary>Returns whether an output may connect to an address.</summary>
    /// <param name="address">The address.</param>
    /// <param name="attached">The networks of the gateway's interfaces, which are internal even if their addresses are global.</param>
    public bool Allows(IPAddress address, IReadOnlyList<IPNetwork>? attached = null)
    {
        var plain = address.IsIPv4MappedToIPv6 ? address.MapToIPv4() : address;
        var isPublic = plain.AddressFamily == GlobalV6.BaseAddress.AddressFamily
            ? GlobalV6.Contains(plain) && !IsIn(InternalV6)
            : !IsIn(InternalV4);
        return (isPublic && !IsIn(attached ?? [])) || IsIn(allowed);

        bool IsIn(IEnumerable<IPNetwork> networks) => networks.Any(network => network.Contains(plain));
    }

    private static IPNetwork[] Parse(params string[] networks) => Array.ConvertAll(networks, IPNetwork.Parse);
}

using Massif.Configuration;
using Massif.Domain;

namespace Massif.Contracts;

/// <summary>What no command may block, wherever it comes from: cores and edges check it, and so does whoever orders it.</summary>
public static class CommandLimits
{
    /// <summary>The largest network of IPv4 that can be blocked: 256 addresses.</summary>
    public const int PrefixMinIPv4 = 24;

    /// <summary>The largest network of IPv6 that can be blocked: one site.</summary>
    public const int PrefixMinIPv6 = 48;

    private static readonly (AddressRange Range, string What)[] Special =
    [
        .. new[]
        {
            ("0.0.0.0/8", "addresses that name no machine"),
            ("127.0.0.0/8", "the machine itself (loopback)"),
            ("169.254.0.0/16", "addresses that are valid on one link only"),
            ("224.0.0.0/3", "multicast and reserved addresses"),
            ("::/127", "the machine itself (loopback)"),
            ("fe80::/10", "addresses that are valid on one link only"),
            ("ff00::/8", "multicast addresses"),
        }.Select(one => (AddressRange.Parse(one.Item1, out _)!.Value, one.Item2)),
    ];

    /// <summary>Returns whether a range has addresses that mean something else on each machine or link, such as loopback.</summary>
    public static bool IsSpecial(AddressRange range) => Special.Any(one => range.Hits(one.Range));

    /// <summary>Returns whether a range is larger than any block can be.</summary>
    public static bool IsLarge(AddressRange range)
    {
        var counted = range.BehindNat64 ?? range;
        return counted.Prefix < (counted.IsIPv6 ? PrefixMinIPv6 : PrefixMinIPv4);
    }

    /// <summary>Returns why a range cannot be blocked anywhere in a domain; null if it can.</summary>
    /// <param name="range">The range.</param>
    /// <param name="domain">The domain, whose own nodes are never blocked.</param>
    public static string? RefusalOf(AddressRange range, DomainDescription domain)
    {
        ArgumentNullException.ThrowIfNull(domain);
        if (IsLarge(range))
            return $"{range} is too large: at most a /{PrefixMinIPv4} of IPv4 or a /{PrefixMinIPv6} of IPv6 can be blocked";
        foreach (var (special, what) in Special)
            if (range.Hits(special)) return $"{range} has {what}, which is never blocked";
        foreach (var node in domain.Members)
        {
            HostPort?[] addresses = [.. node.Addresses, node.ApiAddress];
            if (addresses.Any(one => one?.Address is { } own && range.Hits(AddressRange.Of(own))))
                return $"{range} has the address of {node.Id}, which is never blocked";
        }

        return null;
    }
}

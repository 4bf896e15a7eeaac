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

    private static readonly (AddressRange Range, string Kind)[] Special =
    [
        .. new[]
        {
            ("0.0.0.0/8", "unspecified"),
            ("127.0.0.0/8", "loopback"),
            ("169.254.0.0/16", "link_local"),
            ("224.0.0.0/3", "multicast_or_reserved"),
            ("::/127", "loopback"),
            ("fe80::/10", "link_local"),
            ("ff00::/8", "multicast"),
        }.Select(one => (AddressRange.Parse(one.Item1, out _)!.Value, one.Item2)),
    ];

    /// <summary>Gets the ranges that <see cref="IsSpecial"/> tests.</summary>
    public static IEnumerable<AddressRange> SpecialRanges => Special.Select(one => one.Range);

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
    public static string? RefusalOf(AddressRange range, DomainDescription domain) => ChangeWording.Of(CauseOf(range, domain), null);

    /// <summary>Returns <see cref="RefusalOf"/> as a code.</summary>
    public static Change? CauseOf(AddressRange range, DomainDescription domain)
    {
        if (IsLarge(range)) return Change.Of("cause.too_large", ("address", range));
        foreach (var (special, kind) in Special)
            if (range.Hits(special)) return Change.Of("cause.special_address", ("address", range), ("kind", kind));
        foreach (var node in domain.KnownMembers())
        {
            HostPort?[] addresses = [.. node.Addresses, node.ApiAddress];
            if (addresses.Any(one => one?.Address is { } own && range.Hits(AddressRange.Of(own))))
                return Change.Of("cause.node_address", ("address", range), ("node", node.Id));
        }

        return null;
    }
}

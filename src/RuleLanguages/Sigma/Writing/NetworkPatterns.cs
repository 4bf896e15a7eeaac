using System.Globalization;
using System.Net;
using System.Net.Sockets;
using Massif.RuleLanguages.Sigma.Model;

namespace Massif.RuleLanguages.Sigma.Writing;

/// <summary>Writes an IPv4 network as patterns, for a field that has addresses as text.</summary>
internal static class NetworkPatterns
{
    /// <summary>Returns at most 128 patterns, such as <c>10.*</c>.</summary>
    public static IEnumerable<string> Of(string network)
    {
        if (!IPNetwork.TryParse(network, out var parsed)) throw new SigmaException($"'{network}' is not a network such as 10.0.0.0/8");
        if (parsed.BaseAddress.AddressFamily != AddressFamily.InterNetwork)
            throw new SigmaException($"'{network}': an IPv6 network requires an address field, not a text field");
        var bytes = parsed.BaseAddress.GetAddressBytes();
        var (whole, rest) = (parsed.PrefixLength / 8, parsed.PrefixLength % 8);
        var start = string.Concat(bytes.Take(whole).Select(one => string.Create(CultureInfo.InvariantCulture, $"{one}.")));
        if (whole == 4) return [start[..^1]];
        if (rest == 0) return [$"{start}*"];
        return Enumerable.Range(bytes[whole], 1 << (8 - rest))
            .Select(one => string.Create(CultureInfo.InvariantCulture, $"{start}{one}{(whole == 3 ? "" : ".*")}"));
    }
}

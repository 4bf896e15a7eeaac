using System.Net;
using Massif.Analysis.Policies;
using Massif.Analysis.Traffic;
using Massif.Contracts;
using Massif.Events;
using Massif.Query;

namespace Massif.Admin;

/// <summary>Selects the traffic that commands cover. The search conditions select a superset, because their length is limited.</summary>
internal static class TrialFilter
{
    /// <summary>Logins do not record the server's port, so this one is assumed.</summary>
    private const int SshPort = 22;

    private const int MaxListLength = 1_200, MaxPatterns = 32;

    /// <summary>Returns the condition for connections between the ends of the flows, on any port.</summary>
    public static string FlowsWhere(PolicyEffect effect) => effect.Flows.Count == 0
        ? "not exists source.ip"
        : $"{In("source.ip", effect.Flows.Select(flow => flow.From))} and {In("destination.ip", effect.Flows.Select(flow => flow.To))}";

    public static string? LoginsWhere(PolicyEffect effect)
    {
        var parts = new List<string>();
        if (effect.Accounts.Count > MaxPatterns || effect.Accounts.Sum(name => name.Length) > MaxListLength) return null;
        if (effect.Accounts.Count > 0) parts.Add($"user.name like ({string.Join(", ", effect.Accounts.Select(PatternOf))})");
        if (effect.Flows.Any(CoversSsh)) parts.Add(In("source.ip", effect.Flows.Where(CoversSsh).Select(flow => flow.From)));
        return parts.Count == 0 ? "not exists user.name" : string.Join(" or ", parts);

        static string PatternOf(string name) => $"\"{string.Concat(name.Select(one => char.IsAsciiLetterOrDigit(one) ? one : '*'))}\"";
    }

    public static bool Covers(PortRange ports, ObservedFlow seen) => seen.Protocol.Length > 0
        ? ports.Contains(seen.Protocol, seen.Port)
        : ports.Contains(PortRange.Tcp, seen.Port) || ports.Contains(PortRange.Udp, seen.Port);

    public static bool CoversSsh(Flow flow) => flow.Ports.Contains(PortRange.Tcp, SshPort);

    /// <summary>Returns the addresses that a host may have; empty if they are unknown.</summary>
    public static List<AddressRange> AddressesOf(string host, Assets assets)
    {
        if (IpAddress.TryParse(host, out var address)) return [RangeOf(address)];
        var networks = assets.Find(new("host.name", host))?.Networks ?? [];
        return [.. networks.Select(network => AddressRange.Parse(network.ToString(), out _)).OfType<AddressRange>()];
    }

    public static AddressRange RangeOf(IpAddress address) => AddressRange.Of(IPAddress.Parse(address.ToString()));

    private static string In(string field, IEnumerable<AddressRange> ranges) =>
        string.Join(", ", ranges.Distinct().Select(range => $"\"{range}\"")) is { Length: <= MaxListLength } list
            ? $"{field} in ({list})"
            : $"exists {field}";
}

using Massif.Analysis.Traffic;
using Massif.Contracts;
using Massif.Query;
using static Massif.Admin.TrialFilter;

namespace Massif.Admin;

/// <summary>Collects the traffic that commands cover. Traffic that several commands cover is listed once.</summary>
internal sealed class TrialHits(ObservedTraffic traffic, Assets assets)
{
    private readonly HashSet<ObservedFlow> _flows = [];
    private readonly HashSet<ObservedLogin> _logins = [];

    private readonly List<(ObservedFlow Seen, AddressRange From, AddressRange To)> _allFlows =
        [.. traffic.Flows.Select(seen => (seen, RangeOf(seen.Source), RangeOf(seen.Destination)))];

    private readonly List<(ObservedLogin Seen, AddressRange From, List<AddressRange> To)> _sshLogins =
    [
        .. traffic.Logins.Where(seen => seen is { Source: not null, Service: "sshd" or "dropbear" })
            .Select(seen => (seen, RangeOf(seen.Source!.Value), AddressesOf(seen.Host, assets))),
    ];

    /// <summary>Gets the ends of flows between which no connection was logged on any port.</summary>
    public SortedSet<string> UnseenPaths { get; } = new(StringComparer.Ordinal);

    /// <summary>Gets the hosts of unknown address to which a restricted source logged in.</summary>
    public SortedSet<string> UnknownHosts { get; } = new(StringComparer.Ordinal);

    public IEnumerable<ConnectionHit> Connections => _flows.OrderByDescending(one => one.Count).Select(one =>
        new ConnectionHit($"{one.Source}", $"{one.Destination}", one.Protocol.Length > 0 ? one.Protocol : null, one.Port, one.Count));

    public IEnumerable<LoginHit> Logins => _logins.OrderByDescending(one => one.Count)
        .Select(one => new LoginHit(one.User, one.Source?.ToString(), one.Host, one.Service, one.Count));

    public TrialCommand Restrict(Flow flow)
    {
        var onPath = _allFlows.FindAll(one => flow.From.Contains(one.From) && flow.To.Contains(one.To));
        var flows = onPath.Select(one => one.Seen).Where(seen => Covers(flow.Ports, seen)).ToList();
        var fromSource = CoversSsh(flow) ? _sshLogins.FindAll(one => flow.From.Contains(one.From)) : [];
        var logins = fromSource.Where(one => flow.To.Prefix == 0 || one.To.Exists(flow.To.Overlaps)).Select(one => one.Seen).ToList();
        _flows.UnionWith(flows);
        _logins.UnionWith(logins);
        if (onPath.Count == 0) UnseenPaths.Add($"from {flow.From} to {flow.To}");
        if (flow.To.Prefix > 0) UnknownHosts.UnionWith(fromSource.Where(one => one.To.Count == 0).Select(one => one.Seen.Host));
        var count = flows.Sum(one => one.Count) + logins.Sum(one => one.Count);
        return new("restrict", flow.ToString(), count > 0 || (onPath.Count > 0 && flow.Ports != PortRange.Other) ? count : null);
    }

    public TrialCommand Suspend(string account, bool areLoginsLogged)
    {
        var logins = traffic.Logins.Where(one => one.User.Equals(account, StringComparison.OrdinalIgnoreCase)).ToList();
        _logins.UnionWith(logins);
        return new("suspend", account, areLoginsLogged || logins.Count > 0 ? logins.Sum(one => one.Count) : null);
    }
}

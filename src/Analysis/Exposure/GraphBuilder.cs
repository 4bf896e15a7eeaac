using Massif.Analysis.Inventory;
using Massif.Analysis.Traffic;
using Massif.Cep;
using Massif.Events;
using Massif.Query;
using static Massif.Analysis.Exposure.AttackGraph;

namespace Massif.Analysis.Exposure;

/// <summary>Translates a network into an attack graph.</summary>
/// <remarks>
/// Groups of hosts are connected through hub nodes, which keeps the number of edges linear. A hypothetical cut may apply to only some hosts
/// of a group, so a group has one hub for each combination of cuts among its hosts.
/// </remarks>
internal sealed class GraphBuilder
{
    private const double LoginFromRoot = 0.8;
    private readonly NetworkModel _model;
    private readonly ChangeSet _changes;
    private readonly List<Edge> _edges = [];
    private readonly Dictionary<string, int> _fixes = new() { [""] = 0 };
    private readonly Dictionary<Vulnerability, Exploit?> _exploits = [];
    private readonly Dictionary<(string Protocol, int Port, bool IsAdjacent), int>[] _services;
    private readonly Dictionary<string, List<Source>> _zones = [];
    private readonly Dictionary<(ZoneReach Reach, int Cuts), int> _entrances = [];
    private int _nodes;

    public GraphBuilder(NetworkModel model, Scenario scenario)
    {
        (_model, _changes, _nodes) = (model, new(model, scenario.Changes), model.Hosts.Count * NodesPerHost);
        _services = [.. model.Hosts.Select(host => AddHost(host, scenario.Profile))];
        foreach (var zone in model.Zones) AddZone(zone);
        foreach (var host in model.Hosts) AddScans(host);
        foreach (var flow in model.Traffic.Flows) AddFlow(flow);
        foreach (var login in model.Traffic.Logins) AddLogin(login);
        AddTrusts();
        foreach (var route in _changes.Opened) AddOpened(route);
    }

    /// <summary>Gets the zones of which any data says what they reach.</summary>
    public HashSet<string> Described { get; } = [];

    /// <summary>Returns the node of an attacker who is connected to a zone, but controls none of its hosts.</summary>
    public int NodeOf(string zone) => _zones[zone][0].Node;

    public AttackGraph Build() => new(_nodes, _edges);

    private static string Times(long count) => count == 1 ? "once" : $"{count:N0} times";

    private Dictionary<(string, int, bool), int> AddHost(NetworkHost host, AttackerProfile profile)
    {
        var services = new Dictionary<(string, int, bool), int>();
        _edges.Add(new(Root(host), User(host)));
        _edges.Add(new(User(host), User(host))); // Access to a host is a goal, and must not count as a dead end.
        _edges.Add(new(Contact(host), Root(host), host.IsAssessed ? EdgeKind.ZeroDay : EdgeKind.Unassessed, "no vulnerability scan"));
        _edges.Add(new(User(host), Contact(host), Evidence: "same host"));
        foreach (var finding in _changes.FindingsOf(host))
        {
            var flaw = finding.Vulnerability;
            if (!_exploits.TryGetValue(flaw, out var exploit)) _exploits[flaw] = exploit = Exploit.Of(flaw, profile);
            if (exploit is null) continue;
            var fix = ChangeSet.FixOf(finding);
            _fixes.TryAdd(fix, _fixes.Count);
            var (from, kind, weight) = exploit.Vector == AttackVector.Local
                ? (User(host), EdgeKind.Escalation, 1)
                : (Service(finding, exploit.Vector == AttackVector.Adjacent), EdgeKind.Exploit, finding.Port > 0 ? 1 : Exploit.Unconfirmed);
            _edges.Add(new(from, exploit.GivesRoot ? Root(host) : User(host), kind, exploit.Evidence, exploit.Weight * weight)
            {
                Draw = flaw.Id,
                Finding = finding,
                Fix = _fixes[fix],
            });
        }

        return services;

        int Service(Finding finding, bool isAdjacent)
        {
            var key = (finding.Protocol, finding.Port, isAdjacent);
            if (services.TryAdd(key, _nodes)) _edges.Add(new(User(host), _nodes++, Evidence: "same host"));
            return services[key];
        }
    }

    private void AddZone(string name)
    {
        var hubs = _zones[name] = [new(_nodes++, ChangeSet.Mask(_changes.Cuts, cut => cut.From.Zones.Contains(name)))];
        foreach (var member in _model.Members[name].Select(SourceOf))
        {
            if (!hubs.Exists(hub => hub.Cuts == member.Cuts)) hubs.Add(new(_nodes++, member.Cuts));
            _edges.Add(new(member.Node, hubs.Find(hub => hub.Cuts == member.Cuts).Node));
        }

        var zone = _model.Assets.Zones.FirstOrDefault(one => one.Name == name);
        if (_model.Members.Contains(name) || zone is { Reaches.Count: > 0 }) Described.Add(name);
        var evidence = zone is null ? $"same subnet {name}, assumed unfiltered" : $"same zone {name}";
        foreach (var hub in hubs)
        {
            if (zone is not { IsIsolated: true })
                foreach (var host in _model.Members[name]) Connect(hub, host, PortSpan.All, evidence, isAdjacent: true);
            foreach (var reach in zone?.Reaches ?? [])
            {
                var ports = new PortSpan(reach.Protocol, reach.FirstPort, reach.LastPort);
                if (!_entrances.TryGetValue((reach, hub.Cuts), out var entrance))
                {
                    _entrances[(reach, hub.Cuts)] = entrance = _nodes++;
                    foreach (var host in _model.Members[reach.Zone]) Connect(new(entrance, hub.Cuts), host, ports, "");
                }

                _edges.Add(new(hub.Node, entrance, Evidence: $"zone {name} reaches {reach.Zone} on {ports}"));
            }
        }
    }

    private void AddScans(NetworkHost host)
    {
        foreach (var scan in host.Scans)
        {
            Described.Add(scan.From);
            var ports = scan.Ports.Select(port => new PortSpan(port.Protocol, port.Number))
                .Union(scan.Findings.Where(one => one.Port > 0).Select(one => new PortSpan(one.Protocol, one.Port))).ToList();
            var evidence = $"{(ports.Count > 0 ? "open" : "assumed reachable")} from {scan.From} ({scan.Scanner}, {scan.Time:yyyy-MM-dd})";
            if (ports.Count == 0 && scan.Findings.Count > 0) ports.Add(PortSpan.Unknown);
            foreach (var hub in _zones[scan.From])
                foreach (var port in ports) Connect(hub, host, port, evidence);
        }
    }

    private void AddFlow(ObservedFlow flow)
    {
        if (_model.Find(flow.Destination) is { } host && SourceOf(flow.Source) is { } source)
            Connect(source, host, new(flow.Protocol, flow.Port), $"connection logged {Times(flow.Count)}");
    }

    private void AddLogin(ObservedLogin login)
    {
        if (login is not { IsShell: true, Source: { } address }) return;
        if (_model.Find(login.Host) is not { } host || SourceOf(address) is not { } source) return;
        var port = login.Service is "sshd" or "dropbear" ? new("tcp", 22) : PortSpan.Unknown;
        var evidence = $"{login.Service} login as {login.User} logged {Times(login.Count)}";
        if (!Connect(source, host, port, evidence) || _model.Find(address) is not { } client) return;
        if (_changes.Untrusted.Exists(route => route.From.Hosts.Contains(client) && route.To.Hosts.Contains(host))) return;
        var to = login.User.Split('\\')[^1].ToLowerInvariant() is "root" or "administrator" ? Root(host) : User(host);
        var edge = new Edge(Root(client), to, EdgeKind.Login, evidence, LoginFromRoot) { Draw = $"{login.User}@{client.Name}" };
        _edges.Add(edge);
        _edges.Add(edge with { From = User(client), Weight = LoginFromRoot * Exploit.Unconfirmed });
    }

    private void AddTrusts()
    {
        var hostsOf = _model.Hosts.SelectMany(host => host.Assets, (host, asset) => (host, asset.Name))
            .ToLookup(pair => pair.Name, pair => pair.host, StringComparer.OrdinalIgnoreCase);
        foreach (var trust in _model.Assets.Trusts)
        {
            var evidence = $"trust from {trust.From} to {trust.To}{(trust.Reason.Length > 0 ? $": {trust.Reason}" : "")}";
            foreach (var group in hostsOf[trust.From].GroupBy(host => Removals(route => route.From, host)))
            {
                var hub = _nodes++;
                _edges.AddRange(group.Select(host => new Edge(trust.NeedsRoot ? Root(host) : User(host), hub)));
                _edges.AddRange(hostsOf[trust.To].Where(host => (group.Key & Removals(route => route.To, host)) == 0)
                    .Select(host => new Edge(hub, trust.GivesRoot ? Root(host) : User(host), EdgeKind.Trust, evidence)));
            }
        }

        int Removals(Func<Route, Selection> end, NetworkHost host) =>
            ChangeSet.Mask(_changes.Untrusted, route => end(route).Hosts.Contains(host));
    }

    // Cuts do not apply, so that a cut and an opening together express "only this port".
    private void AddOpened(Route route)
    {
        var hub = _nodes++;
        _edges.AddRange(route.From.Hosts.Select(User).Concat(route.From.Zones.Select(NodeOf)).Select(node => new Edge(node, hub)));
        foreach (var host in route.To.Hosts) Connect(new(hub, 0), host, route.Ports, "hypothetical connection");
    }

    /// <summary>Connects a node to the services of a host. Returns false if cuts block all the ports.</summary>
    private bool Connect(Source source, NetworkHost host, PortSpan ports, string evidence, bool isAdjacent = false)
    {
        var blocked = _changes.Blocked(source.Cuts, host);
        var isOpen = !ports.IsCoveredBy(blocked);
        if (isOpen) _edges.Add(new(source.Node, Contact(host), Evidence: evidence));
        foreach (var ((protocol, port, needsAdjacent), node) in _services[host.Index])
        {
            var isReached = port == 0 ? isOpen : ports.Has(protocol, port) && !new PortSpan(protocol, port).IsCoveredBy(blocked);
            if (isReached && (isAdjacent || !needsAdjacent)) _edges.Add(new(source.Node, node, Evidence: evidence));
        }

        return isOpen;
    }

    private Source SourceOf(NetworkHost host) => new(User(host), ChangeSet.Mask(_changes.Cuts, cut => cut.From.Hosts.Contains(host)));

    private Source? SourceOf(IpAddress address)
    {
        if (_model.Find(address) is { } host) return SourceOf(host);
        if (!AddressScope.IsPublic(address)) return null;
        Described.Add(Zone.Internet);
        return _zones[Zone.Internet][0];
    }

    /// <summary>A node that opens connections, and the mask of the cuts that apply to it.</summary>
    private readonly record struct Source(int Node, int Cuts);
}

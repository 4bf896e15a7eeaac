using Massif.Analysis.Inventory;
using Massif.Query;

namespace Massif.Analysis.Exposure;

/// <summary>The hosts and zones that a name denotes.</summary>
internal sealed record Selection(HashSet<NetworkHost> Hosts, IReadOnlyList<string> Zones);

/// <summary>The two ends and the ports of a change.</summary>
internal sealed record Route(Selection From, Selection To, PortSpan Ports);

/// <summary>Hypothetical changes, resolved against a network. A name that matches nothing is an error, never "no effect".</summary>
internal sealed class ChangeSet
{
    private const int ChangesMax = 32; // Sets of changes are bit masks.
    private readonly NetworkModel _model;
    private readonly List<Func<NetworkHost, Finding, bool>> _fixed = [];
    private readonly List<(Selection Where, Finding Finding)> _added = [];

    public ChangeSet(NetworkModel model, IReadOnlyList<NetworkChange> changes)
    {
        _model = model;
        if (changes.Count > ChangesMax) throw new ScenarioException($"At most {ChangesMax} changes can be combined.");
        foreach (var change in changes) Add(change);
    }

    public List<Route> Cuts { get; } = [];

    public List<Route> Opened { get; } = [];

    public List<Route> Untrusted { get; } = [];

    public static string FixOf(Finding finding) => finding.Fix.Length > 0 ? finding.Fix : $"Fix {finding.Vulnerability.Id}";

    /// <summary>Returns the bit mask of the routes that pass a test.</summary>
    public static int Mask(List<Route> routes, Func<Route, bool> test)
    {
        var mask = 0;
        for (var i = 0; i < routes.Count; i++) mask |= test(routes[i]) ? 1 << i : 0;
        return mask;
    }

    public IEnumerable<Finding> FindingsOf(NetworkHost host) => host.Findings.Where(finding => !_fixed.Exists(test => test(host, finding)))
        .Concat(_added.Where(one => one.Where.Hosts.Contains(host)).Select(one => one.Finding));

    /// <summary>Returns the ports of a host that a mask of cuts blocks.</summary>
    public List<PortSpan> Blocked(int cuts, NetworkHost host) =>
        cuts == 0 ? [] : [.. Cuts.Where((cut, i) => (cuts & (1 << i)) != 0 && cut.To.Hosts.Contains(host)).Select(cut => cut.Ports)];

    private static bool Same(string one, string other) => one.Equals(other, StringComparison.OrdinalIgnoreCase);

    private static bool Matches(Finding finding, string text) => Same(finding.Vulnerability.Id, text) || Same(FixOf(finding), text)
        || (text.Length > 0 && finding.Vulnerability.OtherCves.Split(' ').Any(id => Same(id, text)));

    private void Add(NetworkChange change)
    {
        var parts = change.Value.Split(',', StringSplitOptions.TrimEntries);
        switch (change.Kind, parts.Length)
        {
            case ("fix", _):
                _fixed.Add(ReadFix(change.Value.Trim()));
                break;
            case ("cut" or "open", 2 or 3):
                var ports = parts is [_, _, var text] ? PortSpan.Parse(text) : PortSpan.All;
                (change.Kind == "cut" ? Cuts : Opened).Add(new(Select(parts[0]), Select(parts[1]), ports));
                break;
            case ("untrust", 2):
                Untrusted.Add(new(Select(parts[0]), Select(parts[1]), PortSpan.All));
                if (!HasTrust(Untrusted[^1])) throw new ScenarioException($"There is no trust or login from {parts[0]} to {parts[1]}.");
                break;
            case ("vulnerability", 1 or 2):
                var port = parts is [_, var one] ? PortSpan.Parse(one) : PortSpan.Unknown;
                if (port.First != port.Last) throw new ScenarioException($"A vulnerability needs a single port, not '{parts[1]}'.");
                var vector = $"AV:{(port.First > 0 ? 'N' : 'L')}/AC:L/Au:N/C:C/I:C/A:C";
                var flaw = new Vulnerability($"hypothetical-{_added.Count + 1}", "", vector, 10, IsKnownExploited: true);
                _added.Add((Select(parts[0]), new(flaw, port.Protocol, port.First)));
                break;
            default:
                throw new ScenarioException(NetworkChange.Kinds.FirstOrDefault(kind => kind.Kind == change.Kind).Syntax is { } syntax
                    ? $"The change '{change.Kind}' takes {syntax}, not '{change.Value}'."
                    : $"Unknown kind of change '{change.Kind}'.");
        }
    }

    private bool HasTrust(Route route) =>
        _model.Assets.Trusts.Any(trust => route.From.Hosts.Overlaps(HostsOf(trust.From)) && route.To.Hosts.Overlaps(HostsOf(trust.To)))
        || _model.Traffic.Logins.Any(login => login is { IsShell: true, Source: { } source }
            && _model.Find(source) is { } from && route.From.Hosts.Contains(from)
            && _model.Find(login.Host) is { } to && route.To.Hosts.Contains(to));

    private Func<NetworkHost, Finding, bool> ReadFix(string text)
    {
        if (Exists(_model.Hosts, text)) return (_, finding) => Matches(finding, text);
        if (TrySelect(text) is { } whole) return (host, _) => whole.Hosts.Contains(host);
        var at = text.LastIndexOf('@');
        var (what, hosts) = at < 0 ? (text, []) : (text[..at], Select(text[(at + 1)..]).Hosts);
        return Exists(hosts, what)
            ? (host, finding) => hosts.Contains(host) && Matches(finding, what)
            : throw new ScenarioException($"No finding matches '{text}'. Name a vulnerability ID, the text of a fix, or a host.");

        static bool Exists(IEnumerable<NetworkHost> hosts, string what) => hosts.Any(host => host.Findings.Any(one => Matches(one, what)));
    }

    private IEnumerable<NetworkHost> HostsOf(string asset) => _model.Hosts.Where(host => host.Assets.Any(one => Same(one.Name, asset)));

    private Selection Select(string name) => TrySelect(name) ?? throw new ScenarioException($"No host, asset or zone is named '{name}'.");

    private Selection? TrySelect(string name)
    {
        if (name == "any") return new([.. _model.Hosts], _model.Zones);
        if (_model.Zones.Contains(name)) return new([.. _model.Members[name]], [name]);
        if (!_model.Assets.All.Any(asset => asset.Name == name) && _model.Find(name) is { } one) return new([one], []);
        HashSet<NetworkHost> hosts =
            [.. AssetNetwork.TryParse(name, out var network) ? _model.Hosts.Where(host => host.Addresses.Any(network.Has)) : HostsOf(name)];
        return hosts.Count > 0 ? new(hosts, []) : null;
    }
}

using Massif.Client;
using Massif.Domain;
using Massif.Hosting;
using Massif.Telemetry;

namespace Massif.Admin;

/// <summary>Every two nodes that should be linked are.</summary>
/// <remarks>Cores report their links. Those between edges and relays are in these nodes' metrics and in path reports.</remarks>
internal sealed class LinkCheck : IDomainCheck
{
    private static readonly TimeSpan MetricsTimeout = TimeSpan.FromSeconds(2);

    /// <inheritdoc />
    public string Name => "links";

    /// <inheritdoc />
    public async Task<IReadOnlyList<Finding>> RunAsync(CheckedDomain domain, CancellationToken cancel)
    {
        var seen = new Dictionary<(string, string), bool>(); // Down if one of the two ends says so.
        foreach (var (id, report) in domain.Answers)
            foreach (var peer in report.Peers) Add(seen, id, peer.Id, peer.Up);
        var others = domain.Nodes.Select(node => node.Options).OfType<NodeOptions>().Where(node => node.Role != NodeRole.Core);
        foreach (var (id, links) in await Task.WhenAll(others.Select(node => AskAsync(node, cancel))))
            foreach (var (peer, up) in links) Add(seen, id, peer, up > 0);

        var wanted = Pairs(domain.Description).ToArray();
        if (domain.Description.Edges.Any(edge => domain.Nodes.All(node => node.Id != edge.Id)) && !wanted.All(seen.ContainsKey))
        {
            // A path that works proves its first link. One that does not may be broken elsewhere.
            foreach (var path in (await domain.Client.GetPathsAsync(cancel)).Paths)
                if (path is { IsStale: false, RttMs: > 0, Path: { Working: true, Via: { } via } }) Add(seen, path.Edge, via, up: true);
        }

        var down = wanted.Where(pair => seen.TryGetValue(pair, out var up) && !up).ToArray();
        var hidden = wanted.Where(pair => !seen.ContainsKey(pair)).ToArray();
        var findings = new List<Finding>();
        foreach (var group in ByNode(down))
        {
            findings.Add(Finding.Problem(
                $"no link: {group}",
                "check that both are running and that no firewall blocks the port in domain.yaml; if a log keeps reporting a "
                + "different epoch, restart the older node with the current domain.yaml"));
        }

        if (down.Length == 0 && hidden.Length < wanted.Length) findings.Add(Finding.Ok($"{wanted.Length - hidden.Length} are up"));
        if (hidden.Length > 0)
        {
            findings.Add(Finding.NotDone(
                $"{hidden.Length} cannot be checked from this machine: {string.Join("; ", ByNode(hidden))}",
                "check massif_link_up in /metrics on the machine of the edge"));
        }

        return findings;
    }

    private static IEnumerable<(string, string)> Pairs(DomainDescription domain) =>
        from one in domain.Nodes
        from other in domain.Nodes
        where domain.Dials(one.Index, other.Index)
        select Ordered(one.Id, other.Id);

    /// <summary>Names each pair once, those of the node with the most first.</summary>
    private static IEnumerable<string> ByNode(IReadOnlyList<(string One, string Other)> pairs)
    {
        var left = pairs.ToList();
        while (left.Count > 0)
        {
            var most = left.SelectMany(pair => new[] { pair.One, pair.Other }).GroupBy(id => id).MaxBy(same => same.Count())!.Key;
            var others = left.Where(pair => pair.One == most || pair.Other == most).ToArray();
            left.RemoveAll(others.Contains);
            yield return $"{most} to {string.Join(", ", others.Select(pair => pair.One == most ? pair.Other : pair.One))}";
        }
    }

    private static void Add(Dictionary<(string, string), bool> seen, string one, string other, bool up) =>
        seen[Ordered(one, other)] = up && seen.GetValueOrDefault(Ordered(one, other), true);

    private static (string, string) Ordered(string one, string other) =>
        string.CompareOrdinal(one, other) < 0 ? (one, other) : (other, one);

    private static async Task<(string Id, IReadOnlyList<(string Peer, double Up)> Links)> AskAsync(
        NodeOptions node, CancellationToken cancel)
    {
        using var http = HttpClients.Create(MetricsTimeout);
        try
        {
            var text = await http.GetStringAsync(new Uri($"http://{node.HttpListen}/metrics"), cancel);
            return (node.Id, MetricsText.Parse(text).By("massif_link_up", "peer"));
        }
        catch (Exception e) when (e is HttpRequestException or OperationCanceledException && !cancel.IsCancellationRequested)
        {
            return (node.Id, []); // It runs on another machine, or not at all. Its neighbours then say that it has no links.
        }
    }
}

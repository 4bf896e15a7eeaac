using Massif.Domain;
using Massif.Reb.Overlay;
using Massif.Reb.Protocol;
using static System.FormattableString;

namespace Massif.Admin;

/// <summary>Reports which crashes and compromises of machines, or of sites, the domain survives.</summary>
internal sealed class LossCheck(bool ofSites) : StateCheck
{
    private readonly string _unit = ofSites ? "site" : "machine";

    /// <inheritdoc />
    public override string Name => $"{_unit}s";

    /// <inheritdoc />
    public override bool WorksWithoutReplicas => true;

    /// <inheritdoc />
    protected override IEnumerable<Finding> Look(CheckedDomain domain)
    {
        var groups = ofSites ? Machines.SitesOf(domain.Description) : Machines.Of(domain.Description.Members);
        if (groups.Count == 0) return [Finding.Ok("not in use")];
        if (domain.Description.Replicas is [var only])
            return [Finding.Ok($"{only} is the only core: the domain survives neither a crash nor a compromise of its {_unit}")];
        return string.Join(", ", domain.Description.Replicas.Except(groups.SelectMany(group => group.Cores))) is [_, ..] unplaced
            ? [Finding.NotDone($"no {_unit} is set for {unplaced}", "set it with: massif domain apply")]
            : Look(domain.Description, groups).Concat(Contradictions(domain.Description));
    }

    private static string CrashOf(int cores, Quorums quorums) =>
        cores <= quorums.Faults ? "is survived"
        : quorums.Replicas - cores >= quorums.Available ? "is survived, but agreement can pause while another core is renewed"
        : quorums.Replicas - cores >= quorums.OneCorrect ? "stops agreement, but stored evidence remains"
        : "stops agreement, and stored evidence is lost with the disks";

    private static string CompromiseOf(int cores, Quorums quorums) =>
        cores <= quorums.Faults ? "is survived"
        : quorums.Replicas - cores >= quorums.OneCorrect ? "breaks agreement and exposes stored evidence"
        : "breaks agreement, and can expose or destroy stored evidence";

    /// <summary>Returns how many groups can be lost, whichever they are, without losing more than <paramref name="spare"/>.</summary>
    private static int Tolerated(IEnumerable<int> sizes, int spare) =>
        sizes.OrderDescending().TakeWhile(size => (spare -= size) >= 0).Count();

    // Every edge has the same links, so the routes of one show which relays are in use.
    private static HashSet<NodeIndex> RelaysInUse(DomainDescription domain)
    {
        if (domain.PathFaults == 0 || domain.Edges is not [var edge, ..]) return [];
        var core = domain.Replicas[0].Index;
        var paths = new OverlayPaths(domain, edge.Index, [core], prefersRelays: true);
        return [.. Enumerable.Range(0, paths.Count).SelectMany(path => paths.Route(path, core)?.ToArray() ?? [])];
    }

    private IEnumerable<Finding> Contradictions(DomainDescription domain)
    {
        const string Advice = "correct the hosts and sites with: massif domain apply";
        foreach (var host in domain.Members.Where(node => node.Host is not null).GroupBy(node => node.Host))
        {
            if (Several(host) is { } sites)
                yield return Finding.Warning($"the host {host.Key} is declared at several sites ({sites}), which can fail with it", Advice);
        }

        var addresses = domain.Members.SelectMany(node => node.Addresses, (node, address) => (Node: node, address.Host));
        foreach (var address in addresses.GroupBy(one => one.Host, one => one.Node, StringComparer.OrdinalIgnoreCase))
        {
            if (Several(address) is not { } places) continue;
            yield return Finding.Warning(
                $"the declared {Name} {places} share the address {address.Key}: if that is one machine, they all fail together", Advice);
        }
    }

    private string? Several(IEnumerable<DomainNode> nodes) =>
        nodes.Select(node => ofSites ? node.Site : node.Host).OfType<string>().Distinct().ToList() is [_, _, ..] places
            ? string.Join(", ", places)
            : null;

    private IEnumerable<Finding> Look(DomainDescription domain, List<FailureGroup> groups)
    {
        var (quorums, relays) = (domain.Quorums, RelaysInUse(domain));
        var crowded = groups.FindAll(group => group.Cores.Count > (ofSites ? quorums.Faults : 1));
        foreach (var (name, cores) in crowded.Select(group => (group.Name, group.Cores)))
        {
            yield return Finding.Warning(
                $"{string.Join(", ", cores)} share the {_unit} {name}: its crash {CrashOf(cores.Count, quorums)}; " +
                $"its compromise {CompromiseOf(cores.Count, quorums)}",
                $"{(ofSites ? "give each site at most f cores" : "give each core its own machine")}; see docs/operate/resilience.md");
        }

        var sizes = groups.ConvertAll(group => group.Cores.Count);
        if (Tolerated(sizes, quorums.Faults) is > 0 and var compromised)
        {
            var crashed = Tolerated(sizes, quorums.Replicas - quorums.Available);
            var destroyed = Tolerated(sizes, quorums.Replicas - quorums.OneCorrect);
            yield return Finding.Ok(
                Invariant($"agreement survives the crash of any {crashed} of {groups.Count}") +
                (crashed > compromised ? Invariant($" ({compromised} during renewals)") : "") +
                Invariant($", stored evidence of any {destroyed}; both survive the compromise of any {compromised}"));
        }
        else if (string.Join(", ", groups.Except(crowded).Select(group => group.Name)) is [_, ..] others)
        {
            yield return Finding.Ok($"agreement and stored evidence survive the crash or compromise of one of: {others}");
        }

        var paths = groups.ConvertAll(group => group.Nodes.Count(node => relays.Contains(node.Index)));
        if (paths.Sum() < relays.Count)
            yield return Finding.NotDone($"paths: a relay has no {_unit}", "set it with: massif domain apply");
        else if (relays.Count > 0 && Tolerated(paths, domain.PathFaults) is > 0 and var lost)
            yield return Finding.Ok(Invariant($"paths survive the crash or compromise of any {lost}"));
        // PathCheck reports relays that share a machine.
        foreach (var (site, count) in groups.Zip(paths).Where(one => ofSites && one.Second > domain.PathFaults))
        {
            yield return Finding.Warning(
                Invariant($"the crash or compromise of {site.Name} affects {count} paths: more than t = {domain.PathFaults}"),
                "give each site at most t relays");
        }

        var ends = groups.SelectMany(
            group => group.Nodes.Where(node => node.Role is NodeRole.Edge or NodeRole.Gateway), (group, node) => $"{node} ({group.Name})");
        if (string.Join(", ", ends) is [_, ..] names) yield return Finding.Ok($"not replicated, and lost with their {_unit}: {names}");
    }
}

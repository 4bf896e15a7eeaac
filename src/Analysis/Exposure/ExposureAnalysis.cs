using static Massif.Analysis.Exposure.AttackGraph;

namespace Massif.Analysis.Exposure;

/// <summary>Answers questions about the attack graph of one network in one scenario. Deterministic and thread-safe.</summary>
public sealed class ExposureAnalysis
{
    /// <summary>The default size of a plan.</summary>
    public const int FixesDefault = 5;

    private const int SmallNetwork = 5_000; // Hosts, findings and logins.
    private const double UnassessedCost = 1e6; // More than any path of known steps.
    private readonly string? _gap; // Set if nothing is known about the start, so that the absence of a path means nothing.
    private readonly AttackGraph _all, _known;
    private readonly Dictionary<int, string> _starts;
    private readonly List<NetworkHost> _targets;
    private readonly (int Report, int Search) _trials;

    /// <summary>Builds the graph.</summary>
    /// <exception cref="ScenarioException">The scenario does not fit the network.</exception>
    public ExposureAnalysis(NetworkModel model, Scenario scenario)
    {
        var builder = new GraphBuilder(model, scenario);
        (Model, _all) = (model, builder.Build());
        _known = _all.Where(edge => edge.IsKnown);
        if (scenario.From is { } name && !model.Zones.Contains(name))
        {
            Origin = model.Find(name) ?? throw new ScenarioException($"No scan, asset or log identifies a host or zone '{name}'.");
            _starts = new() { [Root(Origin)] = Origin.Name };
            if (Origin.Addresses.Count == 0) _gap = $"The address of {Origin.Name} is unknown, and so is what it can connect to.";
        }
        else
        {
            var zones = scenario.From is { } zone ? [zone] : scenario.Profile == AttackerProfile.Insider ? model.Zones : model.Outside;
            _starts = zones.ToDictionary(builder.NodeOf);
            if (!builder.Described.Overlaps(zones)) _gap = $"No scan, zone or log shows what is open from {ExposureText.Some(zones)}.";
        }

        _targets = [.. model.Hosts.Where(host => host.Worth > 0 && host != Origin)];
        var size = model.Hosts.Count + model.Scans.Sum(scan => scan.Findings.Count) + model.Traffic.Logins.Count;
        _trials = size <= SmallNetwork ? (16_384, 16_384) : (4_096, 512);
    }

    /// <summary>Gets the host on which the attacker starts; null for a start in zones.</summary>
    public NetworkHost? Origin { get; }

    /// <summary>Gets the network.</summary>
    public NetworkModel Model { get; }

    /// <summary>Returns the gaps in the data, including those about the starting point.</summary>
    public IEnumerable<string> Warnings(DateTimeOffset now) => Model.Warnings(now).Append(_gap).OfType<string>();

    /// <summary>Returns the score and the best path of every target.</summary>
    public ExposureReport Paths()
    {
        int[] starts = [.. _starts.Keys];
        var (draws, possible) = (new Draws(_trials.Report), _all.Where(edge => edge.Kind != EdgeKind.ZeroDay));
        var (known, worst) = (new Sampler(_known, starts, draws).Run(), new Sampler(possible, starts, draws).Run());
        var best = new PathTree(possible, starts, Cost);
        var unknowns = new PathTree(_all, starts, edge => edge.IsKnown ? 0 : 1);
        var steps = new Dictionary<int, AttackStep>();
        var targets = _targets.Select(Describe);
        return new([.. targets.OrderByDescending(one => (one.Host.Worth * one.Score ?? 0, one.Host.Worth * one.WorstScore))]);

        TargetExposure Describe(NetworkHost host)
        {
            var (user, isCovered) = (User(host), host.IsAssessed && _gap is null);
            double? Score(int node) => known.Score(node) > 0 || (isCovered && worst.Score(node) == 0) ? known.Score(node) : null;
            return new(
                host, Score(user), Score(Root(host)), isCovered ? worst.Score(user) : 1,
                unknowns.Reaches(user) ? (int)unknowns.Costs[user] : null, StepsTo(best, user, steps));
        }
    }

    /// <summary>Returns the fixes that together remove the most risk; fewer than requested if more would not help.</summary>
    public IReadOnlyList<PlannedFix> Fixes(int count = FixesDefault, CancellationToken cancel = default)
    {
        int[] starts = [.. _starts.Keys];
        var fixes = new FixSearch(_known, starts, _targets, new(_trials.Search), cancel).Find(count);
        var (sampler, plan) = (new Sampler(_known, starts, new(_trials.Report)), new List<PlannedFix>());
        var worst = new Sampler(_all.Where(edge => edge.Kind != EdgeKind.ZeroDay), starts, new(_trials.Report));
        foreach (var fix in fixes)
        {
            var edges = Array.FindAll(_known.Edges, edge => edge.Fix == fix);
            var flaws = edges.OrderByDescending(edge => edge.Weight).Select(edge => edge.Finding!.Vulnerability).ToList();
            worst.Run([.. fixes.Take(plan.Count + 1)]);
            plan.Add(new(
                ChangeSet.FixOf(edges[0].Finding!),
                [.. edges.Select(edge => HostOf(edge.To)!.Name).Distinct().Order(StringComparer.Ordinal)],
                [.. flaws.Select(flaw => flaw.Id).Distinct()],
                plan is [.., var last] ? last.RiskAfter : sampler.Run().Risk(_targets),
                sampler.Run([.. fixes.Take(plan.Count + 1)]).Risk(_targets),
                _targets.Sum(host => host.Worth * (host.IsAssessed && _gap is null ? worst.Score(User(host)) : 1)))
            {
                KnownExploited = [.. flaws.Where(flaw => flaw.IsKnownExploited).Select(flaw => flaw.Id).Distinct()],
                Epss = flaws.Max(flaw => flaw.Epss),
            });
        }

        return plan;
    }

    /// <summary>Returns the best single step from root on a host to each other host: by weight and worth, the unknown ones last.</summary>
    public IReadOnlyList<AttackStep> Next(NetworkHost host)
    {
        var tree = new PathTree(_all, [Root(host)], edge => (HostOf(edge.From) ?? host) == host ? Cost(edge) : double.PositiveInfinity);
        return
        [
            .. Model.Hosts.Where(other => other != host)
                .Select(other => tree.Costs[Root(other)] <= tree.Costs[User(other)] ? Root(other) : User(other))
                .Where(tree.Reaches).Select(node => StepsTo(tree, node, [])[^1])
                .OrderByDescending(step => (step.Weight * Math.Max(step.To.Worth, 0.5) ?? 0, step.To.Worth)),
        ];
    }

    private static double Cost(Edge edge) =>
        edge.IsKnown ? PathTree.Difficulty(edge) : edge.Kind == EdgeKind.Unassessed ? UnassessedCost : double.PositiveInfinity;

    /// <summary>Returns the host to which a node gives user or root access; null for other nodes.</summary>
    private NetworkHost? HostOf(int node) =>
        Model.Hosts.ElementAtOrDefault(node / NodesPerHost) is { } host && node != Contact(host) ? host : null;

    private List<AttackStep> StepsTo(PathTree tree, int node, Dictionary<int, AttackStep> shared)
    {
        var (steps, from, reach) = (new List<AttackStep>(), (string?)null, "");
        foreach (var edge in tree.PathTo(node))
        {
            if (HostOf(edge.From) is { } host) (from, reach) = (host.Name, "");
            from ??= _starts[edge.From];
            if (edge.Kind == EdgeKind.Implied) reach += edge.Evidence;
            else steps.Add(shared.TryGetValue(edge.To, out var step) ? step : shared[edge.To] = StepOf(edge, from, reach));
        }

        return steps;
    }

    private AttackStep StepOf(Edge edge, string from, string reach)
    {
        var evidence = edge.Evidence;
        if (edge.Finding is { } finding)
        {
            var where = edge.Kind == EdgeKind.Escalation ? "locally"
                : finding.Port > 0 ? $"on {finding.Protocol}/{finding.Port}" : "on an unknown port";
            evidence = $"{finding.Vulnerability.Id} {where} ({evidence})";
        }

        if (reach.Length > 0) evidence += $"; {reach}";
        var (to, kind) = (HostOf(edge.To)!, edge.Kind.ToString().ToLowerInvariant());
        return edge.IsKnown
            ? new(from, to, kind, edge.To == Root(to) ? "root" : "user", edge.Weight, edge.Finding, evidence)
            : new(from, to, "unknown", null, null, null, evidence);
    }
}

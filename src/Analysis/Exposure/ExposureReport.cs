namespace Massif.Analysis.Exposure;

/// <summary>One move of an attacker.</summary>
/// <param name="From">The name of the host or zone where the attacker is.</param>
/// <param name="To">The attacked host.</param>
/// <param name="Kind"><c>exploit</c>, <c>escalation</c>, <c>login</c>, <c>trust</c>, or <c>unknown</c> for an unassessed host.</param>
/// <param name="Gains"><c>user</c> or <c>root</c>; null if unknown.</param>
/// <param name="Weight">From 0 to 1; null if unknown.</param>
/// <param name="Finding">The finding that it exploits, if any.</param>
/// <param name="Evidence">The data that the step rests on.</param>
public sealed record AttackStep(
    string From, NetworkHost To, string Kind, string? Gains, double? Weight, Inventory.Finding? Finding, string Evidence)
{
    /// <summary>Gets the vulnerability's ID, or else the kind.</summary>
    public string Label => Finding?.Vulnerability.Id ?? Kind;
}

/// <summary>How exposed one target is.</summary>
/// <param name="Host">The target.</param>
/// <param name="Score">The share of trials in which the attacker gains access; null if there is no known path and data is missing.</param>
/// <param name="RootScore">The same for root access.</param>
/// <param name="WorstScore">The score if every host without a vulnerability scan is vulnerable.</param>
/// <param name="UnknownsNeeded">The fewest unknown vulnerabilities that open a path; null if no known connection leads there.</param>
/// <param name="Steps">The best known path, or else the best through unassessed hosts; empty if there is neither.</param>
public sealed record TargetExposure(
    NetworkHost Host, double? Score, double? RootScore, double WorstScore, int? UnknownsNeeded, IReadOnlyList<AttackStep> Steps)
{
    /// <summary>Gets <c>reachable</c>, <c>unknown</c> or <c>no_known_path</c>.</summary>
    public string Status => Score is null ? "unknown" : Score > 0 ? "reachable" : "no_known_path";
}

/// <summary>The exposure of all targets, highest risk first.</summary>
public sealed record ExposureReport(IReadOnlyList<TargetExposure> Targets)
{
    /// <summary>Gets the sum of worth times score over the known paths.</summary>
    public double Risk => Targets.Sum(target => target.Host.Worth * (target.Score ?? 0));

    /// <summary>Gets the risk if everything that was not scanned is vulnerable.</summary>
    public double WorstRisk => Targets.Sum(target => target.Host.Worth * target.WorstScore);

    /// <summary>Pairs each target with its exposure in another scenario of the same network and start, largest change first.</summary>
    public IReadOnlyList<TargetChange> Since(ExposureReport before) =>
    [
        .. Targets.Join(before.Targets, one => one.Host, one => one.Host, (after, earlier) => new TargetChange(earlier, after))
            .OrderByDescending(pair => pair.After.Host.Worth * Math.Abs((pair.After.Score ?? 0) - (pair.Before.Score ?? 0))),
    ];
}

/// <summary>One target without and with hypothetical changes.</summary>
public sealed record TargetChange(TargetExposure Before, TargetExposure After)
{
    /// <summary>Gets whether any figure differs.</summary>
    public bool IsChanged => Before with { Steps = After.Steps } != After;
}

/// <summary>One fix of a plan. Both risks assume that the preceding fixes are applied.</summary>
public sealed record PlannedFix(
    string Fix, IReadOnlyList<string> Hosts, IReadOnlyList<string> Vulnerabilities, double RiskBefore, double RiskAfter,
    double WorstAfter)
{
    /// <summary>Gets those of its vulnerabilities that the KEV catalog lists.</summary>
    public IReadOnlyList<string> KnownExploited { get; init; } = [];

    /// <summary>Gets the highest EPSS probability of its vulnerabilities; null if none has one.</summary>
    public double? Epss { get; init; }
}

using Massif.Events;

namespace Massif.Analysis.Exposure;

/// <summary>Renders results for the command line, the console and Graphviz.</summary>
public static class ExposureText
{
    /// <summary>The explanation of an empty plan.</summary>
    public const string NoFixes =
        "No set of fixes was found that lowers the risk. No path is known, or the paths use logins, trusts or too many alternatives.";

    /// <summary>The explanation of an empty inventory.</summary>
    public const string NoScans = "No scan has been imported. Import one with: massif scan import FILE --from ZONE";

    private const int NamesMax = 5;
    private const double Precision = 0.005;

    /// <summary>Lists the first names, and counts the rest.</summary>
    public static string Some(IReadOnlyList<string> names) =>
        string.Join(", ", names.Take(NamesMax)) + (names.Count > NamesMax ? $" and {names.Count - NamesMax:N0} more" : "");

    /// <summary>Formats a score or weight, without rounding a small one to 0.</summary>
    public static string Score(double? score) => score switch { null => "unknown", > 0 and < 0.01 => "<0.01", _ => $"{score:0.00}" };

    /// <summary>Describes a target's score, and what limits its meaning.</summary>
    public static string Verdict(TargetExposure target)
    {
        var gap = target.Host.IsAssessed ? null : target.Host.AssessedAt is not null ? "only partly scanned"
            : target.Host.Scans.Count > 0 ? "only its ports were scanned" : "not scanned";
        return target.Score switch
        {
            null when gap is not null && target.Steps.Count > 0 => $"unknown: {gap}, and connections lead to it",
            null => $"unknown: {gap ?? (target.Steps.Count > 0 ? "depends on unscanned hosts" : "no data about the starting point")}",
            0 when target.UnknownsNeeded is { } count => $"no known path; needs {count} unknown vulnerabilit{(count == 1 ? "y" : "ies")}",
            0 => "no known path or connection",
            _ when gap is not null => $"score at least {Score(target.Score)}; {gap}",
            _ => $"score {Score(target.Score)}" + (target.RootScore > 0 ? $", as root {Score(target.RootScore)}" : "")
                + (Score(target.WorstScore) == Score(target.Score) ? "" : $", up to {Score(target.WorstScore)} with unknown hosts"),
        };
    }

    /// <summary>Says what KEV and EPSS know about the vulnerabilities that a fix removes.</summary>
    public static string Reasons(PlannedFix fix)
    {
        var reasons = new List<string>();
        if (fix.KnownExploited.Count > 0) reasons.Add($"Known to be exploited: {Some(fix.KnownExploited)}.");
        if (fix.Epss is { } epss) reasons.Add($"Probability of exploitation within 30 days: {epss:0.###%}.");
        return reasons.Count > 0 ? string.Join(' ', reasons) : "Not rated by KEV or EPSS.";
    }

    /// <summary>Summarizes the effect of hypothetical changes.</summary>
    public static string Effect(ExposureReport before, ExposureReport after) =>
        $"With these changes, the risk goes from {Risk(before.Risk, before.WorstRisk)} to {Risk(after.Risk, after.WorstRisk)}"
        + (before.Risk > 0 && after.WorstRisk - after.Risk < Precision ? $" ({(after.Risk / before.Risk) - 1:+0%;-0%;0%})." : ".");

    /// <summary>Formats a risk, as a range if gaps in the scans could raise it.</summary>
    public static string Risk(double known, double worst) =>
        worst - known < Precision ? $"{known:N2}" : $"{known:N2} (up to {worst:N2} with unknown hosts)";

    /// <summary>Names a host with its address, asset and worth.</summary>
    public static string Title(NetworkHost host)
    {
        string?[] facts = [host.Address, host.Assets is [var asset, ..] ? asset.Name : null, host.Worth > 0 ? $"worth {host.Worth}" : null];
        var details = string.Join(", ", facts.Where(fact => fact is not null && fact != host.Name));
        return details.Length > 0 ? $"{host.Name} ({details})" : host.Name;
    }

    /// <summary>Describes a step without its evidence.</summary>
    public static string Move(AttackStep step) =>
        $"{step.From} -> {step.To.Name}{(step.Gains is null ? "" : $" as {step.Gains}")}, {Score(step.Weight)}";

    /// <summary>Returns the lines of a DOT graph of the targets' paths. What is unknown is dashed.</summary>
    public static IEnumerable<string> Dot(IReadOnlyList<TargetExposure> targets) =>
    [
        "digraph exposure {",
        "  rankdir=LR;",
        .. targets.Select(target => $"  {Quote(target.Host.Name)} [shape=box, label={Quote(Title(target.Host), Verdict(target))}"
            + $"{Style(target.Score)}];"),
        .. targets.SelectMany(target => target.Steps).Distinct().Select(step => $"  {Quote(step.From)} -> {Quote(step.To.Name)} "
            + $"[label={Quote(step.Label)}, tooltip={Quote(step.Evidence)}{Style(step.Weight)}];"),
        "}",
    ];

    private static string Style(double? score) => score is null ? ", style=dashed" : "";

    private static string Quote(params string[] lines) => '"' + string.Join("\\n", lines.Select(line => EventText.Printable(line)
        .Replace("\\", "\\\\", StringComparison.Ordinal).Replace("\"", "\\\"", StringComparison.Ordinal))) + '"';
}

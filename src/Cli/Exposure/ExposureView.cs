using System.CommandLine;
using Massif.Analysis.Exposure;
using Massif.Analysis.Inventory;

namespace Massif.Cli;

/// <summary>Prints the results of <c>massif exposure</c>.</summary>
internal sealed class ExposureView(ParseResult parse, bool isJson, int limit)
{
    /// <summary>Prints each target with its path.</summary>
    public void Paths(ExposureReport report) => Print(
        report.Targets, Json, target => [$"{ExposureText.Title(target.Host)}: {ExposureText.Verdict(target)}", .. Lines(target.Steps)]);

    /// <summary>Prints the paths for Graphviz.</summary>
    public void Dot(ExposureReport report)
    {
        foreach (var line in ExposureText.Dot([.. report.Targets.Take(limit)])) parse.InvocationConfiguration.Output.WriteLine(line);
        NoteOmitted(report.Targets.Count);
    }

    /// <summary>Prints next steps.</summary>
    public void Next(IReadOnlyList<AttackStep> steps) => Print(steps, Json, step => [$"{ExposureText.Move(step)}: {step.Evidence}"]);

    /// <summary>Prints a plan.</summary>
    public void Fixes(IReadOnlyList<PlannedFix> plan, RatingDates ratings) => Print(
        plan,
        fix => new
        {
            fix = fix.Fix,
            hosts = fix.Hosts,
            vulnerabilities = fix.Vulnerabilities,
            risk_before = Round(fix.RiskBefore),
            risk_after = Round(fix.RiskAfter),
            worst_risk_after = Round(fix.WorstAfter),
            known_exploited = fix.KnownExploited,
            epss = fix.Epss,
            kev_date = RatingDates.DayOf(ratings.Kev),
            epss_date = RatingDates.DayOf(ratings.Epss),
        },
        fix =>
        [
            $"Risk {fix.RiskBefore:N2} -> {ExposureText.Risk(fix.RiskAfter, fix.WorstAfter)}: {fix.Fix}",
            $"  {ExposureText.Some(fix.Vulnerabilities)} on {ExposureText.Some(fix.Hosts)}",
            $"  {ExposureText.Reasons(fix)}",
        ]);

    /// <summary>Prints the effect of changes. JSON includes the unaffected targets.</summary>
    public void Changes(ExposureReport before, ExposureReport after)
    {
        if (!isJson) parse.InvocationConfiguration.Output.WriteLine(ExposureText.Effect(before, after));
        Print(
            [.. after.Since(before).Where(change => isJson || change.IsChanged)],
            change => new { target = change.After.Host.Name, before = Json(change.Before), after = Json(change.After) },
            change =>
            [
                $"{ExposureText.Title(change.After.Host)}: {ExposureText.Verdict(change.After)}",
                $"  before: {ExposureText.Verdict(change.Before)}",
                .. Lines(change.After.Steps),
            ]);
    }

    private static IEnumerable<string> Lines(IEnumerable<AttackStep> steps) =>
        steps.Select((step, index) => $"  {index + 1}. {ExposureText.Move(step)}: {step.Evidence}");

    private static double? Round(double? value) => value is { } known ? Math.Round(known, 4) : null;

    private static object Json(TargetExposure target) => new
    {
        target = target.Host.Name,
        addresses = target.Host.Addresses.Select(address => address.ToString()),
        asset = target.Host.Assets is [var asset, ..] ? asset.Name : null,
        worth = target.Host.Worth,
        status = target.Status,
        score = Round(target.Score),
        root_score = Round(target.RootScore),
        worst_score = Round(target.WorstScore),
        unknowns_needed = target.UnknownsNeeded,
        coverage = target.Host.Coverage,
        assessed_at = target.Host.AssessedAt?.UtcDateTime,
        steps = target.Steps.Select(Json),
    };

    private static object Json(AttackStep step) => new
    {
        from = step.From,
        to = step.To.Name,
        address = step.To.Address,
        kind = step.Kind,
        gains = step.Gains,
        weight = Round(step.Weight),
        vulnerability = step.Finding?.Vulnerability.Id,
        port = step.Finding is { Port: > 0 } finding ? $"{finding.Protocol}/{finding.Port}" : null,
        evidence = step.Evidence,
    };

    private void Print<T>(IReadOnlyList<T> items, Func<T, object> json, Func<T, string[]> text)
    {
        foreach (var item in items.Take(limit))
        {
            if (isJson) Output.PrintJson(parse, json(item));
            else foreach (var line in text(item)) parse.InvocationConfiguration.Output.WriteLine(Output.Printable(line));
        }

        NoteOmitted(items.Count);
    }

    private void NoteOmitted(int count)
    {
        if (count > limit) parse.InvocationConfiguration.Error.WriteLine($"{count - limit:N0} more are not shown; raise --limit.");
    }
}

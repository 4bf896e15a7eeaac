using Massif.Contracts;
using Massif.Domain;
using static System.FormattableString;

namespace Massif.Admin;

/// <summary>Every scheduled report is sent on time.</summary>
internal sealed class ReportCheck : IDomainCheck
{
    /// <inheritdoc />
    public string Name => "reports";

    /// <inheritdoc />
    public async Task<IReadOnlyList<Finding>> RunAsync(CheckedDomain domain, CancellationToken cancel)
    {
        if (!domain.Description.Has(Feature.ScheduledReports) || domain.Client.Options.IsRestricted) return [];
        // Other checks report cores that do not respond or agree.
        if (await domain.Client.QueryAsync(ReportApi.List, Empty.Value, cancel) is not { Reports: [_, ..] reports }) return [];
        var findings = new List<Finding>();
        foreach (var report in reports)
        {
            if (report.ProblemAt(TimeProvider.System.GetUtcNow()) is { } problem)
                findings.Add(Finding.Problem($"{report.Definition.Name}: {problem.TrimEnd('.')}", "massif report ls"));
        }

        return findings.Count > 0 ? findings : [Finding.Ok(Invariant($"no scheduled report is late ({reports.Count} in all)"))];
    }
}

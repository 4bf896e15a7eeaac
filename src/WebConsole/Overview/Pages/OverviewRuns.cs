namespace Massif.WebConsole.Overview.Pages;

/// <summary>Runs the overview dashboard once a minute for all browsers whose visitors may see the same channels.</summary>
internal sealed class OverviewRuns(TimeProvider time)
{
    private const int MaxRuns = 100;
    private static readonly TimeSpan MaxAge = TimeSpan.FromMinutes(1), RetryAge = TimeSpan.FromSeconds(5);
    private readonly Dictionary<string, DashboardRun> _runs = [];
    private readonly Lock _gate = new();

    /// <summary>Gets the panels. The page has live numbers of its own.</summary>
    public static IReadOnlyList<Panel> Panels { get; } =
    [
        .. Dashboard.Parse("overview", ShippedDashboards.Find(ShippedDashboards.Overview)!.Text, new())!.Panels
            .Where(panel => panel.Chart != PanelChart.Number),
    ];

    /// <summary>Returns the latest run for a channel limit, and starts one if that is outdated.</summary>
    public DashboardRun Get(string? limit, UserDashboards dashboards)
    {
        lock (_gate)
        {
            var now = time.GetUtcNow();
            if (_runs.TryGetValue(limit ?? "", out var run) && (!IsDone(run) || now - run.Span.Until < AgeLimit(run))) return run;
            if (_runs.Count == MaxRuns) _runs.Clear();
            run = _runs[limit ?? ""] = dashboards.Run(new(now.AddDays(-1), now), filter: null, own: null, default);
            foreach (var panel in Panels) _ = run.ResultAsync(panel);
            return run;
        }
    }

    private static bool IsDone(DashboardRun run) => Panels.All(panel => run.ResultAsync(panel).IsCompleted);

    // A domain that has just started should show its first events soon.
    private static TimeSpan AgeLimit(DashboardRun run) =>
        run.ResultAsync(Panels[0]) is { IsCompletedSuccessfully: true, Result.Total: > 0 } ? MaxAge : RetryAge;
}

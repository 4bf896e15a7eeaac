using Massif.Admin;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.WebConsole.Access;

namespace Massif.WebConsole;

/// <summary>Finds and runs dashboards for a visitor.</summary>
internal sealed class UserDashboards(UserClient client, UserWatch watch, ConsoleContext context)
{
    /// <summary>The error if the workspace cannot be read.</summary>
    public const string Unavailable = "Fewer than f + 1 cores agree on the team's dashboards.";

    private const int MaxPolls = 300;
    private static readonly TimeSpan PollDelay = TimeSpan.FromMilliseconds(100);

    /// <summary>Returns a dashboard's item, or why there is none.</summary>
    public async Task<(WorkspaceItem? Item, string? Error)> FindAsync(string name) =>
        ShippedDashboards.Find(name) is { } shipped ? (shipped, null)
        : await WorkspaceOperations.ReadAsync(context, default) is not { } team ? (null, Unavailable)
        : team.Find(WorkspaceItemType.Dashboard, name) is { } item ? (item, null)
        : (null, $"The dashboard {name} does not exist, or you cannot view it.");

    /// <summary>Creates a run.</summary>
    public DashboardRun Run(SearchSpan span, string? filter, CancellationToken cancel) =>
        new(new(client, context.Domain?.FeatureLevel ?? FeatureLevels.Newest, () => AlarmsAsync(cancel)), span, filter, cancel);

    /// <summary>Returns the alarms, or null if they are unknown. Waits for a console that has just started to load them.</summary>
    public async Task<(IReadOnlyList<AlarmInfo>? All, long Evicted)> AlarmsAsync(CancellationToken cancel)
    {
        for (var poll = 0; poll < MaxPolls && watch.Now is { Alarms: null, IsUnreached: false }; poll++)
            await Task.Delay(PollDelay, cancel);
        var now = watch.Now;
        return (now.IsUnreached ? null : now.Alarms?.Where(_ => true), now.AlarmNews?.Dropped ?? 0);
    }
}

using Massif.Admin;
using Massif.Client;
using Massif.Configuration;
using Massif.Contracts;
using Massif.WebConsole.Access;

namespace Massif.WebConsole;

/// <summary>Finds, extends and runs dashboards for a visitor.</summary>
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

    /// <summary>Adds a panel to a dashboard of the team, or to a new one if there is a title for it. Returns the error, if any.</summary>
    public async Task<string?> AddAsync(Panel panel, string name, string? newTitle)
    {
        if (panel.Check() is var (key, message)) return $"{key}: {message}";
        if (name.Length == 0) return "The dashboard's title needs a letter from A to Z or a digit, from which its URL is made.";
        var ((item, error), errors) = (await FindAsync(name), new ConfigErrors());
        if (newTitle is null && item is null) return error;
        if (item is not null && (newTitle is not null || item.Version == 0)) return $"The dashboard {name} exists. Choose another title.";
        if ((item is null ? new(newTitle!, "", []) : Dashboard.Parse(name, item.Text, errors)) is not { } before)
            return errors.Items[0].Explain();
        var yaml = (before with { Panels = [.. before.Panels, panel] }).ToYaml();
        if (Dashboard.Parse(name, yaml, errors) is null) return errors.Items[0].Explain();
        var edit = new WorkspaceEdit(WorkspaceItemType.Dashboard, name, item?.Version ?? 0, yaml);
        return await context.TryAsync(own => WorkspaceOperations.ApplyAsync(own, edit, default));
    }

    /// <summary>Creates a run, with the URL parameter <c>own</c>.</summary>
    public DashboardRun Run(SearchSpan span, string? filter, string? own, CancellationToken cancel) =>
        new(new(client, () => AlarmsAsync(cancel)), span, filter, cancel) { Own = own };

    /// <summary>Returns the alarms, or null if they are unknown. Waits for a console that has just started to load them.</summary>
    public async Task<(IReadOnlyList<AlarmInfo>? All, long Evicted)> AlarmsAsync(CancellationToken cancel)
    {
        for (var poll = 0; poll < MaxPolls && watch.Now is { Alarms: null, IsUnreached: false }; poll++)
            await Task.Delay(PollDelay, cancel);
        var now = watch.Now;
        return (now.IsUnreached ? null : now.Alarms?.Where(_ => true), now.AlarmNews?.Dropped ?? 0);
    }
}

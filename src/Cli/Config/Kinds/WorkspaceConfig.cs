using Massif.Admin;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Cli;

/// <summary>Dashboards or saved searches, as the texts that the cores store.</summary>
internal abstract class WorkspaceConfig(ConfigSet set, string path, WorkspaceItemType type)
    : FolderKind<string, WorkspaceItem>(set, path, ".yaml", DecisionKind.Workspace)
{
    /// <summary>Returns the text; null after adding an error if the cores would not store it.</summary>
    protected string? Admit(string file, string name, string text, ConfigErrors errors)
    {
        if (new WorkspaceEdit(type, name, 0, text).Check() is { } error) errors.Add(file, 0, "", error);
        return errors.None ? text : null;
    }

    protected override async Task<IEnumerable<(string Name, WorkspaceItem Item)>> ListAsync(CancellationToken cancel) =>
        (await WorkspaceOperations.ReadAsync(Session, cancel) ?? throw Session.Unknown(WorkspaceOperations.Dashboards)).Items
            .Where(item => item.Type == type).Select(item => (item.Name, item));

    protected override Task<IReadOnlyList<string>?> CompareAsync(
        string name, string wanted, WorkspaceItem? stored, CancellationToken cancel)
    {
        var (before, after) = (stored is null ? "" : Render(name, stored.Text), Render(name, wanted));
        return Task.FromResult(before == after ? null : Compare(before, after));
    }

    protected override Task SetAsync(string name, string wanted, WorkspaceItem? stored, CancellationToken cancel) =>
        WorkspaceOperations.ApplyAsync(Session, new(type, name, stored?.Version ?? 0, wanted), cancel);

    protected override Task RemoveAsync(WorkspaceItem item, CancellationToken cancel) =>
        WorkspaceOperations.ApplyAsync(Session, new(type, item.Name, item.Version), cancel);

    protected override Task<string> WriteAsync(WorkspaceItem item, CancellationToken cancel) =>
        Task.FromResult(Render(item.Name, item.Text));

    /// <summary>Returns the file for a stored text.</summary>
    protected abstract string Render(string name, string text);
}

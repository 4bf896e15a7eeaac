using Massif.Contracts;
using Massif.Domain;
using Massif.WebConsole.Access;

namespace Massif.WebConsole.Shared;

/// <summary>The team's dashboards and searches. They can quote events, so a visitor who is limited to channels sees none.</summary>
internal sealed class VisitorWorkspace(VisitorClient client, Visitor visitor, Decisions decisions, int featureLevel)
{
    private const int MaxReads = 20;
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(100);

    /// <summary>Gets the feature level of the domain.</summary>
    public int FeatureLevel => featureLevel;

    /// <summary>Gets why the visitor cannot change the workspace; null if they can.</summary>
    public string? ReadOnlyReason => !Feature.Workspace.IsAt(featureLevel) ? WorkspaceApi.NeedsUpgrade
        : visitor.MayDecide(WorkspaceEdit.DecisionKind) ? null
        : "Saving for the team requires the analyst role and access to all channels.";

    /// <summary>Returns the workspace; null if fewer than f + 1 cores agree on it.</summary>
    public async Task<WorkspaceResponse?> ReadAsync() => !Feature.Workspace.IsAt(featureLevel) || visitor.Channels is not null
        ? new(0, [])
        : await client.QueryAsync(WorkspaceApi.Get, Empty.Value, default);

    /// <summary>Submits an edit. Returns the error; null once the cores have applied it.</summary>
    public async Task<string?> SubmitAsync(WorkspaceEdit edit)
    {
        if (edit.Check() is { } invalid) return $"Nothing was changed: {invalid}.";
        if ((ReadOnlyReason ?? await decisions.SubmitAsync(visitor, WorkspaceEdit.DecisionKind, edit.ToString())) is { } error)
            return error;
        // The cores that answer the next read need not be those that sent the receipt.
        for (var read = 0; read < MaxReads; read++)
        {
            if (await ReadAsync() is not { } now || (now.Find(edit.Type, edit.Name)?.Version ?? 0) != edit.Replaces) break;
            await Task.Delay(RetryDelay);
        }

        return null;
    }
}

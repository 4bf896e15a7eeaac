using Massif.Domain;
using Massif.Replicated.Modules;

namespace Massif.Replicated.Workspace;

internal static class ReplicatedWorkspace
{
    public static StateModule Create(ModuleSet state)
    {
        var workspace = new AgreedWorkspace(state.Domain);
        return new(
            Feature.Workspace, [workspace], [new WorkspaceHandler(workspace, state.Domain.Has(Feature.StoreReserves))],
            [new("dashboards and saved searches, with their copies", 10 * WorkspaceHandler.MaxBytes)]);
    }
}

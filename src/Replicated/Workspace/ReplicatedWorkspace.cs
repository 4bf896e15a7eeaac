using Massif.Domain;
using Massif.Replicated.Modules;
using Massif.Replicated.Reports;

namespace Massif.Replicated.Workspace;

internal static class ReplicatedWorkspace
{
    public static StateModule Create(ModuleSet state)
    {
        var workspace = new AgreedWorkspace(state.Domain);
        var handler = new WorkspaceHandler(
            workspace, state.Get<AgreedReports>, state.Domain.Has(Feature.StoreReserves), state.Domain.Tenant);
        return new(
            Feature.Workspace, [workspace], [handler],
            [new("dashboards and saved searches, with their copies", 10 * handler.ByteLimit)]);
    }
}

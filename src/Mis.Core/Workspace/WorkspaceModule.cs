using Massif.Contracts;
using Massif.Mis.Core.Api;

namespace Massif.Mis.Core;

internal sealed class WorkspaceModule : CoreModule
{
    public override IEnumerable<ApiEndpoint> Polls => [WorkspaceApi.Get];

    public override void Map(ApiRouter api) => api.MapQuery(WorkspaceApi.Get, (state, _) => state.Workspace.Current);
}

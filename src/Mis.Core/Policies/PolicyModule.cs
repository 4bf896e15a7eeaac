using Massif.Contracts;
using Massif.Mis.Core.Api;

namespace Massif.Mis.Core;

internal sealed class PolicyModule : CoreModule
{
    public override IEnumerable<ApiEndpoint> Polls => [PolicyApi.Get];

    public override void Map(ApiRouter api) => api.MapQuery(PolicyApi.Get, (state, _) => state.Policy.Current);
}

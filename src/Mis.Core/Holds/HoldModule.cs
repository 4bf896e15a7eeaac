using Massif.Contracts;
using Massif.Mis.Core.Api;
using Massif.Replicated.Holds;

namespace Massif.Mis.Core;

internal sealed class HoldModule : CoreModule
{
    public override IEnumerable<ApiEndpoint> Polls => [HoldApi.List];

    public override void Map(ApiRouter api) => api.MapQuery(HoldApi.List, (state, _) => state.Get<AgreedHolds>().Current);
}

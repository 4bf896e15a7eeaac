using Massif.Contracts;
using Massif.Mis.Core.Api;

namespace Massif.Mis.Core;

internal sealed class AssetModule : CoreModule
{
    public override IEnumerable<ApiEndpoint> Polls => [AssetApi.Get];

    public override void Map(ApiRouter api) => api.MapQuery(AssetApi.Get, (state, _) => state.Assets.Source);
}

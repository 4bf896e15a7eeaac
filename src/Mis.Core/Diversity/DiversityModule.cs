using Massif.Contracts;
using Massif.Mis.Core.Api;

namespace Massif.Mis.Core;

internal sealed class DiversityModule : CoreModule
{
    public override IEnumerable<ApiEndpoint> Polls => [DiversityApi.Get];

    public override void Map(ApiRouter api) => api.MapQuery(DiversityApi.Get, (state, _) => state.Diversity.Current);
}

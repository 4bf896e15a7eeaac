using Massif.Contracts;
using Massif.Mis.Core.Api;

namespace Massif.Mis.Core;

internal sealed class RenewalModule : CoreModule
{
    public override IEnumerable<ApiEndpoint> Polls => [RenewalApi.State, RenewalApi.Permit];

    public override void Map(ApiRouter api)
    {
        api.MapQuery(RenewalApi.State, (state, _) => state.Renewals?.Current ?? new(0, 0, []));
        api.MapJson(RenewalApi.Permit, call => api.Model.GetPermitAsync(call.Request.Core, call.Cancel));
    }
}

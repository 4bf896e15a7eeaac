using Massif.Contracts;
using Massif.Mis.Core.Api;
using Massif.Replicated.Fleet;

namespace Massif.Mis.Core;

internal sealed class FleetModule : CoreModule
{
    public override IEnumerable<ApiEndpoint> Polls => [FleetApi.Get, FleetApi.Reports];

    public override void Map(ApiRouter api)
    {
        api.MapQuery(FleetApi.Get, (state, _) => state.Get<AgreedFleet>().Current);
        api.MapJson(FleetApi.Reports, async call => await call.Model.GetFleetReportsAsync(call.Cancel));
    }
}

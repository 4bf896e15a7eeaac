using Massif.Contracts;
using Massif.Mis.Core.Api;

namespace Massif.Mis.Core;

internal sealed class OutputModule : CoreModule
{
    public override IEnumerable<ApiEndpoint> Polls => [DecisionApi.Outputs];

    public override void Map(ApiRouter api) =>
        api.MapQuery(DecisionApi.Outputs, (state, _) => new(state.Outputs.Outputs.Text, state.Outputs.OutputsVersion));
}

using Massif.Cep;
using Massif.Contracts;
using Massif.Mis.Core.Api;

namespace Massif.Mis.Core;

internal sealed class ProcessModule : CoreModule
{
    public override IEnumerable<ApiEndpoint> Polls => [ProcessApi.List];

    public override void Map(ApiRouter api) =>
        api.MapQuery(ProcessApi.List, (state, _) => new ProcessesResponse([.. state.Correlation.Processes.Select(CountsOf)]));

    private static ProcessCounts CountsOf(ProcessStatistics one) =>
        new(one.Rule, one.Started, one.Running, one.Finished, one.Fitting, one.Deviated, one.Violated, one.Expired, one.Evicted);
}

using Massif.Cep;
using Massif.Contracts;
using Massif.Mis.Core.Api;

namespace Massif.Mis.Core;

/// <summary>Serves <see cref="ProcessApi"/>.</summary>
internal static class ProcessRoutes
{
    public static void Map(ApiRouter api) =>
        api.MapQuery(ProcessApi.List, (state, _) => new ProcessesResponse([.. state.Correlation.Processes.Select(CountsOf)]));

    private static ProcessCounts CountsOf(ProcessStatistics one) =>
        new(one.Rule, one.Started, one.Running, one.Finished, one.Fitting, one.Deviated, one.Violated, one.Expired, one.Evicted);
}

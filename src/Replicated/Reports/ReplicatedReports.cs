using Massif.Domain;
using Massif.Replicated.Decisions;
using Massif.Replicated.Feeds;
using Massif.Replicated.Modules;

namespace Massif.Replicated.Reports;

internal static class ReplicatedReports
{
    private const long ReportBytes = 32 * 1024;

    public static StateModule Create(ModuleSet state, Authorizer authorizer, IOutputStore outputs)
    {
        var reports = new AgreedReports(state.Domain, authorizer, outputs);
        var handler = new ReportHandler(state.Domain, authorizer, reports);
        var bytes = handler.Limit * ReportBytes;
        return new(Feature.ScheduledReports, [reports], [handler], [new("scheduled reports, with their copies", bytes)]);
    }
}

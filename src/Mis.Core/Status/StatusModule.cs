using Massif.Contracts;
using Massif.Hosting.Members;
using Massif.Mis.Core.Api;
using Massif.Telemetry;

namespace Massif.Mis.Core;

internal sealed class StatusModule(BackupModule backup) : CoreModule, IHostModule
{
    private const int ChainPointBytes = 48;

    public override IEnumerable<ApiEndpoint> Polls => [StatusApi.Status, StatusApi.Features, StatusApi.Paths, StatusApi.Streams];

    public void Connect(CoreContext core, CoreHost host, CoreReadModel model, NodeMembers members)
    {
        core.Memory.Add(
            "chained digests of incarnations, for the status", host.Replica.Broadcast.IncarnationsMax,
            ChainPointBytes * IncarnationProgress.RecentMax);
        core.Metrics.Add(() => [Metric.Of("massif_agreed_time_offset_seconds", host.Replica.Time.OffsetSeconds)]);
    }

    public override void Map(ApiRouter api)
    {
        api.MapJson(
            StatusApi.Status,
            async call => await call.Model.GetStatusAsync(call.Cancel) with
            {
                LastBackup = backup.LastBackup,
                IncompleteBackup = backup.IncompleteBackup,
            });
        api.MapJson(StatusApi.Features, async call => await call.Model.GetFeaturesAsync(call.Cancel));
        api.MapJson(StatusApi.Paths, async call => await call.Model.GetPathsAsync(call.Cancel));
        api.MapJson(StatusApi.Streams, async call => new((await call.Model.GetStatusAsync(call.Cancel)).Streams));
    }
}

using Massif.Contracts;
using Massif.Hosting.Members;
using Massif.Mis.Core.Api;
using Massif.Telemetry;

namespace Massif.Mis.Core;

internal sealed class BackupModule(LedgerModule ledger, CustodyModule custody, EvidenceModule evidence) : CoreModule, IHostModule
{
    private CoreBackup? _backup;
    private LastBackupFile? _last, _incomplete;

    /// <summary>Gets the time of the last complete backup; null if none is known.</summary>
    public DateTimeOffset? LastBackup => _last?.Time;

    /// <summary>Gets the time of the last backup with a gap; null if none is known, or a complete one has followed.</summary>
    public DateTimeOffset? IncompleteBackup => _incomplete?.Time is { } time && !(time <= LastBackup) ? time : null;

    public override IEnumerable<ApiEndpoint> Polls => [BackupApi.Snapshot, BackupApi.Marks, BackupApi.Transfer];

    public void Connect(CoreContext core, CoreHost host, CoreReadModel model, NodeMembers members)
    {
        _last = new(core.Config.Options.DataDirectory, TimeProvider.System);
        _incomplete = new(core.Config.Options.DataDirectory, TimeProvider.System, isComplete: false);
        core.Metrics.Add(() => [Metric.Of("massif_last_backup_timestamp_seconds", LastBackup?.ToUnixTimeSeconds() ?? 0)]);
        if (custody.Custody is { } keys && evidence.Evidence is { } pieces)
            _backup = new(core.Config, model, keys, pieces, core.Runtime.Adopt, host.Replica.Marks);
    }

    public override void Map(ApiRouter api) => new BackupRoutes(api, _backup, ledger.Ledger, _last, _incomplete).Map();
}

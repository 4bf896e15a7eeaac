using Massif.Contracts;
using Massif.Hosting.Members;
using Massif.Mis.Core.Api;

namespace Massif.Mis.Core;

internal sealed class BackupModule(LedgerModule ledger, CustodyModule custody, EvidenceModule evidence) : CoreModule, IHostModule
{
    private CoreBackup? _backup;

    public override IEnumerable<ApiEndpoint> Polls => [BackupApi.Snapshot, BackupApi.Transfer];

    public void Connect(CoreContext core, CoreHost host, CoreReadModel model, NodeMembers members)
    {
        if (custody.Custody is { } keys && evidence.Evidence is { } pieces)
            _backup = new(core.Config, model, keys, pieces, core.Runtime.Adopt);
    }

    public override void Map(ApiRouter api) => new BackupRoutes(api, _backup, ledger.Ledger).Map();
}

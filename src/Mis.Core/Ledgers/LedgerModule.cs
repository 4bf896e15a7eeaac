using Massif.Contracts;
using Massif.Mis.Core.Api;
using Massif.Mis.Core.Ledgers;

namespace Massif.Mis.Core;

internal sealed class LedgerModule : CoreModule
{
    /// <summary>Gets this core's copy; null without the feature.</summary>
    public CoreLedger? Ledger { get; private set; }

    public override IEnumerable<ApiEndpoint> Polls =>
    [
        LedgerApi.Status, LedgerApi.Checkpoint, LedgerApi.Tile, LedgerApi.Holders, LedgerApi.Quotas, ColdApi.Seals, LedgerRecordApi.List,
    ];

    public override void Open(CoreContext core)
    {
        if (core.LedgerStore is not LedgerStaging staging) return;
        core.Resources.Push(Ledger = new(core.Config, staging, core.Logger));
        core.Services.AddRange(Ledger.Services);
        if (Ledger.Cold is { } cold) core.Services.Add(new("ledger-cold", cold.RunAsync) { ShowsInHealth = false });
        core.Metrics.Add(Ledger.Metrics);
    }

    public override void Map(ApiRouter api) => new LedgerRoutes(api, Ledger).Map();
}

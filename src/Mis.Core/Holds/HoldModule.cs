using Massif.Archive;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Hosting.Members;
using Massif.Mis.Core.Api;
using Massif.Replicated;
using Massif.Replicated.Casework;
using Massif.Replicated.Holds;

namespace Massif.Mis.Core;

internal sealed class HoldModule(LedgerModule ledger) : CoreModule, IHostModule
{
    private StateConfirmation? _confirmation;

    public override IEnumerable<ApiEndpoint> Polls => [HoldApi.List, FeedApi.Head];

    /// <summary>Returns the holds of a state for its archive; null below their feature level.</summary>
    /// <param name="state">Returns the state of a tenant, on any thread.</param>
    public IArchiveHolds? For(Func<ReplicatedState> state) => _confirmation is null
        ? null
        : new StateHolds(() => state().Get<AgreedHolds>().Current, _confirmation.Confirm)
        {
            ReadAttached = () => state().Get<CaseFiles>().Attached.Current,
        };

    public void Connect(CoreContext core, CoreHost host, CoreReadModel model, NodeMembers members)
    {
        if (!core.Domain.Has(Feature.Holds)) return;
        _confirmation = new(
            core.Domain.Quorums, cancel => model.QueryAsync(state => state.Feed.Head, cancel),
            cancel => FeedHeads.ReadAsync(ledger.Ledger!.Client, core.Config.Self.Id, cancel), TimeProvider.System);
        core.Services.Add(new("holds", _confirmation.RunAsync) { ShowsInHealth = false });
        ledger.Ledger!.HeldSince = () => host.State.Get<AgreedHolds>().Current.Holds.Where(hold => hold.RemovedTenant is not null)
            .Min(hold => (DateTimeOffset?)new HeldPeriod(hold.Channel, hold.Since).KeptSince);
    }

    public override void Map(ApiRouter api)
    {
        api.MapQuery(HoldApi.List, (state, _) => state.Get<AgreedHolds>().Current);
        api.MapQuery(FeedApi.Head, (state, _) => new FeedHead(state.Feed.Head));
    }
}

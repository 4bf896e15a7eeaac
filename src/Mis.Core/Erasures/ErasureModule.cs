using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Hosting.Members;
using Massif.Mis.Core.Api;
using Massif.Mis.Core.Erasures;
using Massif.Replicated.Erasures;
using Massif.Replicated.Holds;

namespace Massif.Mis.Core;

internal sealed class ErasureModule(LedgerModule ledger, SearchModule search) : CoreModule, IHostModule
{
    public override IEnumerable<ApiEndpoint> Polls => [ErasureApi.List];

    public void Connect(CoreContext core, CoreHost host, CoreReadModel model, NodeMembers members)
    {
        if (!core.Domain.Has(Feature.Erasure)) return;
        var (own, self) = (ledger.Ledger!, core.Config.Self.Id);
        var archives = new ErasedArchives(core.Domain, search.Archives is null ? null : search.ArchiveOf);
        var poster = new Poster(own.Client, core.Domain, Claim.NameOfCore(self), core.Config.Keys.Signature);
        var service = new ErasureService(
            self, own, archives, HoldsOf, poster,
            (reported, deletedHere) => new(own, archives, BeginPurge, FindWaitingAsync, reported, deletedHere));
        var (erasures, log, seen) = (host.State.Get<AgreedErasures>(), host.State.Ledger!, default(ErasureState));
        Follow();
        core.AfterTurn.Add(_ => Follow());

        // Until the core has reported a deletion, its journal can have the events.
        if (log.LastRedaction > AgreedErasures.DeletedHereOf(erasures.Current, self)) own.Redactions.DelayReaders();
        model.ReadRedactions = own.Redactions.ReadAsync;
        host.Replica.Outputs.Entries.ReadRedactions = () => own.Redactions.ForJournal;
        host.Replica.Outputs.Entries.ReadUnlinked = () => erasures.Current.Unlinked;
        core.Services.Add(new("erasures", service.RunAsync) { ShowsInHealth = false });
        core.Services.Add(new("archive-erasures", archives.RewriteAsync) { ShowsInHealth = false });

        IReadOnlyList<LegalHold> HoldsOf(ushort tenant) => host.State.Of(tenant)?.Get<AgreedHolds>().Current.Holds ?? [];

        void Follow()
        {
            if (ReferenceEquals(erasures.Current, seen)) return;
            seen = erasures.Current;
            service.State = erasures.InEpoch; // First, so that the state is never older than the redactions that are read.
            own.Redactions.Expect(log.LastRedaction);
        }

        Task<string?> FindWaitingAsync(long entry, ushort? tenant, CancellationToken cancel) =>
            model.AskAnyTimeAsync(current => current == host ? FindWaiting(host, entry, tenant) : "the epoch has ended", cancel);

        Func<CancellationToken, Task<string?>> BeginPurge()
        {
            var purge = new JournalPurge(host) { ListErasing = () => host.State.Get<AgreedErasures>().ListErasing(self) };
            return cancel => model.AskAnyTimeAsync(current => current == host ? purge.Advance() : "the epoch has ended", cancel);
        }
    }

    public override void Map(ApiRouter api) => api.MapJson(ErasureApi.List, async call =>
    {
        var tenant = call.Scope.Tenant.Number;
        var (all, domain) = await call.Model.QueryAsync(state => (state.Get<AgreedErasures>().Describe(tenant), state.Domain), call.Cancel);
        if (!call.Scope.IsConfined) return all;
        var own = domain.Members.Where(node => node.Role != NodeRole.Core && node.Tenant == call.Scope.Tenant.Name);
        return all.WithoutOtherTenants([.. own.Select(node => node.Id)]);
    });

    private static string? FindWaiting(CoreHost host, long entry, ushort? tenant)
    {
        var state = host.State.Get<AgreedErasures>().InEpoch;
        var edges = host.Replica.EdgeErasures?.WaitingFor(entry, state, host.Now, TimeProvider.System.GetUtcNow(), tenant);
        var gateways = host.Replica.Gateways?.WaitingFor(entry, tenant);
        return edges is null || gateways is null ? edges ?? gateways : $"{gateways}; {edges}";
    }
}

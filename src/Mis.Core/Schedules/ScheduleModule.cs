using Massif.Archive.Search;
using Massif.Cep;
using Massif.Cep.Schedules;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Hosting.Members;
using Massif.Mis.Core.Api;
using Massif.Mis.Core.Schedules;
using Massif.Replicated;
using Massif.Replicated.Schedules;

namespace Massif.Mis.Core;

internal sealed class ScheduleModule(LedgerModule ledger, SearchModule search) : CoreModule, IHostModule
{
    private volatile SearchScheduler? _scheduler;

    public override IEnumerable<ApiEndpoint> Polls => [ScheduleApi.List];

    public override void Open(CoreContext core)
    {
        if (!core.Domain.Has(Feature.ScheduledSearches)) return;
        const long Bytes = ((long)RuleSchedule.MaxRules * ScheduledResult.PartBytes)
            + ((long)RuleSchedule.MaxTableRules * ScheduledResult.MaxBytes);
        core.Memory.Add("results of scheduled searches that wait for a post", Bytes);
    }

    public void Connect(CoreContext core, CoreHost host, CoreReadModel model, NodeMembers members)
    {
        if (!core.Domain.Has(Feature.ScheduledSearches)) return;
        var self = core.Config.Self.Id;
        var poster = new Poster(ledger.Ledger!.Client, core.Domain, Claim.NameOfCore(self), core.Config.Keys.Signature);
        var runner = new ScheduleRunner(
            new TenantSearchers(SearcherOf),
            (tenant, body, cancel) => poster.PostAsync(DomainTenant.Qualify(tenant, ScheduleVote.Topic), body, cancel),
            TimeProvider.System,
            core.Logger);
        core.Services.Add(new("schedules", runner.RunAsync) { ShowsInHealth = false });
        var seen = 0L;
        core.AfterTurn.Add(state =>
        {
            var changes = state.Get<AgreedSchedules>().Changes;
            if (changes != seen) Update(state);
            seen = changes;
            var changed = state.ScratchOfTenants!.ChangedSchedules;
            foreach (var tenant in changed) Update(state.Of(tenant)!);
            changed.Clear();
        });

        void Update(ReplicatedState tenant)
        {
            var schedules = tenant.Get<AgreedSchedules>();
            runner.Update(schedules.ListPending(self), schedules.ListOpen(), tenant.Domain.Tenant);
        }

        IRunSearcher SearcherOf(string name)
        {
            var tenant = core.Domain.FindTenant(name)!;
            var find = search.Archive is null ? null : new Func<Archive.EventArchive?>(() => search.ArchiveOf(tenant));
            return new ArchiveSearcher(find, () => model.ArchiveOf(tenant)?.Gaps ?? [], () => _scheduler)
            {
                HidesErased = () => ledger.Ledger!.Redactions.AreHiddenIn(tenant),
            };
        }
    }

    public override void Map(ApiRouter api)
    {
        _scheduler = api.Searches;
        api.MapQuery(ScheduleApi.List, (state, _) => state.Get<AgreedSchedules>().Describe());
    }
}

using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Alarms;
using Massif.Replicated.Custody;
using Massif.Replicated.Decisions;
using Massif.Replicated.Holds;
using Massif.Replicated.Ledgers;
using Massif.Replicated.Modules;
using Massif.Telemetry;

namespace Massif.Replicated.Evidence;

internal static class ReplicatedEvidence
{
    public static StateModule Create(ModuleSet state)
    {
        var (ledger, custody) = (state.Get<AgreedLedger>(), state.Get<AgreedCustody>());
        var evidence = new AgreedEvidence(state.Domain, ledger, custody) { Quotas = state.Find<LedgerQuotas>() };
        return new(Feature.Evidence, [evidence], [.. HandlersOf(state, evidence)], [IndexOf(state.Domain.Tenant)]);
    }

    /// <summary>Returns what a tenant has of it. The records of all tenants are in one table.</summary>
    public static StateModule CreateOfTenant(ModuleSet state) =>
        new(Feature.Evidence, [], [.. HandlersOf(state, state.Get<AgreedEvidence>())], [IndexOf(state.Domain.Tenant)]);

    public static StateModule CreateUnlisted(ModuleSet state) => new(
        Feature.CompleteRecords, [new UnlistedEvents(state.Domain)], [],
        [new("events that kept alarms do not list, with their copies", 512L * UnlistedEvents.MaxRangesOf(state.Domain.Tenant))]);

    private static DecisionHandler[] HandlersOf(ModuleSet state, AgreedEvidence evidence) =>
    [
        new EvidenceHandler(evidence, state.Domain.Tenant, state.Get<AlarmTriage>().Store, state.Get<AgreedCustody>()),
        new RetentionHandler(state.Domain, evidence, state.Get<AgreedHolds>()),
    ];

    private static MemoryItem IndexOf(DomainTenant tenant) => new(
        "index of kept evidence, with its copies",
        5 * ((tenant.Scale(EvidenceLimits.MaxRecords) * 1536) + EvidenceUsage.BacklogOf(tenant)));
}

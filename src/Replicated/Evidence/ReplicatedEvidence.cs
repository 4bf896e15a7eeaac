using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Alarms;
using Massif.Replicated.Custody;
using Massif.Replicated.Holds;
using Massif.Replicated.Ledgers;
using Massif.Replicated.Modules;

namespace Massif.Replicated.Evidence;

internal static class ReplicatedEvidence
{
    public static StateModule Create(ModuleSet state)
    {
        var custody = state.Get<AgreedCustody>();
        var evidence = new AgreedEvidence(state.Domain, state.Get<AgreedLedger>(), custody) { Quotas = state.Find<LedgerQuotas>() };
        var retention = new RetentionHandler(state.Domain, evidence, state.Get<AgreedHolds>());
        return new(
            Feature.Evidence, [evidence],
            [new EvidenceHandler(evidence, state.Get<AlarmTriage>().Store, custody), retention],
            [new("index of kept evidence, with its copies", 5 * ((EvidenceLimits.MaxRecords * 1536L) + EvidenceUsage.MaxBacklog))]);
    }

    public static StateModule CreateUnlisted(ModuleSet state) => new(
        Feature.CompleteRecords, [new UnlistedEvents(state.Domain)], [],
        [new("events that kept alarms do not list, with their copies", 512L * UnlistedEvents.MaxRanges)]);
}

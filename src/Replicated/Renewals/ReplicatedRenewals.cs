using Massif.Domain;
using Massif.Replicated.Detection;
using Massif.Replicated.Evidence;
using Massif.Replicated.Modules;
using Massif.Replicated.Outages;

namespace Massif.Replicated.Renewals;

internal static class ReplicatedRenewals
{
    public static StateModule Create(ModuleSet state)
    {
        var renewals = new AgreedRenewals(state.Domain, state.History, state.Get<OutageAlarms>(), state.Get<Correlation>())
        {
            StorageBlocker = core => state.Get<AgreedEvidence>().Table.RenewalBlocker(core),
        };
        var cores = state.Domain.Replicas.Count;
        return new(
            Feature.Renewals, [renewals], [new RenewalHandler(state.Domain, renewals)],
            [new("renewals, and accusations between cores, with their copies", 4 * 1024L * cores * (cores + 1))]);
    }
}

using Massif.Cep;
using Massif.Replicated.Alarms;
using Massif.Replicated.Evidence;
using Massif.Replicated.Feeds;
using Massif.Replicated.Modules;
using Massif.Replicated.Preparation;

namespace Massif.Replicated.Detection;

internal static class ReplicatedDetection
{
    public static StateModule Create(ModuleSet state, RuleSet rules, AgreedFeed feed)
    {
        var effects = new AlarmEffects(state, feed);
        var correlation = new Correlation(state.Domain, rules, state.Counters, state.Get<AlarmTriage>(), effects.Raise, state.Scratch)
        {
            Incidents = state.Find<AgreedIncidents>(),
            Unlisted = state.Domain.Tenant.IsDefault ? state.Find<UnlistedEvents>() : null,
            Parts = state.Find<AgreedRuleParts>(),
        };
        if (state.Domain.Tenant.IsDefault) feed.Prepared = correlation.Prepared;
        return new(
            null, [correlation], [],
            [
                new("batches that wait for earlier ones of other edges", TimeOrder.BytesMax + state.Domain.Protocol.BatchBytesMax),
                new("matches and events of these batches", 4 * PreparedBatches.MaxOwnBytes),
            ]);
    }
}

using Massif.Analysis.Policies;
using Massif.Domain;
using Massif.Replicated.Alarms;
using Massif.Replicated.Commands;
using Massif.Replicated.Decisions;
using Massif.Replicated.Modules;

namespace Massif.Replicated.Policies;

internal static class ReplicatedPolicies
{
    public static StateModule Create(ModuleSet state, Authorizer authorizer)
    {
        var assets = state.Get<AgreedAssets>();
        var log = new ContextLog(state.History, state.Counters);
        var policy = new AgreedPolicy(state.Domain, assets, state.Get<AlarmTriage>(), state.Get<CommandBook>(), log);
        var tenant = state.Domain.Tenant;
        var bytes = tenant.Scale(PolicyReader.MaxBytes, PolicyHandler.MinBytes) + (1024L * new BookLimits(tenant).Automatic);
        return new(
            Feature.Policies, [policy], [new PolicyHandler(policy, assets, tenant), new ContextsHandler(policy, authorizer)],
            [new("response policy and contexts, with copies", 8 * bytes)]);
    }
}

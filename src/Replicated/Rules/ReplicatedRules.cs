using Massif.Replicated.Detection;
using Massif.Replicated.Intel;
using Massif.Replicated.Modules;
using Massif.Replicated.Policies;

namespace Massif.Replicated.Rules;

internal static class ReplicatedRules
{
    public static StateModule Create(ModuleSet state)
    {
        var earlier = new EarlierRules(state.Domain);
        var policy = state.Get<AgreedPolicy>();
        var handler = new RulesHandler(
            state.Domain, state.Get<Correlation>(), earlier, state.History, state.Get<AgreedIntel>(), policy.ActsWithoutApproval);
        return new(null, [earlier], [handler], [new("earlier rules, with a copy of them", 4L * EarlierRules.LengthMax)]);
    }
}

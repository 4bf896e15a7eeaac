using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Core.Api;
using Massif.Replicated.Detection;

namespace Massif.Mis.Core;

internal sealed class RuleModule : CoreModule
{
    public override IEnumerable<ApiEndpoint> Polls =>
    [
        DecisionApi.Rules, DecisionApi.EarlierRules, DecisionApi.RuleHistory, DecisionApi.RuleVersion, RulePartApi.Part, TuningApi.Disabled,
        SharedRuleApi.Get,
    ];

    public override void Open(CoreContext core)
    {
        var tables = core.Rules.StateBytesMax(core.Domain.Edges.Count, new() { CountsByArrival = !core.Domain.Has(Feature.EventTimes) });
        core.Memory.Add("tables of rules", 1, tables);
        core.Memory.Add("copies of these tables in snapshots and checkpoints", 2, tables);
    }

    public override void Map(ApiRouter api)
    {
        api.MapQuery(TuningApi.Disabled, (state, _) => state.Correlation.Switches.Current);
        api.MapQuery(DecisionApi.Rules, (state, _) => new(state.Correlation.DecidedRules.Text, state.Correlation.DecidedRules.Version));
        api.MapQuery(SharedRuleApi.Get, (state, _) => state.Get<SharedRules>().Describe());
        api.MapQuery(DecisionApi.EarlierRules, (state, _) => new(state.EarlierRules.Text, state.Correlation.DecidedRules.Version));
        api.MapQuery(DecisionApi.RuleHistory, (state, _) => new(state.EarlierRules.Versions, state.Correlation.DecidedRules.Version));
        api.MapQuery(RulePartApi.Part, (state, request) => state.Get<AgreedRuleParts>().Find(request.Hash) is { } text ? new(text) : null);
        api.MapQuery(DecisionApi.RuleVersion, (state, request) =>
            state.EarlierRules.Find(request.Number) is { } text ? new(text, state.Correlation.DecidedRules.Version) : null);
    }
}

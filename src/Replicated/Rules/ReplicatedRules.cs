using Massif.Cep;
using Massif.Configuration;
using Massif.Domain;
using Massif.Replicated.Alarms;
using Massif.Replicated.Detection;
using Massif.Replicated.Intel;
using Massif.Replicated.Modules;
using Massif.Replicated.Policies;
using Massif.Replicated.Tables;

namespace Massif.Replicated.Rules;

internal static class ReplicatedRules
{
    public static StateModule Create(ModuleSet state, Func<RuleSet, RuleSet, string?> checkSearches)
    {
        var earlier = new EarlierRules(state.Domain);
        var policy = state.Get<AgreedPolicy>();
        var handler = new RulesHandler(
            state.Domain, state.Get<Correlation>(), earlier, state.History, state.Get<AgreedIntel>(), state.Get<AlarmTriage>(),
            state.Get<AgreedRuleParts>(), policy.ActsWithoutApproval)
        {
            CheckSearches = checkSearches,
            TablesFor = state.Get<AgreedTables>().NamesFor,
        };
        var tenant = state.Domain.Tenant;
        var twoVersions = 2 * Math.Min(SignedText.BytesMax, tenant.Scale(PackedText.BytesMax)); // They stay at any quota.
        var length = Math.Max(tenant.Scale(EarlierRules.LengthMax), twoVersions);
        return new(null, [earlier], [handler], [new("earlier rules, with a copy of them", 4 * length)]);
    }

    public static StateModule CreateParts(ModuleSet state)
    {
        var parts = new AgreedRuleParts(state.Domain);

        // Two bytes for each character, and one in the encoded state, a snapshot and a checkpoint.
        var bytes = 5L * (AgreedRuleParts.MaxRetainedLength + AgreedRuleParts.MaxUploadedLength);
        if (!state.Domain.Tenant.IsDefault) bytes = 64; // A tenant cannot upload parts.
        return new(Feature.RuleParts, [parts], [new RulePartsHandler(parts)], [new("parts of large rule sets, with their copies", bytes)]);
    }

    public static StateModule CreateTuning(ModuleSet state)
    {
        var correlation = state.Get<Correlation>();
        var handler = new TuningHandler(
            correlation, state.Get<AlarmTriage>(), state.Get<AgreedPolicy>().ActsWithoutApproval, state.Domain.Has(Feature.DecisionNotes));
        var bytes = 16 * 1024L * (RuleSwitches.MostOf(state.Domain.Tenant) + state.Get<AlarmTriage>().ExceptionLimit);
        return new(Feature.Tuning, [correlation.Switches], [handler], [new("disabled rules and conditions of exceptions", bytes)]);
    }
}

using Massif.Cep;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Query;
using Massif.Replicated.Decisions;
using Massif.Replicated.Detection;
using Massif.Replicated.Rules;
using Massif.RuleFiles;

namespace Massif.Replicated;

/// <summary>Replaces the shared rules, in all tenants at the same position of the order.</summary>
internal sealed class SharedRulesHandler(DomainDescription domain, SharedRules shared, AgreedTenants tenants)
    : DecisionHandler<SharedRulesHandler.Request>(DecisionKind.SharedRules, shared.Name)
{
    private readonly RuleCompilations _compilations = new();

    public override (string Text, long Version)? Current => shared.Decided;

    internal override Action? FindSlowWork(SignedText decision, ConfigErrors errors)
    {
        var job = JobFor(RulesDecision.Parse(decision.Text).Rules);
        return _compilations.IsDone(job) ? null : () => _compilations.Run(job, errors);
    }

    protected override Request? Parse(string text, ConfigErrors errors)
    {
        var (file, replaces) = RulesDecision.Parse(text);
        return _compilations.Run(JobFor(file), errors) is { } rules && RuleFile.CheckLevelOfShared("rules", rules, domain, errors)
            ? new(file, rules, replaces)
            : null;
    }

    protected override Rejection? Validate(Request request, DecisionContext context) =>
        context.CheckBase(request.Replaces, RulesDecision.HashOf(shared.Decided.Text), shared.Decided.Version)
        ?? Rejection.Invalid(FindNamedEdge(request.Rules) ?? FindConflict(request.Rules));

    // The first decision follows the core's own file, which need not be equal on all cores once the default tenant has decided rules.
    protected override IReadOnlyList<Change> Describe(Request request) =>
        RuleChanges.Between(shared.Decided.Text.Length == 0 ? RuleSet.Empty : shared.Rules, request.Rules).Describe();

    protected override void Apply(Request request, DecisionContext context, PastDecision entry)
    {
        _compilations.Clear();
        shared.Replace(request.Rules, request.Text, context.VersionAfter(shared.Decided.Version));
        foreach (var tenant in tenants.WakeAll())
        {
            tenant.Correlation.FollowShared();
            RulesHandler.EndOrphanedTuning(tenant.Correlation, tenant.Triage, context.Decision.Operator, entry.Time);
        }
    }

    private static string? FindNamedEdge(RuleSet rules) =>
        rules.Rules.FirstOrDefault(rule => rule.Definition.Reaction?.Edges.Count > 0) is { Definition.Id: var id }
            ? $"{id}: reaction.edges: a shared rule cannot name edges, because each tenant has its own"
            : null;

    private string? FindConflict(RuleSet rules)
    {
        foreach (var tenant in tenants.States)
        {
            if (SharedRules.Combine(rules, tenant.Correlation.OwnRules).Error is { } error)
                return $"the own rules of the tenant {tenant.Domain.Tenant.Name} would not fit: {error}";
        }

        return null;
    }

    private RuleCompilations.Job JobFor(string file)
    {
        var ofTenants = tenants.States.Select(tenant => tenant.Correlation.OwnRules).ToList();
        return new(file, PatternCost.OfRules, Compile);

        RuleSet? Compile(ConfigErrors errors)
        {
            if (RuleFile.ParseDecided(file, errors, Dialects.Of(domain), PatternCost.OfRules) is not { } rules) return null;
            foreach (var own in ofTenants) _ = SharedRules.Combine(rules, own); // The host then finds the results.
            return rules;
        }
    }

    internal sealed record Request(string Text, RuleSet Rules, string? Replaces);
}

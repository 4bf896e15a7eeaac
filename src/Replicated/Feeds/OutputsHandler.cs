using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Decisions;

namespace Massif.Replicated.Feeds;

/// <summary>Replaces the list of outputs.</summary>
internal sealed class OutputsHandler(DomainDescription domain, IOutputStore store)
    : DecisionHandler<OutputList>(DecisionKind.Outputs, "feed")
{
    /// <summary>The longest list of a tenant other than the default one, in characters. A gateway may hold those of all.</summary>
    public const int MaxTextOfTenant = 32 * 1024;

    public override (string Text, long Version)? Current => (store.Outputs.Text, store.OutputsVersion);

    protected override OutputList? Parse(string text, ConfigErrors errors) =>
        OutputList.Parse("outputs", text, errors, domain.FeatureLevel);

    /// <summary>An output can send everything anywhere, or hide events. So operators can only pause, resume and retry one.</summary>
    protected override Permission? Requires(OutputList request, SignedText decision) =>
        store.Outputs.IsSteeredTo(request) ? null : Row.For("define");

    protected override Rejection? Validate(OutputList request, DecisionContext context) =>
        context.CheckBase(request.Replaces, store.Outputs.Hash, store.OutputsVersion)
        ?? Rejection.Invalid(ExcessIn(request))
        ?? Rejection.Invalid(request.Outputs.Select(output => ErrorIn(output, context)).FirstOrDefault(error => error is not null))
        ?? Rejection.Invalid(CostErrorIn(request));

    protected override IReadOnlyList<Change> Describe(OutputList request) => store.Outputs.ChangesTo(request, domain.FeatureLevel);

    protected override void Apply(OutputList request, DecisionContext context, PastDecision entry) =>
        store.Replace(request, context.VersionAfter(store.OutputsVersion));

    private string? ExcessIn(OutputList list) =>
        !domain.Tenant.IsDefault && (list.Outputs.Count > OutputList.OutputsOfTenantMax || list.Text.Length > MaxTextOfTenant)
            ? FormattableString.Invariant($"a tenant can have {OutputList.OutputsOfTenantMax} outputs, in {MaxTextOfTenant} characters")
            : null;

    private string? CostErrorIn(OutputList list)
    {
        if (domain.Tenant.IsDefault) return null;
        var most = new RuleLimits(domain.Tenant).StepsPerByte;
        var steps = OutputCondition.StepsPerByteOf(list, domain.FeatureLevel);
        if (steps <= Math.Max(most, OutputCondition.StepsPerByteOf(store.Outputs, domain.FeatureLevel))) return null;
        return FormattableString.Invariant(
            $"the conditions can take {steps} steps per byte, and the limit is {most}; simplify them{domain.Tenant.QuotaHint()}");
    }

    private string? ErrorIn(OutputDefinition output, DecisionContext context)
    {
        // Another tenant's gateway is as unknown as one that does not exist.
        var gateway = domain.UsableGateways().FirstOrDefault(one => one.Id == output.Gateway);
        if (context.IsStrict && gateway is null) return $"{output.Name}: the domain has no gateway {output.Gateway}";
        if (gateway is not null && SharedGatewayRules.Apply(domain.Tenant, gateway)
            && SharedGatewayRules.ErrorIn(output, domain.Tenant, domain.FeatureLevel) is { } forbidden)
        {
            return $"{output.Name}: {forbidden}";
        }

        var isNew = !store.Outputs.Outputs.Any(old => (old.Name, old.Content, old.Where) == (output.Name, output.Content, output.Where));
        if (context.LimitsPatterns && isNew && OutputCondition.ExcessIn(output, domain.FeatureLevel) is { } excess)
            return $"{output.Name}: where: {excess}";
        var estimatesCost = context.ChecksAll && !domain.Has(Feature.BoundedPatterns);
        if (estimatesCost && isNew && OutputCondition.CostErrorIn(output) is { } cost) return $"{output.Name}: where: {cost}";
        return OutputCondition.ErrorIn(output, domain.FeatureLevel) is { } error ? $"{output.Name}: where: {error}" : null;
    }
}

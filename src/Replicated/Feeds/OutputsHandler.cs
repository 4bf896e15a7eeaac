using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Decisions;

namespace Massif.Replicated.Feeds;

/// <summary>Replaces the list of outputs.</summary>
internal sealed class OutputsHandler(DomainDescription domain, AgreedFeed feed)
    : DecisionHandler<OutputList>(DecisionKind.Outputs, feed.Name)
{
    public override (string Text, long Version)? Current => (feed.Outputs.Text, feed.OutputsVersion);

    protected override OutputList? Parse(string text, ConfigErrors errors) => OutputList.Parse("outputs", text, errors);

    /// <summary>An output can send everything anywhere, or hide events. So operators can only pause, resume and retry one.</summary>
    protected override Permission? Requires(OutputList request, SignedText decision) =>
        feed.Outputs.IsSteeredTo(request) ? null : Row.For("define");

    protected override Rejection? Validate(OutputList request, DecisionContext context) =>
        context.CheckBase(request.Replaces, feed.Outputs.Hash, feed.OutputsVersion)
        ?? Rejection.Invalid(request.Outputs.Select(output => ErrorIn(output, context)).FirstOrDefault(error => error is not null));

    protected override IReadOnlyList<Change> Describe(OutputList request) => feed.Outputs.ChangesTo(request, domain.FeatureLevel);

    protected override void Apply(OutputList request, DecisionContext context, PastDecision entry) =>
        feed.Replace(request, context.VersionAfter(feed.OutputsVersion));

    private string? ErrorIn(OutputDefinition output, DecisionContext context)
    {
        if (context.IsStrict && domain.Find(output.Gateway) is not { Role: NodeRole.Gateway })
            return $"{output.Name}: the domain has no gateway {output.Gateway}";
        var isNew = !feed.Outputs.Outputs.Any(old => (old.Name, old.Content, old.Where) == (output.Name, output.Content, output.Where));
        if (context.LimitsPatterns && isNew && OutputCondition.ExcessIn(output, domain.FeatureLevel) is { } excess)
            return $"{output.Name}: where: {excess}";
        var estimatesCost = context.ChecksAll && !domain.Has(Feature.BoundedPatterns);
        if (estimatesCost && isNew && OutputCondition.CostErrorIn(output) is { } cost) return $"{output.Name}: where: {cost}";
        return OutputCondition.ErrorIn(output, domain.FeatureLevel) is { } error ? $"{output.Name}: where: {error}" : null;
    }
}

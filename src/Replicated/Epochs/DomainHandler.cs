using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Decisions;
using Massif.Replicated.Holds;

namespace Massif.Replicated.Epochs;

/// <summary>Records a new domain description. The total order validates and applies it, because it ends the epoch (T13).</summary>
internal sealed class DomainHandler(DomainDescription domain, HeldStores held)
    : DecisionHandler<DomainDescription>(DecisionKind.Domain, "history")
{
    protected override DomainDescription? Parse(string text, ConfigErrors errors)
    {
        var (next, found) = DomainDescription.Parse(text);
        foreach (var error in found) errors.Add(error);
        return next;
    }

    // Only admission can refuse: once a description is ordered, the epoch has ended with it.
    protected override Rejection? Validate(DomainDescription request, DecisionContext context) =>
        context.ChecksAll ? held.Check(request, TimeOf(context)) : null;

    protected override IReadOnlyList<Change> Describe(DomainDescription request) => DomainDifference.Describe(domain, request);

    protected override void Apply(DomainDescription request, DecisionContext context, PastDecision entry)
    {
        held.BoundEarlier(request, TimeOf(context));
        held.Inherit(request);
    }

    private static DateTimeOffset TimeOf(DecisionContext context) =>
        DateTimeOffset.UnixEpoch.AddTicks(context.Time / TimeSpan.NanosecondsPerTick);
}

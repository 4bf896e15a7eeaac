using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Decisions;

namespace Massif.Replicated.Diversity;

/// <summary>Replaces the image pool.</summary>
internal sealed class DiversityHandler(DomainDescription domain, AgreedDiversity diversity)
    : DecisionHandler<DiversityDecision>(DecisionKind.Diversity, diversity.Name)
{
    protected override DiversityDecision? Parse(string text, ConfigErrors errors) => DiversityDecision.Parse(text, errors);

    protected override Rejection? Validate(DiversityDecision request, DecisionContext context) =>
        request.Replaces == diversity.Current.Revision
            ? Rejection.Invalid(request.Check(diversity.Current, domain))
            : new(RejectionCodes.Conflict, "the image pool was changed by somebody else in the meantime; review it and try again");

    protected override IReadOnlyList<Change> Describe(DiversityDecision request) => request.Describe();

    protected override void Apply(DiversityDecision request, DecisionContext context, PastDecision entry) =>
        diversity.Replace(entry.Number, request.Pool, request.RunningAfter(diversity.Current, domain));
}

using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Decisions;
using static System.FormattableString;

namespace Massif.Replicated.Evidence;

/// <summary>Releases records (E10), sets the quotas, and replaces a lost key (S13).</summary>
internal sealed class RetentionHandler(DomainDescription domain, AgreedEvidence evidence)
    : DecisionHandler<RetentionDecision>(DecisionKind.Retention, evidence.Name)
{
    protected override RetentionDecision? Parse(string text, ConfigErrors errors) => RetentionDecision.Parse(text, errors);

    protected override Rejection? Validate(RetentionDecision request, DecisionContext context)
    {
        if (request.ReplaceKey is true && !evidence.IsKeyLost) return Rejection.Invalid("the evidence key is not lost");
        var signers = domain.Operators.Where(one => context.Decision.Signers.Contains(one.Id));
        var mayBeEarly = domain.Approvals.For(Kind) is { Admins: >= 2 } rule && rule.IsMetBy(signers);
        var table = evidence.Table;
        foreach (var id in request.Release ?? [])
        {
            if (table.Find(id) is not { Info.Until: var until }) return Rejection.Invalid($"there is no record {id}");
            if (mayBeEarly || until <= AgreedEvidence.TimeOf(context.Time)) continue;
            return new(RejectionCodes.Forbidden, Invariant($"record {id} is kept until {until:u}; releasing it earlier requires ")
                + "an approval rule of at least two administrators, and their signatures");
        }

        return null;
    }

    protected override IReadOnlyList<Change> Describe(RetentionDecision request) => request.Describe();

    protected override void Apply(RetentionDecision request, DecisionContext context, PastDecision entry)
    {
        if (request.Limits is { } limits) evidence.Table = evidence.Table.With(evidence.Table.Head with { Limits = limits });
        else if (request.Release is { } ids) evidence.Table = ids.Aggregate(evidence.Table, (table, id) => table.Release(id));
        else evidence.ReplaceKey();
    }
}

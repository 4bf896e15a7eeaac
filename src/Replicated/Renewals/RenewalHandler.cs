using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Decisions;
using static System.FormattableString;

namespace Massif.Replicated.Renewals;

/// <summary>Requests the renewal of a core (W5). The text of the decision is the core's ID.</summary>
internal sealed class RenewalHandler(DomainDescription domain, AgreedRenewals renewals)
    : DecisionHandler<CoreRenewal>(DecisionKind.Renewal, renewals.Name)
{
    protected override CoreRenewal? Parse(string text, ConfigErrors errors)
    {
        var core = renewals.Current.Find(text.TrimEnd('\n'));
        if (core is null) errors.Add(Kind, 0, "", "it does not name a core that has a warden");
        return core;
    }

    protected override Rejection? Validate(CoreRenewal request, DecisionContext context)
    {
        if (domain.Replicas.Count == 1) return Rejection.Invalid("a single core cannot be renewed, because no other core has its state");
        var now = AgreedRenewals.TimeOf(context.Time);
        if (RenewalRules.IsAway(request, now)) return new(RejectionCodes.Conflict, $"{request.Core} is already being renewed");
        if (renewals.Rules.RequestsBlockedUntil(request, now) is not { } until) return null;
        var period = YamlMap.DurationText(renewals.Rules.Settings.Every);
        var limit = Invariant($"{RenewalRules.RequestsPerPeriod} requested renewals in {period}");
        return new(RejectionCodes.Conflict, Invariant($"{request.Core} has reached the limit of {limit}; try again after {until:u}"));
    }

    protected override IReadOnlyList<Change> Describe(CoreRenewal request) => [Change.Of("renewal.requested", ("core", request.Core))];

    protected override void Apply(CoreRenewal request, DecisionContext context, PastDecision entry) =>
        renewals.Request(request, context.Time);
}

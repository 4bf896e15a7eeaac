using Massif.Analysis.Policies;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Decisions;

namespace Massif.Replicated.Policies;

/// <summary>Replaces the response policy.</summary>
internal sealed class PolicyHandler(AgreedPolicy agreed, AgreedAssets assets, DomainTenant tenant)
    : DecisionHandler<PolicyHandler.Request>(DecisionKind.Policy, agreed.Name)
{
    /// <summary>The longest policy with the smallest quota, in bytes.</summary>
    public const int MinBytes = 32 * 1024;

    protected override Request? Parse(string text, ConfigErrors errors) =>
        PolicyDecision.Parse(text, errors) is { } decision && agreed.Read(decision.Text, assets.Current, errors) is { } policy
            ? new(decision, policy)
            : null;

    protected override Rejection? Validate(Request request, DecisionContext context) => request.Decision.Replaces == agreed.Current.Revision
        ? Rejection.Invalid(tenant.CheckGrowth("the policy", (0, request.Decision.Text.Length), PolicyReader.MaxBytes, MinBytes))
        : new(RejectionCodes.Conflict, "the response policy was changed by somebody else in the meantime; review it and try again");

    protected override IReadOnlyList<Change> Describe(Request request) =>
    [
        Change.Of(
            "response.applied",
            ("organization", request.Policy.Organization),
            ("mode", request.Policy.IsEnforced ? "enforced" : "simulated"),
            ("rules", request.Policy.Rules.Count),
            ("contexts", request.Policy.Contexts.Count)),
    ];

    protected override void Apply(Request request, DecisionContext context, PastDecision entry) =>
        agreed.Replace(request.Decision.Text, request.Policy, entry);

    internal sealed record Request(PolicyDecision Decision, ResponsePolicy Policy);
}

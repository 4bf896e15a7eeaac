using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Decisions;

namespace Massif.Replicated.Policies;

/// <summary>Starts or ends a context. A context that an analyst starts awaits approval.</summary>
internal sealed class ContextsHandler(AgreedPolicy policy, Authorizer authorizer)
    : DecisionHandler<ContextSwitch>(DecisionKind.Contexts, policy.Name)
{
    protected override ContextSwitch? Parse(string text, ConfigErrors errors) => ContextSwitch.Parse(text, errors);

    protected override Permission? Requires(ContextSwitch request, SignedText decision) => request.Start ? null : Row.For("end");

    protected override Rejection? Validate(ContextSwitch request, DecisionContext context) => Rejection.Invalid(
        policy.Contexts is { } contexts ? contexts.Validate(request, IsTrusted(context)) : "the domain has no response policy");

    protected override IReadOnlyList<Change> Describe(ContextSwitch request) => [policy.Contexts!.Describe(request)];

    protected override IReadOnlyList<Change> Describe(ContextSwitch request, DecisionContext context) =>
        IsTrusted(context) || !authorizer.Domain.Has(Feature.Accounts)
            ? Describe(request)
            : [Describe(request)[0] with { Code = "context.requested" }];

    protected override void Apply(ContextSwitch request, DecisionContext context, PastDecision entry) =>
        policy.Contexts!.Apply(request, context.Decision.PersonName ?? context.Decision.Operator, IsTrusted(context));

    private bool IsTrusted(DecisionContext context) => authorizer.RoleOf(context.Decision) >= PersonRole.Operator;
}

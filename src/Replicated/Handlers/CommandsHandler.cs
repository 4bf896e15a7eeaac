using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Commands;
using Massif.Replicated.Decisions;

namespace Massif.Replicated.Handlers;

/// <summary>Commands to edges. Those of an analyst become proposals.</summary>
internal sealed class CommandsHandler(CommandBook book)
    : DecisionHandler<CommandRequest>(DecisionKind.Commands, book.Name, PersonRole.Analyst)
{
    protected override CommandRequest? Parse(string text, ConfigErrors errors) => CommandRequest.Parse(text, errors);

    protected override Permission? Requires(CommandRequest request, SignedText decision) => request.Deed switch
    {
        CommandDeed.Deny or CommandDeed.Allow or CommandDeed.Query or CommandDeed.Restrict or CommandDeed.Suspend => null,
        CommandDeed.Policy => new(PersonRole.Administrator, "only an administrator may change the command policy"),
        _ => new(PersonRole.Operator, "an analyst can only propose to deny or allow addresses, and query edges"),
    };

    protected override Rejection? Validate(CommandRequest request, DecisionContext context) =>
        Rejection.Invalid(book.Validate(request, context.Decision));

    protected override IReadOnlyList<Change> Describe(CommandRequest request) => request.Describe();

    protected override void Apply(CommandRequest request, DecisionContext context, PastDecision entry) =>
        book.Apply(request, context.Decision, context.Time);
}

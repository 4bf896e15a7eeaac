using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Decisions;

namespace Massif.Replicated.Commands;

/// <summary>Commands to edges. Those of an analyst become proposals.</summary>
internal sealed class CommandsHandler(CommandBook book)
    : DecisionHandler<CommandRequest>(DecisionKind.Commands, book.Name)
{
    protected override CommandRequest? Parse(string text, ConfigErrors errors) => CommandRequest.Parse(text, errors);

    protected override Permission? Requires(CommandRequest request, SignedText decision) => Row.For(YamlMap.Word(request.Verb));

    protected override Rejection? Validate(CommandRequest request, DecisionContext context) =>
        Rejection.Invalid(book.Validate(request, context.Decision));

    protected override IReadOnlyList<Change> Describe(CommandRequest request) => request.Describe();

    protected override void Apply(CommandRequest request, DecisionContext context, PastDecision entry) =>
        book.Apply(request, context.Decision, context.Time);
}

using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Query;
using Massif.Replicated.Decisions;

namespace Massif.Replicated.Commands;

/// <summary>Commands to edges. Those of an analyst become proposals.</summary>
internal sealed class CommandsHandler(CommandBook book)
    : DecisionHandler<CommandRequest>(DecisionKind.Commands, book.Name)
{
    protected override CommandRequest? Parse(string text, ConfigErrors errors) => CommandRequest.Parse(text, errors);

    protected override Permission? Requires(CommandRequest request, SignedText decision) => Row.For(YamlMap.Word(request.Verb));

    protected override Rejection? Validate(CommandRequest request, DecisionContext context) =>
        Rejection.Invalid((context.LimitsPatterns ? ExcessIn(request) : null) ?? book.Validate(request, context.Decision));

    protected override IReadOnlyList<Change> Describe(CommandRequest request) => request.Describe();

    protected override IReadOnlyList<Change> Describe(CommandRequest request, DecisionContext context) =>
        book.Requests.Describe(request, context);

    protected override void Apply(CommandRequest request, DecisionContext context, PastDecision entry) =>
        book.Apply(request, context.Decision, context.Time);

    /// <summary>An edge runs a filter on every event, without fuel.</summary>
    private static string? ExcessIn(CommandRequest request)
    {
        if (request is not { Verb: CommandVerb.Set, Setting: EdgeSetting.Filter, Value: { } condition }) return null;
        var budget = new PatternBudget(PatternCost.OfFilter);
        var isValid = EventFilter.TryParse(condition, out _, out var error, budget: budget);
        return !isValid && budget.IsExceeded ? $"{request.Setting}: {error}" : null;
    }
}

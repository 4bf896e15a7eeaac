using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Decisions;

namespace Massif.Replicated.Alarms;

/// <summary>Actions on alarms, such as acknowledging and closing them.</summary>
internal sealed class AlarmsHandler(AlarmCases cases) : DecisionHandler<AlarmAction>(DecisionKind.Alarms, cases.Name)
{
    protected override AlarmAction? Parse(string text, ConfigErrors errors) => AlarmAction.Parse(text, errors);

    protected override Rejection? Validate(AlarmAction request, DecisionContext context) =>
        Rejection.Invalid(cases.Validate(request, context.Decision) ?? cases.Casework?.Validate(request, context));

    protected override IReadOnlyList<Change> Describe(AlarmAction request) => cases.Casework?.Describe(request) ?? request.Describe();

    protected override void Apply(AlarmAction request, DecisionContext context, PastDecision entry)
    {
        cases.Apply(request, context.Decision, context.Time);
        cases.Casework?.Apply(request, context);
    }
}

using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Decisions;

namespace Massif.Replicated.Alarms;

/// <summary>Actions on alarms, such as acknowledging and closing them.</summary>
internal sealed class AlarmsHandler(AlarmTriage triage) : DecisionHandler<AlarmAction>(DecisionKind.Alarms, triage.Name)
{
    protected override AlarmAction? Parse(string text, ConfigErrors errors) => AlarmAction.Parse(text, errors);

    protected override Rejection? Validate(AlarmAction request, DecisionContext context) =>
        Rejection.Invalid(triage.Validate(request, context.Decision) ?? triage.Casework?.Validate(request, context));

    protected override IReadOnlyList<Change> Describe(AlarmAction request) => triage.Casework?.Describe(request) ?? request.Describe();

    protected override void Apply(AlarmAction request, DecisionContext context, PastDecision entry)
    {
        triage.Apply(request, context.Decision, context.Time);
        triage.Casework?.Apply(request, context);
    }
}

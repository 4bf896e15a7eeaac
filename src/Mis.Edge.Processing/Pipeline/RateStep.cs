using Massif.Events;

namespace Massif.Mis.Edge.Processing.Pipeline;

/// <summary>Lets so many events of each source go on in a second, and drops the others.</summary>
/// <param name="events">Most events of one source in a second.</param>
/// <param name="reason">The reason that the counter shows.</param>
internal sealed class RateStep(int events, string reason) : PipelineStep
{
    public override string DropReason => reason;

    public override StepResult Take(EventDraft draft, in EventView view, Arrival arrival) =>
        arrival.Source?.IsWithin(events, arrival.Now.Nanoseconds) == false ? StepResult.Dropped : StepResult.Passed;
}

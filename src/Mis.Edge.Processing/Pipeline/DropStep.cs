using Massif.Configuration;
using Massif.Domain;
using Massif.Events;

namespace Massif.Mis.Edge.Processing.Pipeline;

/// <summary>Drops events, for the reason that is its value.</summary>
internal sealed class DropStep(string reason) : PipelineStep
{
    public override string DropReason => reason;

    public static Func<PipelineStep> Read(YamlMap entry)
    {
        var reason = entry.Name("drop");
        if (!entry.Has("if")) entry.Error("drop", "requires an if condition; without one it would drop every event");
        return () => new DropStep(reason);
    }

    public override StepResult Take(EventDraft draft, in EventView view, Arrival arrival) => StepResult.Dropped;
}

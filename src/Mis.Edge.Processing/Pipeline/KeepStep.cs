using Massif.Configuration;
using Massif.Domain;
using Massif.Events;

namespace Massif.Mis.Edge.Processing.Pipeline;

/// <summary>Drops all events for which its condition is false, for the reason that is its value.</summary>
internal sealed class KeepStep(string reason) : PipelineStep
{
    public override string DropReason => reason;

    public override bool IsForOthers => true;

    public static Func<PipelineStep> Read(YamlMap entry)
    {
        var reason = entry.Name("keep");
        if (!entry.Has("if")) entry.Error("keep", "requires an if condition; without one it has no effect");
        return () => new KeepStep(reason);
    }

    public override StepResult Take(EventDraft draft, in EventView view, Arrival arrival) => StepResult.Dropped;
}

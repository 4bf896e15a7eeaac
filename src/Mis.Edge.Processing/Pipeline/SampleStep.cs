using Massif.Configuration;
using Massif.Events;

namespace Massif.Mis.Edge.Processing.Pipeline;

/// <summary>Lets the first of every so many events go on, and drops the others.</summary>
internal sealed class SampleStep(long oneOf) : PipelineStep
{
    private long _seen;

    public override string DropReason => "sample";

    public static Func<PipelineStep> Read(YamlMap entry)
    {
        var oneOf = entry.Integer("sample", 2, 1_000_000);
        return () => new SampleStep(oneOf);
    }

    public override StepResult Take(EventDraft draft, in EventView view, Arrival arrival) =>
        _seen++ % oneOf == 0 ? StepResult.Passed : StepResult.Dropped;
}

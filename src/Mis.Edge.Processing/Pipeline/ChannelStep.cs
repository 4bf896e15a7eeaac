using Massif.Configuration;
using Massif.Domain;
using Massif.Events;

namespace Massif.Mis.Edge.Processing.Pipeline;

/// <summary>Puts events into a channel of the domain.</summary>
internal sealed class ChannelStep(ReadOnlyMemory<byte> channel) : PipelineStep
{
    /// <summary>The key that selects this kind of step.</summary>
    public const string Key = "channel";

    public static Func<PipelineStep> Read(YamlMap entry)
    {
        var name = entry.Name(Key);
        return () => new ChannelStep(EventChannel.Encode(name));
    }

    public override StepResult Take(EventDraft draft, in EventView view, Arrival arrival)
    {
        draft.Channel = channel;
        return StepResult.Changed;
    }
}

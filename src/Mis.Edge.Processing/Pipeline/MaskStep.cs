using Massif.Configuration;
using Massif.Events;
using Massif.Mis.Edge.Processing.Masks;

namespace Massif.Mis.Edge.Processing.Pipeline;

/// <summary>Replaces what a pattern matches, in the line and in every field.</summary>
internal sealed class MaskStep(TextMask? mask) : PipelineStep
{
    public const string Key = "mask";

    public TextMask Mask => mask!;

    /// <summary>Gets or sets the full names of the fields in which earlier steps can have put the result of an expression.</summary>
    public IReadOnlySet<string> Computed { get; set; } = new HashSet<string>();

    public static Func<PipelineStep> Read(YamlMap entry)
    {
        if (entry.Map(Key) is not { } map) return () => new MaskStep(null);
        var pattern = map.Text("pattern");
        var replacement = map.Node("with") is YamlScalar { IsNull: false } with ? with.Text : map.Text("with", "***");
        map.End();
        if (pattern.Length == 0) return () => new MaskStep(null);
        var mask = TextMask.Compile(pattern, replacement, out var error);
        if (mask is null) map.Error(error.Key, error.Message);
        return () => new MaskStep(mask);
    }

    public override StepResult Take(EventDraft draft, in EventView view, Arrival arrival) =>
        EventMask.Apply(Mask, Computed, draft, view) ? StepResult.Changed : StepResult.Passed;
}

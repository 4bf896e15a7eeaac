using Massif.Configuration;
using Massif.Events;
using Massif.Mis.Edge.Processing.Fields;

namespace Massif.Mis.Edge.Processing.Pipeline;

/// <summary>A step that sets fields to values which depend on the event.</summary>
internal abstract class FieldStep : PipelineStep
{
    private const int FieldsMax = 64;

    /// <summary>Gets the fields that its settings name as those to set or remove.</summary>
    public abstract IEnumerable<WritableField> Changes { get; }

    /// <summary>Returns the fields that can get the result of an expression from it, given those that can have one before it.</summary>
    public virtual IEnumerable<WritableField> Computes(IReadOnlySet<string> earlier) => [];

    /// <summary>Reads a map whose keys are fields.</summary>
    protected static IEnumerable<(WritableField Field, string Key, YamlMap Map)> ReadFields(YamlMap entry, string kind)
    {
        if (entry.Map(kind) is not { } map) yield break;
        if (map.Entries.Count is 0 or > FieldsMax) entry.Error(kind, $"has {map.Entries.Count} fields", $"1 to {FieldsMax}");
        foreach (var key in map.Entries.Keys)
        {
            if (WritableField.Of(key) is { } field) yield return (field, key, map);
            else if (key == "@timestamp") map.Error(key, "is decided before the pipeline; set it in a parser");
            else if (FieldNames.TryParse(key, out _)) map.Error(key, "is set by Massif, and no step can change it", WritableField.Allowed);
            else map.Error(key, $"there is no such field; for a label, write labels.{key}");
        }
    }
}

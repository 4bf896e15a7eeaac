using Massif.Configuration;
using Massif.RuleLanguages.Sigma.Model;

namespace Massif.RuleLanguages.Sigma.Reading;

/// <summary>Reads the parts of a detection (Sigma 2.1, section Detection).</summary>
internal static class DetectionReader
{
    /// <summary>
    /// Reads a part. A map is true if all its fields are; a list if one of its items is. Values without a field can be anywhere in the
    /// event.
    /// </summary>
    public static Expression Read(YamlNode node) => node switch
    {
        YamlMap { Entries.Count: > 0 } map => new AllOf([.. map.Entries.Select(entry => Field(entry.Key, entry.Value))]),
        YamlList { Items.Count: > 0 } list when list.Items.All(item => item is YamlScalar) => Field("", list),
        YamlList { Items.Count: > 0 } list => new AnyOf([.. list.Items.Select(Read)]),
        YamlScalar { IsNull: false } => Field("", node),
        _ => throw new SigmaException($"line {node.Line}: a search in the detection is empty"),
    };

    private static Expression Field(string key, YamlNode value)
    {
        var parts = key.Split('|');
        var values = value switch
        {
            YamlScalar scalar => [scalar],
            YamlList list when list.Items.All(item => item is YamlScalar) => list.Items.Cast<YamlScalar>().ToList(),
            _ => throw new SigmaException($"line {value.Line}: '{key}' is {value.Kind}, not a value or a list of values"),
        };
        if (values.Count == 0) throw new SigmaException($"line {value.Line}: '{key}' has no value");
        return Modifiers.Test(parts[0].Trim(), parts.Skip(1).Select(part => part.Trim()), values);
    }
}

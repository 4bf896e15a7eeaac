using System.Text.Json;
using System.Text.Json.Serialization;

namespace Massif.Events;

/// <summary>The labels that describe a pod. Clients and gateways repeat them under their ECS names, which no core compares.</summary>
public static class PodLabels
{
    private const string Chosen = "orchestrator.resource.label";

    /// <summary>Gets their names.</summary>
    public static IReadOnlyList<string> Names { get; } =
    [
        "orchestrator.type", "orchestrator.namespace", "orchestrator.resource.type", "orchestrator.resource.name",
        "orchestrator.resource.id", Chosen,
    ];

    /// <summary>Returns the ECS name of the current label; null if it is none of them.</summary>
    public static string? NameOf(in AttributeReader label) =>
        !label.IsNumber && label.Name.StartsWith("orchestrator."u8) && EventText.Decode(label.Name) is var name && Names.Contains(name)
            ? name
            : null;

    /// <summary>Returns a comma and the JSON member for a label.</summary>
    public static string Member(string name, string value) => $",\"{name}\":" + (name == Chosen && value is ['[', '"', .. var all, '"', ']']
        ? JsonSerializer.Serialize(all.Split("\",\""), LabelJson.Default.StringArray)
        : JsonSerializer.Serialize(value, LabelJson.Default.String));

    /// <summary>Adds the members to the JSON object of an event.</summary>
    public static string AddTo(string json)
    {
        if (!json.Contains("\"labels.orchestrator.", StringComparison.Ordinal)) return json;
        var root = JsonElement.Parse(json);
        foreach (var name in Names.Where(name => root.TryGetProperty("event.id", out _) && !root.TryGetProperty(name, out _)))
            if (root.TryGetProperty("labels." + name, out var value)) json = json.Insert(json.Length - 1, Member(name, value.ToString()));
        return json;
    }
}

[JsonSerializable(typeof(string[]))]
internal sealed partial class LabelJson : JsonSerializerContext;

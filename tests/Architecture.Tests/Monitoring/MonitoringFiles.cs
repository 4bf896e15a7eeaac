using System.Text.Json.Nodes;
using YamlDotNet.Serialization;

namespace Massif.Architecture.Tests.Monitoring;

/// <summary>The alert rules, their promtool tests and the dashboard in monitoring/.</summary>
internal static class MonitoringFiles
{
    public static string PrometheusDirectory { get; } = Path.Combine(Repository.Root, "monitoring", "prometheus");

    public static IReadOnlyList<JsonNode> Alerts() =>
        [.. ReadYaml("alerts.yaml").Items("groups").SelectMany(group => group.Items("rules"))];

    public static string[] AlertTestFiles() => Directory.GetFiles(PrometheusDirectory, "*.test.yaml");

    public static IReadOnlyList<JsonNode> AlertTests() => [.. AlertTestFiles().SelectMany(file => ReadYaml(file).Items("tests"))];

    public static JsonNode Dashboard() =>
        JsonNode.Parse(File.ReadAllText(Path.Combine(Repository.Root, "monitoring", "grafana", "massif.json")))!;

    /// <summary>Returns the elements of a list; none if the key is missing.</summary>
    public static IEnumerable<JsonNode> Items(this JsonNode node, string key) => node[key]?.AsArray().OfType<JsonNode>() ?? [];

    /// <summary>Returns the string at a path of keys; empty if a key is missing.</summary>
    public static string Text(this JsonNode node, params string[] path) =>
        path.Aggregate((JsonNode?)node, (parent, key) => parent?[key])?.ToString() ?? "";

    private static JsonNode ReadYaml(string name)
    {
        var document = new Deserializer().Deserialize<object>(File.ReadAllText(Path.Combine(PrometheusDirectory, name)));
        return System.Text.Json.JsonSerializer.SerializeToNode(document)!;
    }
}

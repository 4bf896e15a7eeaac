using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Json.Schema;
using YamlDotNet.Core;
using YamlDotNet.RepresentationModel;

namespace Massif.Mis.Core.Tests;

/// <summary>Reads docs/reference/openapi.yaml, and checks answers with its schemas.</summary>
internal sealed class OpenApiDocument
{
    private readonly JsonObject _root;
    private readonly JsonObject _schemas;

    public OpenApiDocument()
    {
        var yaml = new YamlStream();
        using (var text = File.OpenText(Path)) yaml.Load(text);
        _root = ToJson(yaml.Documents[0].RootNode)!.AsObject();
        Close(_root);
        _schemas = _root["components"]!["schemas"]!.AsObject();
    }

    public static string Path { get; } = System.IO.Path.GetFullPath("../../../../../docs/reference/openapi.yaml", AppContext.BaseDirectory);

    /// <summary>Checks the answer to a GET request.</summary>
    /// <param name="path">The path as in the document.</param>
    /// <param name="status">The status of the answer.</param>
    /// <param name="body">Its body.</param>
    public void Check(string path, int status, string body)
    {
        var answer = _root["paths"]![path]!["get"]!["responses"]![status.ToString(CultureInfo.InvariantCulture)];
        Assert.True(answer is not null, $"{path} answers with {status}, which the document does not have: {body}");
        if (answer["$ref"] is { } reference) answer = _root["components"]!["responses"]![reference.ToString().Split('/')[^1]];
        Check(answer!["content"]!["application/json"]!["schema"]!, body, path);
    }

    /// <summary>Checks JSON with a schema by its name.</summary>
    public void Check(string schema, string json) => Check(new JsonObject { ["$ref"] = $"#/components/schemas/{schema}" }, json, schema);

    private void Check(JsonNode schema, string json, string what)
    {
        var text = new JsonObject { ["$defs"] = _schemas.DeepClone(), ["allOf"] = new JsonArray(schema.DeepClone()) }.ToJsonString()
            .Replace("#/components/schemas/", "#/$defs/", StringComparison.Ordinal);
        using var document = JsonDocument.Parse(json);
        var options = new EvaluationOptions { OutputFormat = OutputFormat.List, RequireFormatValidation = true };
        var result = JsonSchema.FromText(text).Evaluate(document.RootElement, options);
        var errors = (result.Details ?? []).Where(detail => detail.Errors is not null)
            .Select(detail => $"{detail.InstanceLocation}: {string.Join("; ", detail.Errors!.Values)}");
        Assert.True(result.IsValid, $"{what}: {json}\n{string.Join('\n', errors)}");
    }

    /// <summary>Forbids properties that the document does not name, so that it cannot lack one. For clients more may come.</summary>
    private static void Close(JsonNode? node)
    {
        if (node is JsonArray array) foreach (var item in array) Close(item);
        if (node is not JsonObject all) return;
        foreach (var (_, value) in all) Close(value);
        if (all["type"]?.GetValueKind() == JsonValueKind.String && all["type"]!.ToString() == "object" && all.ContainsKey("properties"))
            all["additionalProperties"] = false;
    }

    private static JsonNode? ToJson(YamlNode node) => node switch
    {
        YamlMappingNode map => new JsonObject(map.Children.Select(pair => KeyValuePair.Create(pair.Key.ToString(), ToJson(pair.Value)))),
        YamlSequenceNode list => new JsonArray([.. list.Children.Select(ToJson)]),
        YamlScalarNode { Style: ScalarStyle.Plain, Value: "true" or "false" } word => JsonValue.Create(word.Value == "true"),
        YamlScalarNode { Style: ScalarStyle.Plain } plain when long.TryParse(plain.Value, CultureInfo.InvariantCulture, out var number) =>
            JsonValue.Create(number),
        _ => JsonValue.Create(((YamlScalarNode)node).Value),
    };
}

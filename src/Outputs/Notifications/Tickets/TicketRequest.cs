using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Massif.Configuration;

namespace Massif.Outputs.Notifications.Tickets;

/// <summary>The template of one request. Its keys are described in docs/reference/outputs/ticket-templates.md.</summary>
internal sealed partial record TicketRequest(
    string Method, string Path, string Body, string Fields, string FieldsIn, string List, string Field, string Contains)
{
    private const string NoConfirm = "none";

    private static readonly TicketRequest Default = new("GET", "", "", "{}", "", "", "", "");

    /// <summary>A query that makes this request unnecessary if it has a result.</summary>
    public TicketRequest? Unless { get; init; }

    /// <summary>The field in which <see cref="Unless"/> must find the change afterwards; null if the status proves it.</summary>
    public string? Confirm { get; init; }

    /// <summary>A query whose first result supplies <c>{{lookup}}</c>.</summary>
    public TicketRequest? Lookup { get; init; }

    /// <summary>Reads the keys that differ from an inherited template, and checks them with sample values.</summary>
    public static TicketRequest? Read(YamlMap? map, TicketRequest? inherited, Dictionary<string, string> samples)
    {
        if (map is null) return inherited;
        var old = inherited ?? Default;

        // The inherited query may not find what another request writes, which would then be repeated for a day.
        var isChanged = map.Has("body") || map.Has("path") || map.Has("unless");
        var confirm = map.Text("confirm", isChanged ? NoConfirm : old.Confirm ?? NoConfirm);
        var request = new TicketRequest(
            map.Text("method", old.Method, Methods(), "GET, POST, PUT, PATCH"),
            ReadText(map, "path", inherited?.Path, samples),
            ReadText(map, "body", old.Body, samples),
            ReadText(map, "fields", old.Fields, samples),
            map.Text("fields_in", old.FieldsIn),
            map.Text("list", old.List),
            map.Text("field", old.Field),
            ReadText(map, "contains", old.Contains, samples))
        {
            Unless = Read(map.Map("unless", required: false), old.Unless, samples),
            Confirm = confirm == NoConfirm ? null : confirm,
            Lookup = Read(map.Map("lookup", required: false), old.Lookup, samples),
        };
        map.End();
        return request;
    }

    /// <summary>Reads a text with placeholders.</summary>
    public static string ReadText(YamlMap map, string key, string? fallback, Dictionary<string, string> samples)
    {
        var text = map.Text(key, fallback);
        if (Placeholder().Matches(text).FirstOrDefault(match => !samples.ContainsKey(match.Groups[1].Value)) is { } unknown)
            map.Error(key, $"has the unknown placeholder {unknown.Value}", string.Join(", ", samples.Keys));
        else if (key is "body" or "fields" && text.Length > 0 && Render(text, samples) is null)
            map.Error(key, "is not a JSON object", "JSON in which placeholders for text are inside strings");
        return text;
    }

    /// <summary>Returns null for invalid JSON.</summary>
    public static JsonNode? Parse(string json)
    {
        try
        {
            return JsonNode.Parse(json, documentOptions: new() { AllowDuplicateProperties = false });
        }
        catch (JsonException)
        {
            return null;
        }
    }

    /// <summary>Follows a dotted path; null if it leads nowhere.</summary>
    public static JsonNode? At(JsonNode? node, string path) =>
        path.Split('.', StringSplitOptions.RemoveEmptyEntries).Aggregate(node, (parent, name) => (parent as JsonObject)?[name]);

    /// <summary>Replaces placeholders in one pass, so that a value cannot introduce another one.</summary>
    public static string Fill(string text, Dictionary<string, string> values, Func<string, string> escape) =>
        Placeholder().Replace(text, match => escape(values[match.Groups[1].Value]));

    public string BodyWith(Dictionary<string, string> values)
    {
        var body = Render(Body, values)!;
        var parent = At(body, FieldsIn) as JsonObject ?? body;
        foreach (var (name, value) in Render(Fields, values)!) parent[name] = value?.DeepClone();
        return body.ToJsonString();
    }

    public bool Matches(JsonNode? item, Dictionary<string, string> values) => At(item, Field)?.ToString() is { } text
        && Contains.Split('|').Any(wanted => text.Contains(Fill(wanted, values, value => value), StringComparison.Ordinal));

    private static JsonObject? Render(string json, Dictionary<string, string> values) =>
        Parse(Fill(json, values, value => JsonEncodedText.Encode(value).Value)) as JsonObject;

    [GeneratedRegex(@"\{\{([^{}""]*)\}\}")]
    private static partial Regex Placeholder();

    [GeneratedRegex(@"^(GET|POST|PUT|PATCH)\z")]
    private static partial Regex Methods();
}

using System.Text.Json;
using System.Text.Json.Nodes;
using ModelContextProtocol.Protocol;

namespace Massif.Mcp;

/// <summary>An argument of a tool.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Description">What an assistant should know of it.</param>
/// <param name="Type">Its type in JSON Schema.</param>
internal sealed record Parameter(string Name, string Description, string Type = "string")
{
    public static Parameter Since { get; } =
        new("since", "The start of the time range: 1h, 7d, yesterday or 2026-12-01T08:00:00Z. Default: no limit.");

    public static Parameter Until { get; } = new("until", "The end of the time range, in the same forms. Default: no limit.");

    // The schema has no maximum, because a client would then refuse a call that gets a cut answer here.
    public static Parameter Limit { get; } = new(
        "limit", FormattableString.Invariant($"How many rows to return. Default: {ToolCall.RowsDefault}. At most {ToolCall.RowsMax}."),
        "integer");

    public static Parameter Domains { get; } = new("domains", "Only these domains, separated by commas. Default: all.");

    public static Parameter Domain { get; } = new("domain", "The domain, as in the domain or massif.domain of an earlier answer.");

    public bool IsRequired { get; init; }

    /// <summary>Gets the only values that it can have; null for any.</summary>
    public IReadOnlyList<string>? Choices { get; init; }

    /// <summary>Gets the most characters. The default is that of the query route.</summary>
    public int LengthMax { get; init; } = 8_192;
}

/// <summary>A tool. It gets only a <see cref="CallerSet"/>, which has no key, so it can change nothing.</summary>
internal sealed record ReadTool(
    string Name, string Title, string Description, IReadOnlyList<Parameter> Parameters,
    Func<CallerSet, ToolCall, CancellationToken, Task<ToolAnswer>> RunAsync)
{
    /// <summary>Gets whether it reads nothing but events, which every token may.</summary>
    public bool ReadsOnlyEvents { get; init; }

    /// <summary>Gets whether it combines the results of several domains. Any other tool answers from one.</summary>
    public bool CombinesDomains { get; init; }

    /// <summary>Returns it with the argument that chooses among the domains of a server, if there are several.</summary>
    public ReadTool For(IReadOnlyList<string> domains)
    {
        if (domains.Count == 1) return this;
        var choice = CombinesDomains
            ? Parameter.Domains with { Description = $"{Parameter.Domains.Description} They are: {string.Join(", ", domains)}." }
            : Parameter.Domain with { Choices = domains };
        return this with { Parameters = [.. Parameters, choice] };
    }

    /// <summary>Returns its entry in the list of tools.</summary>
    public Tool Describe()
    {
        var schema = new JsonObject
        {
            ["type"] = "object",
            ["properties"] = new JsonObject(Parameters.Select(one => KeyValuePair.Create(one.Name, (JsonNode?)SchemaOf(one)))),
            ["required"] = ListOf(Parameters.Where(one => one.IsRequired).Select(one => one.Name)),
            ["additionalProperties"] = false,
        };
        return new()
        {
            Name = Name,
            Title = Title,
            Description = Description,
            InputSchema = JsonElement.Parse(schema.ToJsonString()),
            Annotations = new() { ReadOnlyHint = true, DestructiveHint = false, IdempotentHint = true, OpenWorldHint = false },
        };
    }

    private static JsonObject SchemaOf(Parameter parameter)
    {
        var schema = new JsonObject { ["type"] = parameter.Type, ["description"] = parameter.Description };
        if (parameter.Choices is { } choices) schema["enum"] = ListOf(choices);
        return schema;
    }

    private static JsonArray ListOf(IEnumerable<string> texts) => new([.. texts.Select(text => JsonValue.Create(text))]);
}

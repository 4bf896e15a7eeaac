using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Massif.Contracts;
using YamlDotNet.Core;
using YamlDotNet.RepresentationModel;

namespace Massif.Mis.Core.Tests;

/// <summary>Renders docs/reference/openapi.yaml from endpoints, their records and the documentation comments of these.</summary>
internal sealed class OpenApiGenerator
{
    private const string Head = """
        # Generated from src/Contracts/Api. Regenerate with: MASSIF_REWRITE=1 ./massif test OpenApiTests
        openapi: 3.1.0
        info:
          title: API of a Massif core
          version: "1"
          summary: Events, alarms and status of one core.
          description: |
            Each core serves this API over HTTPS (TLS 1.3). Clients authenticate with the certificate of an operator or a core.

            A response comes from one core, and up to f cores may be Byzantine. For a trustworthy result, query all cores and accept what
            f + 1 of them return identically. See api.md for examples with curl, and for the read limits of restricted operators.
          license:
            name: Apache 2.0
            identifier: Apache-2.0
        servers:
          - url: https://{core}:{port}
            variables:
              core: { default: core1, description: "ID of the core, which is also the name in its certificate." }
              port: { default: "7500", description: See api_listen in the core's node.yaml. }
        security:
          - certificate: []

        """;

    private readonly ApiSchemas _schemas = new();

    public string Render(IEnumerable<ApiEndpoint> endpoints)
    {
        var paths = new JsonObject();
        foreach (var endpoint in endpoints) (paths[endpoint.Path] ??= new JsonObject())[endpoint.Method.ToLowerInvariant()] = Of(endpoint);
        var error = new JsonObject { ["description"] = "The request failed.", ["content"] = Json(typeof(ApiError)) };
        var user = new JsonObject
        {
            ["name"] = ApiEndpoint.UserHeader,
            ["in"] = "header",
            ["description"] = "Applies the read limits of this console user.",
            ["schema"] = new JsonObject { ["type"] = "string" },
        };
        var tenant = new JsonObject
        {
            ["name"] = ApiEndpoint.TenantHeader,
            ["in"] = "header",
            ["description"] = "The tenant. Default: that of the key or user, or else default.",
            ["schema"] = new JsonObject { ["type"] = "string" },
        };
        var document = new JsonObject
        {
            ["paths"] = paths,
            ["components"] = new JsonObject
            {
                ["securitySchemes"] = new JsonObject { ["certificate"] = new JsonObject { ["type"] = "mutualTLS" } },
                ["parameters"] = new JsonObject { ["User"] = user, ["Tenant"] = tenant },
                ["responses"] = new JsonObject { ["Error"] = error },
                ["schemas"] = _schemas.All(),
            },
        };
        using var text = new StringWriter();
        new YamlStream(new YamlDocument(ToYaml(document))).Save(new Emitter(text, 2, 120), assignAnchors: false);
        return Head + text.ToString().Replace("\n...\n", "\n", StringComparison.Ordinal);
    }

    private JsonObject Of(ApiEndpoint endpoint)
    {
        var operation = new JsonObject { ["operationId"] = endpoint.Id, ["summary"] = endpoint.Summary };
        if (endpoint.Description is { } description) operation["description"] = description;
        var user = new JsonObject { ["$ref"] = "#/components/parameters/User" };
        operation["parameters"] = new JsonArray([.. ApiParameter.Of(endpoint.RequestType).Select(one => Of(endpoint, one)), user]);
        if (endpoint.Tenancy != Tenancy.Provider)
            operation["parameters"]!.AsArray().Add(new JsonObject { ["$ref"] = "#/components/parameters/Tenant" });
        if (endpoint.Body is { } body)
            operation["requestBody"] = new JsonObject { ["required"] = true, ["description"] = body, ["content"] = Opaque(null) };
        var success = new JsonObject { ["description"] = endpoint.MediaType is null ? "Accepted." : "Success." };
        if (endpoint.MediaType is { } type)
            success["content"] = endpoint.ResponseType == typeof(Empty) ? Opaque(type) : Json(endpoint.ResponseType);
        var responses = operation["responses"] = new JsonObject { [endpoint.MediaType is null ? "202" : "200"] = success };
        foreach (var status in endpoint.Errors.Append(403).Append(503).Order())
            responses[status.ToString(CultureInfo.InvariantCulture)] = new JsonObject { ["$ref"] = "#/components/responses/Error" };
        return operation;
    }

    private JsonObject Of(ApiEndpoint endpoint, ApiParameter parameter)
    {
        var schema = new JsonObject { ["type"] = parameter.IsNumber ? "integer" : "string" };
        if (parameter.IsNumber) schema["minimum"] = parameter.Minimum;
        if (parameter.Maximum is { } maximum) schema["maximum"] = maximum;
        if (parameter.MaxLength is { } length) schema["maxLength"] = length;
        if (parameter.Values.Count > 0) schema["enum"] = JsonSerializer.SerializeToNode(parameter.Values);
        if (parameter.Default is { } value) schema["default"] = JsonSerializer.SerializeToNode(value);
        return new()
        {
            ["name"] = parameter.Name,
            ["in"] = parameter.IsIn(endpoint.Path) ? "path" : "query",
            ["required"] = parameter.IsRequired,
            ["description"] = _schemas.Describe(endpoint.RequestType, parameter.PropertyName),
            ["schema"] = schema,
        };
    }

    private JsonObject Json(Type type) => new() { ["application/json"] = new JsonObject { ["schema"] = _schemas.Of(type) } };

    private static JsonObject Opaque(string? type) => new() { [type ?? "application/octet-stream"] = new JsonObject() };

    private static YamlNode ToYaml(JsonNode? node) => node switch
    {
        JsonObject map => new YamlMappingNode(map.Select(one => KeyValuePair.Create<YamlNode, YamlNode>(Text(one.Key), ToYaml(one.Value)))),
        JsonArray list => new YamlSequenceNode(list.Select(ToYaml))
        {
            Style = list.All(item => item is JsonValue) ? YamlDotNet.Core.Events.SequenceStyle.Flow : default,
        },
        _ when node!.GetValueKind() == JsonValueKind.String => Text(node.GetValue<string>()),
        _ => new YamlScalarNode(node.ToJsonString()),
    };

    private static YamlScalarNode Text(string text) =>
        new(text) { Style = text.All(char.IsAsciiDigit) ? ScalarStyle.DoubleQuoted : default };
}

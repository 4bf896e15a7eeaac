using System.Text.Json;
using System.Text.Json.Nodes;
using Massif.Admin;
using Massif.Contracts;
using Massif.WebConsole.Access;
using Massif.WebConsole.Api;
using Massif.WebConsole.Tokens;

namespace Massif.WebConsole.Tests;

/// <summary>Renders src/WebConsole/Api/openapi.json from the routes, their records and the documentation comments of these.</summary>
/// <remarks>It is OpenAPI 3.0, which more generators and SOAR products read than 3.1.</remarks>
internal sealed class ConsoleOpenApi
{
    private const string Head = $$"""
        {
          "openapi": "3.0.3",
          "info": {
            "title": "API of a Massif console",
            "version": "1",
            "description": "Search events, triage alarms, edit lists and block addresses with a token from `massif token create`.",
            "license": {"name": "Apache 2.0", "url": "https://www.apache.org/licenses/LICENSE-2.0"}
          },
          "servers": [{"url": "{{Gate.ApiPath}}"}],
          "security": [{"token": []}]
        }
        """;

    private readonly ApiSchemas _schemas = new();

    public string Render()
    {
        var document = JsonNode.Parse(Head)!;
        var paths = document["paths"] = new JsonObject();
        foreach (var route in ApiServer.Routes) (paths[route.Path] ??= new JsonObject())[route.Method.ToLowerInvariant()] = Of(route);
        var schemas = _schemas.All();
        Add(nameof(AlarmRecord), "state", "`open`, `acknowledged`, `snoozed`, `closed` or `unknown`.");
        Add(nameof(CommandRecord), "enforcement", "`enforced`, `partial`, `not_enforced` or `unknown`. Absent unless it is ordered.");
        Add(nameof(CommandPlace), "enforcement", "The same at this edge.");
        Add(nameof(CommandPlace), "enforcement_detail", "What enforces it, or why that is not confirmed.");
        foreach (var schema in ApiServer.Routes.Where(route => route.IsInOneDomain).Select(route => SchemaNameOf(route.Response))
            .Concat([nameof(CommandRecord), nameof(IntelMatch)]))
            Add(schema, DomainItems.Name, "Its domain. Absent if the console has only one.");
        document["components"] = new JsonObject
        {
            ["securitySchemes"] = new JsonObject { ["token"] = new JsonObject { ["type"] = "http", ["scheme"] = "bearer" } },
            ["schemas"] = schemas,
        };
        Downgrade(schemas);
        return document.ToJsonString(new() { WriteIndented = true, Encoder = ApiJson.Options.Encoder }) + "\n";

        static string SchemaNameOf(Type type) => (type.IsGenericType ? type.GenericTypeArguments[0] : type).Name;

        void Add(string schema, string member, string description) =>
            schemas[schema]!["properties"]![member] = new JsonObject { ["type"] = "string", ["description"] = description };
    }

    /// <summary>Version 3.0 allows no empty <c>required</c> and nothing beside a reference, and its generators need types.</summary>
    private static void Downgrade(JsonNode? node)
    {
        if (node is not JsonObject all) return;
        if (all["required"] is JsonArray { Count: 0 }) all.Remove("required");
        if (all.ContainsKey("$ref")) all.Remove("description");
        if (all["enum"] is JsonArray) all["type"] = "string";
        foreach (var (_, value) in all) Downgrade(value);
    }

    private static JsonObject Text(string name, string description, string place = "header") => new()
    {
        ["name"] = name,
        ["in"] = place,
        ["description"] = description,
        ["schema"] = new JsonObject { ["type"] = "string" },
    };

    private JsonObject Of(ApiRoute route)
    {
        var parameters = new JsonArray([.. ApiParameter.Of(route.Parameters).Select(one => Of(route, one))]);
        var responses = new JsonObject { ["200"] = Json("Success.", route.Response) };
        if (route.Response == typeof(ActionResult))
        {
            parameters.Add(Text(IdempotentChange.Header, "A retry with this text within 24 hours gets the same response."));
            responses["202"] = Json("It awaits approval.", route.Response);
        }

        parameters.Add(Text(ApiEndpoint.TenantHeader, "The tenant of the token, on the provider's console."));
        if (route.IsInOneDomain) parameters.Add(Text(DomainItems.Name, "The domain. Default: the console's own.", "query"));
        responses["default"] = Json("The request failed.", typeof(ErrorBody));
        var operation = new JsonObject
        {
            ["operationId"] = route.Id,
            ["summary"] = route.Summary,
            ["description"] = route.Scope is null ? "Any token may call it." : $"Requires the scope `{route.Scope}`.",
            ["parameters"] = parameters,
        };
        if (route.Body is { } body) (operation["requestBody"] = Json(_schemas.Describe(body), body))["required"] = true;
        operation["responses"] = responses;
        return operation;
    }

    private JsonObject Of(ApiRoute route, ApiParameter parameter)
    {
        var schema = new JsonObject { ["type"] = parameter.IsNumber ? "integer" : "string" };
        if (parameter.Maximum is { } maximum) (schema["minimum"], schema["maximum"]) = (parameter.Minimum, maximum);
        if (parameter.Values.Count > 0) schema["enum"] = JsonSerializer.SerializeToNode(parameter.Values);
        if (parameter.Default is { } value) schema["default"] = JsonSerializer.SerializeToNode(value);
        return new()
        {
            ["name"] = parameter.Name,
            ["in"] = parameter.IsIn(route.Path) ? "path" : "query",
            ["required"] = parameter.IsRequired,
            ["description"] = _schemas.Describe(route.Parameters, parameter.PropertyName),
            ["schema"] = schema,
        };
    }

    private JsonObject Json(string description, Type type) => new()
    {
        ["description"] = description,
        ["content"] = new JsonObject { ["application/json"] = new JsonObject { ["schema"] = _schemas.Of(type) } },
    };
}

using System.Text.Json;
using System.Text.Json.Nodes;
using Massif.Contracts;

namespace Massif.WebConsole.Api;

/// <summary>Names the domain in the responses of a console that has several.</summary>
internal static class DomainItems
{
    /// <summary>The parameter that chooses the domain of a route, and the member that names it.</summary>
    public const string Name = "domain";

    /// <summary>Returns a response with the name, which each item of a page gets too.</summary>
    public static JsonNode AddTo(object response, string domain)
    {
        var json = JsonSerializer.SerializeToNode(response, ApiJson.Options)!;
        foreach (var item in json["items"]?.AsArray() ?? []) item![Name] = domain;
        json[Name] = domain;
        return json;
    }
}

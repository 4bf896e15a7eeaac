using System.Text.Json;
using Massif.Client;

namespace Massif.Mcp;

/// <summary>Names the domain if a server has several, but searches only one. A set of one domain does not do that.</summary>
/// <param name="Name">Its name; null if there is nothing to add.</param>
internal readonly record struct SoleDomain(string? Name)
{
    /// <summary>Gets the text before an error.</summary>
    public string Prefix => Name is null ? "" : $"domain {Name}: ";

    public static SoleDomain Of(DomainSet searched, bool hasSeveral) =>
        new(hasSeveral && searched.Domains is [var only] ? only.Name : null);

    /// <summary>Returns an item of a result. An event gets the field with the name.</summary>
    public JsonElement AddTo(JsonElement item, SearchKind kind) =>
        Name is null || kind != SearchKind.Events || item.TryGetProperty(DomainField.Name, out _)
            ? item
            : JsonElement.Parse(DomainField.AddTo(item.GetRawText(), Name));
}

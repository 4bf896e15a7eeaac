using System.Reflection;
using System.Text.Json.Nodes;
using System.Text.Json.Schema;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using System.Text.RegularExpressions;
using System.Xml.Linq;
using Massif.Contracts;
using Massif.Events;

namespace Massif.Tests.Support;

/// <summary>Collects the JSON schemas of API records, one named schema per record.</summary>
public sealed partial class ApiSchemas
{
    private readonly SortedDictionary<string, JsonObject> _named = new(StringComparer.Ordinal);
    private readonly Dictionary<Assembly, Dictionary<string, XElement>> _comments = [];

    /// <summary>Returns the schemas of the records so far.</summary>
    public JsonObject All() => new(_named.Select(one => KeyValuePair.Create(one.Key, (JsonNode?)one.Value)));

    /// <summary>Returns the schema of a type. Responses omit nulls, so no schema allows one.</summary>
    public JsonObject Of(Type type)
    {
        type = Nullable.GetUnderlyingType(type) ?? type;
        if (type.IsGenericType && type.GetGenericTypeDefinition() == typeof(RawJson<>)) return Of(type.GenericTypeArguments[0]);
        var info = ApiJson.Options.GetTypeInfo(type);
        switch (info.Kind)
        {
            case JsonTypeInfoKind.Enumerable: return new() { ["type"] = "array", ["items"] = Of(info.ElementType!) };
            case JsonTypeInfoKind.Dictionary: return new() { ["type"] = "object", ["additionalProperties"] = Of(info.ElementType!) };
            case JsonTypeInfoKind.Object:
                if (!_named.ContainsKey(type.Name)) _named.Add(type.Name, type == typeof(EventRecord) ? OfEvent() : OfRecord(info));
                return new() { ["$ref"] = $"#/components/schemas/{type.Name}" };
            default:
                var schema = info.GetJsonSchemaAsNode(new() { TreatNullObliviousAsNonNullable = true });
                if (type == typeof(long) || type == typeof(ulong)) schema["format"] = "int64"; // Generators assume 32 bits.
                return schema as JsonObject ?? new() { ["type"] = "object" };
        }
    }

    /// <summary>Returns the documentation comment of a type or one of its properties as Markdown.</summary>
    public string Describe(Type type, string? property = null)
    {
        if (!_comments.TryGetValue(type.Assembly, out var members))
        {
            members = _comments[type.Assembly] = XDocument.Load(Path.ChangeExtension(type.Assembly.Location, ".xml"))
                .Descendants("member").ToDictionary(member => (string)member.Attribute("name")!);
        }

        var comment = members[property is null ? $"T:{type.FullName}" : $"P:{type.FullName}.{property}"].Element("summary")!;
        var text = string.Concat(comment.Nodes().Select(node => node is XElement tag ? $"`{tag.Value}`" : ((XText)node).Value));
        text = Spaces().Replace(text, " ").Trim();
        return text.StartsWith("Gets ", StringComparison.Ordinal) ? char.ToUpperInvariant(text[5]) + text[6..] : text;
    }

    private JsonObject OfRecord(JsonTypeInfo record)
    {
        var (properties, required) = (new JsonObject(), new JsonArray());
        foreach (var property in record.Properties.Where(property => property.Get is not null))
        {
            var member = (PropertyInfo)property.AttributeProvider!;
            if (member.IsDefined(typeof(AddedByClientAttribute))) continue;
            var isQuoted = property.NumberHandling?.HasFlag(JsonNumberHandling.WriteAsString) == true;
            var schema = properties[property.Name] = Of(isQuoted ? typeof(string) : property.PropertyType);
            schema["description"] = Describe(record.Type, member.Name);
            if (!property.IsGetNullable) required.Add(property.Name);
        }

        return new() { ["type"] = "object", ["description"] = Describe(record.Type), ["required"] = required, ["properties"] = properties };
    }

    private JsonObject OfEvent()
    {
        var properties = new JsonObject { ["event.id"] = Of(typeof(string)) };
        properties["event.id"]!["description"] = "Edge, incarnation, batch sequence number and index in the batch. IDs are never reused.";
        foreach (var field in FieldNames.All.Where(field => field != EventField.Attributes))
        {
            properties[FieldNames.NameOf(field)] = Of(FieldNames.KindOf(field) switch
            {
                FieldKind.Number => typeof(long),
                FieldKind.Time => typeof(DateTimeOffset),
                FieldKind.Set => typeof(string[]),
                _ => field == EventField.StructuredData ? typeof(System.Text.Json.JsonElement) : typeof(string),
            });
        }

        return new()
        {
            ["type"] = "object",
            ["description"] = Describe(typeof(EventRecord)),
            ["required"] = new JsonArray("event.id", "@timestamp", "event.created"),
            ["patternProperties"] = new JsonObject { [@"^labels\."] = new JsonObject { ["type"] = new JsonArray("string", "integer") } },
            ["properties"] = properties,
        };
    }

    [GeneratedRegex(@"\s+")]
    private static partial Regex Spaces();
}

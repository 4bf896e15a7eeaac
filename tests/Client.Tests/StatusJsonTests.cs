using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;

namespace Massif.Client.Tests;

public sealed class StatusJsonTests
{
    private static readonly JsonSerializerOptions Options =
        new(ClientJsonContext.Default.Options) { TypeInfoResolver = new DefaultJsonTypeInfoResolver() };

    [Fact]
    public void A_status_with_every_optional_member_is_printed()
    {
        var full = ExampleOf(typeof(DomainStatus));
        var printed = JsonNode.Parse(full.Deserialize<DomainStatus>(Options)!.ToJson())!;
        Assert.Empty(PathsOf(full, "").Except(PathsOf(printed, "")));
        Assert.NotNull(printed["replicas"]![0]!["report"]!["retention"]!["archive"]!["held_since"]!["x"]);
    }

    private static IEnumerable<string> PathsOf(JsonNode? node, string path) => node switch
    {
        JsonObject members => members.SelectMany(member => PathsOf(member.Value, $"{path}.{member.Key}")),
        JsonArray items => items.SelectMany(item => PathsOf(item, $"{path}[]")),
        null => [],
        _ => [path],
    };

    /// <summary>Returns JSON in which every member has a value, and every list and dictionary an item.</summary>
    private static JsonNode ExampleOf(Type type)
    {
        type = Nullable.GetUnderlyingType(type) ?? type;
        var info = Options.GetTypeInfo(type);
        return info.Kind switch
        {
            JsonTypeInfoKind.Object => new JsonObject(info.Properties
                .Where(member => member.Get is not null && (member.Set is not null || member.AssociatedParameter is not null))
                .Select(member => KeyValuePair.Create(member.Name, (JsonNode?)ExampleOf(member.PropertyType)))),
            JsonTypeInfoKind.Enumerable => new JsonArray(ExampleOf(info.ElementType!)),
            JsonTypeInfoKind.Dictionary => new JsonObject { ["x"] = ExampleOf(info.ElementType!) },
            _ when type == typeof(string) => "x",
            _ when type == typeof(Uri) => "https://example.org/",
            _ when type == typeof(bool) => true,
            _ when type == typeof(DateTimeOffset) => "2027-01-01T00:00:00Z",
            _ when type.IsEnum => JsonSerializer.SerializeToNode(Enum.GetValues(type).GetValue(0), type, Options)!,
            _ => 1,
        };
    }
}

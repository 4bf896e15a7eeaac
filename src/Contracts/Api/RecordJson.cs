using System.Collections;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace Massif.Contracts;

/// <summary>The format of the API for records without enums. It needs no reflection, which the agent's native program lacks.</summary>
/// <param name="types">A generated context that has the records.</param>
public sealed class RecordJson(IJsonTypeInfoResolver types)
{
    private readonly JsonSerializerOptions _options = OptionsFor(types);

    /// <summary>Returns a record as JSON.</summary>
    public string Write<T>(T value) => JsonSerializer.Serialize(value, TypeOf<T>());

    /// <summary>Reads a record. Returns null if the JSON is something else.</summary>
    public T? TryRead<T>(ReadOnlySpan<byte> json)
        where T : class
    {
        try
        {
            return JsonSerializer.Deserialize(json, TypeOf<T>());
        }
        catch (JsonException)
        {
            return null;
        }
    }

    internal static JsonSerializerOptions OptionsFor(IJsonTypeInfoResolver types) => new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        RespectNullableAnnotations = true,
        TypeInfoResolver = types.WithAddedModifier(RejectIncomplete),
    };

    private JsonTypeInfo<T> TypeOf<T>() => _options.GetTypeInfo<T>();

    /// <summary>The serializer alone accepts a missing property and a null in a list, even where the type forbids null.</summary>
    private static void RejectIncomplete(JsonTypeInfo type)
    {
        if (type.Kind != JsonTypeInfoKind.Object) return;
        foreach (var property in type.Properties)
            property.IsRequired |=
                property.AssociatedParameter is { IsNullable: false, HasDefaultValue: false, IsMemberInitializer: false };
        var lists = type.Properties.Where(property => property.Get is not null && property.PropertyType != typeof(string)
            && property.PropertyType.IsAssignableTo(typeof(IEnumerable))).ToList();
        if (lists.Count == 0) return;
        type.OnDeserialized = record =>
        {
            if (lists.Find(list => list.Get!(record) is IEnumerable items && items.Cast<object?>().Contains(null)) is { } broken)
                throw new JsonException($"{broken.Name} contains null.");
        };
    }
}

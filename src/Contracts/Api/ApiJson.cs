using System.Collections;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace Massif.Contracts;

/// <summary>Writes and reads the records of the API. Equal records give equal bytes, which clients compare between cores.</summary>
public static class ApiJson
{
    /// <summary>Gets the options: snake_case names, no nulls, and only the escapes that JSON requires.</summary>
    public static JsonSerializerOptions Options { get; } = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        RespectNullableAnnotations = true,
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.SnakeCaseLower, allowIntegerValues: false) },
        TypeInfoResolver = new DefaultJsonTypeInfoResolver { Modifiers = { RejectIncomplete } },
    };

    /// <summary>Returns a record as JSON.</summary>
    public static string Write<T>(T value) => JsonSerializer.Serialize(value, Options);

    /// <summary>Reads a record. Returns null if the JSON is something else, because a faulty core can send anything.</summary>
    public static T? TryRead<T>(ReadOnlySpan<byte> json, JsonSerializerOptions? options = null)
        where T : class
    {
        try
        {
            return JsonSerializer.Deserialize<T>(json, options ?? Options);
        }
        catch (JsonException)
        {
            return null;
        }
    }

    /// <inheritdoc cref="TryRead{T}(ReadOnlySpan{byte}, JsonSerializerOptions)"/>
    public static T? TryRead<T>(JsonElement? json)
        where T : class => json is { } value ? TryRead<T>(System.Runtime.InteropServices.JsonMarshal.GetRawUtf8Value(value)) : null;

    /// <summary>The serializer alone accepts a missing property and a null in a list, even where the type forbids null.</summary>
    private static void RejectIncomplete(JsonTypeInfo type)
    {
        if (type.Kind != JsonTypeInfoKind.Object) return;
        foreach (var property in type.Properties)
            property.IsRequired |= property.AssociatedParameter is { IsNullable: false, HasDefaultValue: false };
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

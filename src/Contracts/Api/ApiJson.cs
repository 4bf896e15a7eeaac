using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace Massif.Contracts;

/// <summary>Writes and reads the records of the API. Equal records give equal bytes, which clients compare between cores.</summary>
public static class ApiJson
{
    /// <summary>Gets the options: snake_case names, no nulls, and only the escapes that JSON requires.</summary>
    public static JsonSerializerOptions Options { get; } = CreateOptions();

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

    private static JsonSerializerOptions CreateOptions()
    {
        var options = RecordJson.OptionsFor(new DefaultJsonTypeInfoResolver());
        options.Converters.Add(new JsonStringEnumConverter(JsonNamingPolicy.SnakeCaseLower, allowIntegerValues: false));
        return options;
    }
}

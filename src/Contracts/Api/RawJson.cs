using System.Runtime.InteropServices;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace Massif.Contracts;

/// <summary>A <typeparamref name="T"/> inside a response, kept as its exact bytes so that clients can vote on each item.</summary>
/// <param name="utf8">Valid JSON.</param>
[JsonConverter(typeof(RawJsonConverter))]
public sealed class RawJson<T>(ReadOnlyMemory<byte> utf8)
    where T : class
{
    /// <summary>Gets the bytes.</summary>
    public ReadOnlyMemory<byte> Utf8 => utf8;

    /// <summary>Returns the record; null if the bytes are something else.</summary>
    public T? Read() => ApiJson.TryRead<T>(utf8.Span);

    /// <summary>Returns the JSON.</summary>
    public override string ToString() => Encoding.UTF8.GetString(utf8.Span);
}

internal sealed class RawJsonConverter : JsonConverterFactory
{
    public override bool CanConvert(Type typeToConvert) => true;

    public override JsonConverter CreateConverter(Type typeToConvert, JsonSerializerOptions options) =>
        (JsonConverter)Activator.CreateInstance(typeof(Converter<>).MakeGenericType(typeToConvert.GenericTypeArguments))!;

    private sealed class Converter<T> : JsonConverter<RawJson<T>>
        where T : class
    {
        public override RawJson<T> Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
        {
            using var value = JsonDocument.ParseValue(ref reader);
            return new(JsonMarshal.GetRawUtf8Value(value.RootElement).ToArray());
        }

        public override void Write(Utf8JsonWriter writer, RawJson<T> value, JsonSerializerOptions options) =>
            writer.WriteRawValue(value.Utf8.Span, skipInputValidation: true);
    }
}

using System.Text.Json;
using System.Text.Json.Serialization;

namespace Massif.Client;

/// <summary>Cuts the texts in the report of a replica. A faulty one could otherwise fill every page and terminal that shows them.</summary>
internal sealed class ShortText : JsonConverter<string>
{
    /// <summary>Most characters of a text. Correct replicas send a few hundred.</summary>
    public const int CharsMax = 4_000;

    /// <inheritdoc />
    public override string? Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        reader.GetString() is { Length: > CharsMax } text ? text[..CharsMax] : reader.GetString();

    /// <inheritdoc />
    public override void Write(Utf8JsonWriter writer, string value, JsonSerializerOptions options) => writer.WriteStringValue(value);

    /// <inheritdoc />
    public override string ReadAsPropertyName(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        Read(ref reader, typeToConvert, options)!;

    /// <inheritdoc />
    public override void WriteAsPropertyName(Utf8JsonWriter writer, string value, JsonSerializerOptions options) =>
        writer.WritePropertyName(value);
}

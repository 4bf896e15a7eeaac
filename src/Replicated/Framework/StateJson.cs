using System.Buffers;
using System.Runtime.CompilerServices;
using System.Text.Json;

namespace Massif.Replicated.Framework;

/// <summary>Writes and reads one version of an application's stored records.</summary>
public sealed class StateJson
{
    private readonly JsonSerializerOptions _options;
    private readonly ConditionalWeakTable<object, byte[]> _cache = [];

    internal StateJson(JsonSerializerOptions options) => _options = options;

    /// <summary>Gets the encoder for records that are encoded on their own and then embedded in others.</summary>
    internal StateJson Parts { get => field ?? this; init; }

    /// <summary>Gets whether reading rejects <c>null</c>, which the serializer accepts in any list.</summary>
    internal bool RejectsNull { get; init; }

    /// <summary>Writes a record.</summary>
    public void Write<T>(IBufferWriter<byte> destination, T value)
    {
        using var json = new Utf8JsonWriter(destination, new() { Encoder = _options.Encoder, SkipValidation = true });
        JsonSerializer.Serialize(json, value, _options);
    }

    /// <summary>Returns the bytes of a record.</summary>
    public byte[] ToBytes<T>(T value) => JsonSerializer.SerializeToUtf8Bytes(value, _options);

    /// <summary>Returns the bytes of an immutable record. They are kept as long as it lives, so it is encoded only once.</summary>
    public byte[] ToCachedBytes(object value) => _cache.GetValue(value, ToBytes);

    /// <summary>Reads a record.</summary>
    /// <exception cref="FormatException">The bytes are something else.</exception>
    public T Read<T>(ReadOnlySpan<byte> json)
        where T : class
    {
        try
        {
            for (var reader = new Utf8JsonReader(json); RejectsNull && reader.Read();)
                if (reader.TokenType == JsonTokenType.Null) throw new JsonException("It contains null.");
            return JsonSerializer.Deserialize<T>(json, _options) ?? throw new JsonException("It is null.");
        }
        catch (JsonException error)
        {
            throw new FormatException($"A stored {typeof(T).Name} cannot be read: {error.Message}", error);
        }
    }

    /// <summary>Reads an immutable record, and keeps its bytes for <see cref="ToCachedBytes"/>.</summary>
    /// <exception cref="FormatException">The bytes are something else.</exception>
    public T ReadCached<T>(ReadOnlySpan<byte> json)
        where T : class
    {
        var value = Read<T>(json);
        _cache.AddOrUpdate(value, json.ToArray());
        return value;
    }
}

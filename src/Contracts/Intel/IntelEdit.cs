using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Massif.Configuration;

namespace Massif.Contracts;

/// <summary>A decision that creates, changes or removes an indicator list.</summary>
/// <param name="Name">The list.</param>
/// <param name="Replaces">The revision that the list must have; empty if it must not exist, or <see cref="AnyRevision"/>.</param>
/// <param name="Records">The entries to add, replace and remove, in their binary form. Null removes the list.</param>
/// <param name="Expires">When the whole list expires; null for never.</param>
/// <param name="More">Whether further decisions of the same update follow.</param>
public sealed record IntelEdit(string Name, string Replaces, byte[]? Records = null, DateTimeOffset? Expires = null, bool More = false)
{
    /// <summary>The kind of the decision.</summary>
    public const string DecisionKind = Domain.DecisionKind.Intel;

    /// <summary>Edits the entries of a list whatever its revision, and keeps its expiry. Requires feature level 5.</summary>
    public const string AnyRevision = "*";

    /// <summary>The maximum number of lists.</summary>
    public const int ListsMax = 32;

    /// <summary>The maximum size of all lists together, in bytes.</summary>
    public const int TotalBytesMax = 48 * 1024 * 1024;

    private static readonly JsonSerializerOptions Strict = new(JsonSerializerOptions.Strict)
    {
        PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower,
        Converters = { new UnixSeconds() },
    };

    /// <summary>Parses the text of a decision. Returns null and adds an error if it is invalid.</summary>
    public static IntelEdit? Parse(string text, ConfigErrors errors)
    {
        try
        {
            return JsonSerializer.Deserialize<IntelEdit>(text, Strict) ?? throw new JsonException();
        }
        catch (JsonException invalid)
        {
            errors.Add(DecisionKind, 0, invalid.Path ?? "", "is not valid in an edit of an indicator list");
            return null;
        }
    }

    /// <summary>Returns the revision of a list after the decision with this text, which names the revision before it.</summary>
    public static string RevisionAfter(string text) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text.TrimEnd())));

    /// <summary>Returns the text of the decision.</summary>
    public override string ToString() => JsonSerializer.Serialize(this, Strict) + "\n";

    // A time in text form could lack its offset, and would then depend on each core's time zone.
    private sealed class UnixSeconds : System.Text.Json.Serialization.JsonConverter<DateTimeOffset>
    {
        public override DateTimeOffset Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            DateTimeOffset.FromUnixTimeSeconds(reader.GetUInt32());

        public override void Write(Utf8JsonWriter writer, DateTimeOffset value, JsonSerializerOptions options) =>
            writer.WriteNumberValue(Math.Clamp(value.ToUnixTimeSeconds(), 0, uint.MaxValue));
    }
}

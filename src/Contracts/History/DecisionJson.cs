using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using Massif.Configuration;

namespace Massif.Contracts;

/// <summary>Reads the JSON of signed decisions. An ignored key would let signers approve something other than what takes effect.</summary>
public static class DecisionJson
{
    /// <summary>Gets the options of the API, but with unknown and repeated keys rejected.</summary>
    internal static JsonSerializerOptions Strict { get; } = new(ApiJson.Options)
    {
        UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow,
        AllowDuplicateProperties = false,
    };

    /// <summary>Reads a decision as strictly as <paramref name="errors"/> demands. Returns null if it is invalid.</summary>
    public static T? TryRead<T>(string text, ConfigErrors errors)
        where T : class => ApiJson.TryRead<T>(Encoding.UTF8.GetBytes(text), errors is { IsStrictJson: true } ? Strict : null);
}

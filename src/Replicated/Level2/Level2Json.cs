using System.Text.Json;
using Massif.Contracts;
using Massif.Replicated.Framework;

namespace Massif.Replicated.Level2;

/// <summary>The encoders of releases 0.1.0 and 0.2.0. They write whatever members a class has.</summary>
internal static class Level2Json
{
    /// <summary>Gets that of the API, whose escaping depends on the runtime's Unicode version.</summary>
    public static StateJson Api { get; } = new(ApiJson.Options);

    /// <summary>Gets one that escapes everything but ASCII, except in embedded records.</summary>
    public static StateJson AsciiApi { get; } = new(new(ApiJson.Options) { Encoder = null }) { Parts = Api };

    public static StateJson WithNulls { get; } = new(new() { PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower });

    public static StateJson RelaxedWithNulls { get; } =
        new(new() { PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower, Encoder = ApiJson.Options.Encoder });

    public static StateJson PascalCase { get; } = new(JsonSerializerOptions.Default);
}

using System.Text.Json.Serialization;

namespace Massif.Contracts;

/// <summary>The JSON of the records that agents exchange with their edge.</summary>
public static partial class FleetJson
{
    /// <summary>Reads and writes polls, responses, certificates and manifests.</summary>
    public static RecordJson Records { get; } = new(Types.Default);

    [JsonSourceGenerationOptions(GenerationMode = JsonSourceGenerationMode.Metadata)]
    [JsonSerializable(typeof(AgentPoll))]
    [JsonSerializable(typeof(AgentResponse))]
    private sealed partial class Types : JsonSerializerContext;
}

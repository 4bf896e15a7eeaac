using System.Text.Json;
using System.Text.Json.Serialization;

namespace Massif.Mis.Edge.Inputs.Kubernetes;

/// <summary>The JSON of the saved positions, and of a pod's labels.</summary>
[JsonSourceGenerationOptions(JsonSerializerDefaults.Strict)]
[JsonSerializable(typeof(Dictionary<string, PodLogPosition>), TypeInfoPropertyName = "Positions")]
[JsonSerializable(typeof(PodRecorder.Saved))]
[JsonSerializable(typeof(List<string>))]
internal sealed partial class KubernetesJson : JsonSerializerContext;

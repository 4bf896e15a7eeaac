using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace Massif.Domain;

/// <summary>A fault of a node that cores have reported in their one order.</summary>
/// <param name="Time">Agreed time of the report, nanoseconds since 1970 UTC.</param>
/// <param name="Epoch">The epoch in which they reported it.</param>
/// <param name="Node">Id of the node.</param>
/// <param name="Kind">What it did, as in <c>echo_equivocation</c>.</param>
/// <param name="ReportedBy">Ids of the cores that have evidence of it.</param>
/// <param name="IsProved">Whether they are f + 1, so that one of them is correct. Before, either the node or the cores are faulty.</param>
public sealed record NodeFault(long Time, uint Epoch, string Node, string Kind, ImmutableArray<string> ReportedBy, bool IsProved)
{
    /// <summary>Gets the identity: a fault is told again when more cores report it.</summary>
    [JsonIgnore]
    public string Id => $"evidence/{Epoch}/{Node}/{Kind}/{ReportedBy.Length}";

    /// <summary>Returns the word for a kind, as in <c>echo_equivocation</c> for <c>EchoEquivocation</c>.</summary>
    public static string WordOf(string kind) => JsonNamingPolicy.SnakeCaseLower.ConvertName(kind);

    /// <summary>Reads what <see cref="ToJson"/> returned.</summary>
    /// <exception cref="JsonException">It is something else.</exception>
    public static NodeFault FromJson(ReadOnlySpan<byte> json) =>
        JsonSerializer.Deserialize(json, FaultJsonContext.Default.NodeFault) ?? throw new JsonException("This is not a fault.");

    /// <summary>Returns the fault as JSON; equal faults give equal bytes.</summary>
    public byte[] ToJson() => JsonSerializer.SerializeToUtf8Bytes(this, FaultJsonContext.Default.NodeFault);
}

/// <summary>Writes and reads faults as JSON.</summary>
[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower)]
[JsonSerializable(typeof(NodeFault))]
internal sealed partial class FaultJsonContext : JsonSerializerContext;

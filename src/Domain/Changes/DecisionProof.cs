using System.Text.Json.Serialization;

namespace Massif.Domain;

/// <summary>The operator's signature of a decision (docs/internals/formats.md).</summary>
/// <param name="Digest">SHA-256 of the signed decision, which also names its receipt.</param>
/// <param name="TextSha256">SHA-256 of its text.</param>
/// <param name="Signature">The Ed25519 signature in base64.</param>
public sealed record DecisionProof(string Digest, string TextSha256, string Signature)
{
    /// <summary>Gets the signed expiry of a proposal. Absent for other decisions.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateTimeOffset? Expires { get; init; }

    /// <summary>Gets the signatures of further administrators. Absent if there are none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<Approval>? Approvals { get; init; }

    /// <summary>Gets the signed notes, such as the commit that the decision comes from. Absent if there are none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public SortedDictionary<string, string>? Notes { get; init; }
}

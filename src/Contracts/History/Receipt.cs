using System.Text.Json.Serialization;

namespace Massif.Contracts;

/// <summary>The outcome of an ordered decision, equal on all correct replicas. Requires feature level 2.</summary>
/// <param name="Digest">The SHA-256 of the signed decision, in hex.</param>
/// <param name="Number">Its number in the history. Absent if it was rejected.</param>
/// <param name="Code">The error code. Absent if it was applied.</param>
public sealed record Receipt(
    string Digest,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] long? Number,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Code)
{
    /// <summary>How long after its signing time a decision can be applied.</summary>
    public static readonly TimeSpan Validity = TimeSpan.FromMinutes(10);

    /// <summary>Gets whether the decision took effect.</summary>
    public bool Applied => Code is null;
}

using System.Collections.Immutable;
using System.Text.Json.Serialization;

namespace Massif.Contracts;

/// <summary>A version of the rules.</summary>
/// <param name="Number">Number of the decision in the history; 0 for the cores' local rule files.</param>
/// <param name="Time">When the cores agreed on it. Absent for the cores' local rule files.</param>
/// <param name="Operator">Who signed it. Absent for the cores' local rule files.</param>
/// <param name="Rules">Number of rules.</param>
/// <param name="Changes">What changed, one line each.</param>
public sealed record RuleVersion(
    long Number,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] DateTimeOffset? Time,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Operator,
    int Rules,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] ImmutableArray<string> Changes)
{
    /// <summary>Gets the lines of <c>changes</c> as codes with arguments. Absent if decided at feature level 1.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<Change>? Details { get; init; }
}

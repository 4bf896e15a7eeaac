using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Serialization;
using Massif.Domain;

namespace Massif.Contracts;

/// <summary>An operator decision in the history.</summary>
/// <param name="Number">Its number, from 1.</param>
/// <param name="Time">Agreed time.</param>
/// <param name="DecidedAt">When it was signed, by the operator's clock.</param>
/// <param name="Operator">Who signed it; <c>CONSOLE/USER</c> for a console user.</param>
/// <param name="Kind">Its kind, such as <c>rules</c> or <c>alarms</c>.</param>
/// <param name="Epoch">The epoch in which it applies.</param>
/// <param name="Changes">What changed, one line each. The wording never changes.</param>
public sealed record PastDecision(
    long Number,
    DateTimeOffset Time,
    DateTimeOffset DecidedAt,
    string Operator,
    string Kind,
    uint Epoch,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] ImmutableArray<string> Changes)
{
    /// <summary>Gets the lines of <c>changes</c> as codes with arguments. Absent for a decision made at feature level 1.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<Change>? Details { get; init; }

    /// <summary>Gets the signature. Absent at feature level 1, and for entries that no operator submitted.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DecisionProof? Proof { get; init; }

    /// <summary>Reads what <see cref="ToJson"/> returned, also for <see cref="Stored"/>.</summary>
    /// <exception cref="JsonException">It is something else.</exception>
    public static PastDecision FromJson(ReadOnlySpan<byte> json) =>
        JsonSerializer.Deserialize(json, DecisionJsonContext.Default.PastDecision)?.Rendered()
        ?? throw new JsonException("This is not a decision.");

    /// <summary>Returns whether a rule, edge or warden caused an entry. No entry from feature level 1 has details or a proof.</summary>
    public static bool IsAutomatic(PastDecision one) =>
        Renewal.CoreOf(one.Kind, one.Operator) is not null || one is { Kind: DecisionKind.Renewal, Proof: null } ||
        IsOfRule(one) || one is { Kind: DecisionKind.Commands or DecisionKind.Contexts, Details: not null, Proof: null };

    /// <summary>Returns whether an entry is a reset of agreed time.</summary>
    public static bool ResetsTime(PastDecision one) => one.Details?.Any(change => change.Code == "domain.time_reset") == true;

    /// <summary>Returns whether a rule caused an entry. No operator has a name with a space.</summary>
    public static bool IsOfRule(PastDecision one) => one.Operator.StartsWith("rule ", StringComparison.Ordinal);

    /// <summary>Returns the decision as JSON; equal decisions give equal bytes.</summary>
    public byte[] ToJson() => JsonSerializer.SerializeToUtf8Bytes(this, DecisionJsonContext.Default.PastDecision);

    /// <summary>Returns the form for replicated state, which has no sentences if there are codes.</summary>
    public PastDecision Stored() => Details is null ? this : this with { Changes = default };

    /// <summary>Reverses <see cref="Stored"/>.</summary>
    public PastDecision Rendered() => Changes.IsDefault ? this with { Changes = [.. (Details ?? []).Select(ReleasedWording.Of)] } : this;

    /// <summary>Returns the operator, followed by the administrators who approved. The permits of a renewal are left out.</summary>
    public string Signers() => Renewal.CoreOf(Kind, Operator) is not null
        ? Operator
        : string.Join(", ", (Proof?.Approvals ?? []).Select(one => one.Operator).Prepend(Operator));

    /// <summary>Returns what changed, for people.</summary>
    public IReadOnlyList<string> Lines() => Details is null ? Changes : [.. ChangeWording.Lines(Details), .. Origin()];

    private IEnumerable<string> Origin()
    {
        if (Proof?.Notes?.GetValueOrDefault(DecisionNotes.Config) is not { } hash) yield break;
        var commit = Proof.Notes.GetValueOrDefault(DecisionNotes.Commit);
        yield return $"from configuration {hash[..Math.Min(hash.Length, 12)]}{(commit is null ? "" : $", commit {commit}")}";
    }
}

/// <summary>Writes and reads decisions as JSON.</summary>
[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower)]
[JsonSerializable(typeof(PastDecision))]
internal sealed partial class DecisionJsonContext : JsonSerializerContext;

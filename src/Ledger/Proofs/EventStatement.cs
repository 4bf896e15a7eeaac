using Massif.Reb.Protocol;
using static System.FormattableString;

namespace Massif.Ledger;

/// <summary>The note in which cores state the JSON of one sealed event, so that its proof needs no batch.</summary>
/// <remarks>
/// No hash ties the JSON to the tree, so whoever has cosigned only the checkpoint does not vouch for it. The statement must therefore
/// satisfy the whole policy by itself.
/// </remarks>
public static class EventStatement
{
    /// <summary>The end of the error for a policy that asks for more than the cores' signatures.</summary>
    public const string NotCosigned = "Holders and witnesses cover an event's content only in a proof that was made with --form batch";

    /// <summary>Replaces the batch in the proof of a sealed event with an unsigned statement.</summary>
    /// <remarks>The salt goes too, because it would confirm guesses about the batch's other events.</remarks>
    public static ProofData Of(ProofData data, ReadOnlyMemory<byte> json) => data with { Salt = default, Body = json, Statement = [] };

    /// <summary>Returns what is signed. Its second line is not a number, so it can never pass for a checkpoint.</summary>
    public static string TextOf(string origin, ProofData data) =>
        Invariant($"massif-event/v1\norigin {origin}\n{data.Leaf}{data.Sealed!.Item}\n{data.Sealed.Channel} {data.Sealed.Event}\n")
        + $"{Base64Text.Of(Digest.Of(data.Body.Span))}\n";

    /// <summary>Returns why the statement of a proof does not satisfy a policy; null if it does, or if the proof has none.</summary>
    public static string? Check(Proof proof, Policy policy)
    {
        if (proof.Data is not { Statement: { } lines } data) return null;
        var (origin, signatures) = (proof.Checkpoint.Head.Origin, SignaturesOf(data));
        if (data.Sealed is null || !data.Salt.IsEmpty || signatures.Count < lines.Count) return "the event's statement is malformed";
        var error = policy.Check("event's statement", origin, TextOf(origin, data), signatures);
        return error?.Contains("cosignature", StringComparison.Ordinal) == true
            ? $"{error}. {NotCosigned}"
            : error;
    }

    /// <summary>Returns the well-formed signatures of a statement.</summary>
    public static IReadOnlyList<NoteSignature> SignaturesOf(ProofData data) =>
        [.. (data.Statement ?? []).Take(Checkpoint.SignaturesMax).Select(NoteSignature.Parse).OfType<NoteSignature>()];
}

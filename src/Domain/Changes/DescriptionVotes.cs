using Massif.Reb.Protocol;

namespace Massif.Domain;

/// <summary>The description of the next epoch, as others have shown it.</summary>
/// <param name="Text">The description.</param>
/// <param name="IsTrue">Whether the present epoch has really ended with it.</param>
public sealed record ShownDescription(SignedText Text, bool IsTrue);

/// <summary>
/// Decides when a node that did not see the end of its epoch goes on with the next description, which peers show at connect (T13). The
/// signature of an operator is not enough: there may be another description, which was never ordered.
/// </summary>
/// <remarks>
/// Either 2f + 1 cores have signed that they are at the end: then f + 1 correct ones have the state with which the next epoch begins. Or
/// f + 1 cores show the same description: after a restart by an operator there are no such signatures. Then only the cores that stay count,
/// and one of them is correct: its operator gave it the restart, with the state.
/// </remarks>
public sealed class DescriptionVotes(DomainDescription present)
{
    private readonly Dictionary<ReplicaId, Digest> _shown = [];
    private readonly StatementVerifier _verifier = new(present);

    /// <summary>A node shows the next description. Returns it, or null if it may not follow the present one.</summary>
    public ShownDescription? Add(NodeIndex from, ReadOnlySpan<byte> description)
    {
        if (present.ReplicaOf(from) is not { } core || !SignedText.TryParse(description, out var decision)) return null;
        if (decision.Kind != DecisionKind.Domain || NextDomain.Read(present, decision).Domain is not { } next) return null;
        var digest = decision.Digest;
        if (next.RestartState is null || next.Nodes[from.Value].Since < next.Epoch) _shown[core] = digest;
        var showing = _shown.Values.Count(other => other == digest);
        return new(decision, showing >= present.Quorums.OneCorrect || HasEnded(decision, digest));
    }

    /// <summary>Returns whether 2f + 1 cores have signed that the present epoch ended with a description, whoever shows it.</summary>
    public bool HasEnded(SignedText decision) => HasEnded(decision, decision.Digest);

    private bool HasEnded(SignedText decision, in Digest digest)
    {
        var statement = OrderStatements.OfEnd(present.Epoch, digest);
        var cores = default(ReplicaSet);
        foreach (var end in decision.Ends)
        {
            if (present.Find(end.Core) is not { } node || present.ReplicaOf(node.Index) is not { } core || cores.Contains(core)) continue;
            if (_verifier.Verify(node.Index, statement, end.Signature.Span)) cores = cores.With(core);
        }

        return cores.Count >= present.Quorums.CorrectMajority;
    }
}

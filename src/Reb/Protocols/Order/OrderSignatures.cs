using System.Collections.Immutable;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;

namespace Massif.Reb.Protocols.Order;

/// <summary>Signs what this replica says in the total order, and checks what others signed, however deep it stands in a message.</summary>
/// <remarks>
/// A report comes from its replica and again in the leader's value, and votes come again in proofs: what was found true lately is
/// remembered by its hash, because a signature costs as much as hashing 50 KB. Any thread may verify reports and votes.
/// </remarks>
internal sealed class OrderSignatures(ReplicaParts parts, OperatorRequests requests) : IOrderSigner
{
    private const int Remembered = 1_024;

    private readonly Lock _lock = new();
    private readonly HashSet<Digest> _true = [];
    private readonly Queue<Digest> _oldest = new();

    public ImmutableArray<byte> Sign(ReadOnlySpan<byte> statement)
    {
        var signature = ImmutableArray.Create(parts.Signer.Sign(statement));
        if (parts.Domain.ReplicaOf(parts.Self) is { } self) Remember(KeyOf(self, statement, signature)); // It comes back in a proposal.
        return signature;
    }

    public bool Verify(OrderReport report) => Verify(report.Replica, OrderStatements.Of(report), report.Signature);

    public bool Verify(OrderVote vote) => Verify(vote.Replica, OrderStatements.Of(vote.Kind, vote.At, vote.Digest), vote.Signature);

    public bool Verify(ViewChange change) => Verify(change.Replica, OrderStatements.Of(change.At, change.Prepared), change.Signature);

    public bool Verify(CutValue value) => value.Reports.All(Verify) && (value.Request is not { } request || requests.IsGood(request));

    public bool Verify(ProvenValue proof)
    {
        var statement = OrderStatements.Of(proof.Kind, proof.Value.At with { View = proof.View }, proof.Value.Digest);
        return Verify(proof.Value) && proof.Votes.All(vote => Verify(vote.Replica, statement, vote.Signature));
    }

    public bool Verify(Proposal proposal) =>
        Verify(proposal.Value) && proposal.Changes.All(Verify) && (proposal.Certificate is not { } certificate || Verify(certificate));

    private bool Verify(ReplicaId replica, byte[] statement, ImmutableArray<byte> signature)
    {
        if (replica.Index >= parts.Domain.Replicas.Count) return false;
        var key = KeyOf(replica, statement, signature);
        if (IsRemembered(key)) return true;
        if (!parts.Verifier.Verify(parts.Domain.NodeOf(replica), statement, signature.AsSpan())) return false;
        Remember(key);
        return true;
    }

    private static Digest KeyOf(ReplicaId replica, ReadOnlySpan<byte> statement, ImmutableArray<byte> signature) =>
        Digest.Of([replica.Index, .. statement, .. signature]);

    private bool IsRemembered(Digest key)
    {
        lock (_lock) return _true.Contains(key);
    }

    private void Remember(Digest key)
    {
        using var scope = _lock.EnterScope();
        if (!_true.Add(key)) return;
        _oldest.Enqueue(key);
        if (_oldest.Count > Remembered) _true.Remove(_oldest.Dequeue());
    }
}

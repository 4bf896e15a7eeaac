using System.Collections.Immutable;

namespace Massif.Reb.Protocol;

/// <summary>What <see cref="TotalOrder"/> asks its host to do, in the order of the calls.</summary>
/// <remarks>
/// What it sends leaves after the sync of what it logs, as with <see cref="IBroadcastEffects"/>. Recipients never include this replica.
/// </remarks>
public interface IOrderEffects
{
    /// <summary>
    /// Gets when the layer above wants a cut although nothing arrives, in agreed time, nanoseconds since 1970 UTC; null for never (T10).
    /// </summary>
    long? AgreedDeadline { get; }

    /// <summary>Sends REPORT (T1).</summary>
    void SendReport(ReplicaSet to, OrderReport report);

    /// <summary>Sends NOTICE (T15).</summary>
    void SendNotice(ReplicaSet to, StatementNotice notice);

    /// <summary>Sends PROPOSE (T2).</summary>
    void SendProposal(ReplicaSet to, Proposal proposal);

    /// <summary>Sends PREPARE or COMMIT (T3).</summary>
    void SendVote(ReplicaSet to, OrderVote vote);

    /// <summary>Sends CHANGE with the certificate that it names, if any (T4).</summary>
    void SendChange(ReplicaSet to, ViewChange change, ProvenValue? certificate);

    /// <summary>Tells which cut is next here, so that the other one answers with its decision (T7).</summary>
    void SendPosition(ReplicaId to, ulong height);

    /// <summary>
    /// Sends DECIDED: the decision of an earlier cut, as it was logged (T7). Returns its length in bytes; 0 when it cannot be read.
    /// </summary>
    int SendDecided(ReplicaId to, ulong height);

    /// <summary>Journal: a vote; with COMMIT the certificate behind it (T3).</summary>
    void LogVote(OrderVote vote, ProvenValue? certificate);

    /// <summary>Journal: no vote in a lower view any more; with the certificate that the change names (T4).</summary>
    void LogChange(ViewChange change, ProvenValue? certificate);

    /// <summary>Journal: a cut is decided.</summary>
    void LogDecided(ProvenValue decision);

    /// <summary>The batches of the next cut follow.</summary>
    void BeginCut(Cut cut);

    /// <summary>
    /// Hands the next batch of the order to the layer above: none is skipped, none comes twice (T8). False when it is not here and will not
    /// come any more: the order waits until <see cref="TotalOrder.Jump"/>.
    /// </summary>
    bool Order(StreamIncarnation incarnation, ulong seq);

    /// <summary>All batches of a cut were handed on. <paramref name="state"/> is what is agreed behind it.</summary>
    void EndCut(Cut cut, AgreedOrder state);
}

/// <summary>Receives the live state of <see cref="TotalOrder"/>, for the first records of a new journal file.</summary>
public interface IOrderStateSink
{
    /// <summary>What is handed on: the state behind a cut, and how much of that cut is handed on when it is under way.</summary>
    void State(AgreedOrder state, CutProgress? progress);

    /// <summary>A decided value that waits, in order.</summary>
    void Waiting(CutValue value);

    /// <summary>A vote of this replica for the cut under way, with COMMIT the certificate behind it.</summary>
    void Vote(OrderVote vote, ProvenValue? certificate);

    /// <summary>The last CHANGE of this replica for the cut under way, with the certificate that it names.</summary>
    void Change(ViewChange change, ProvenValue? certificate);
}

/// <summary>Signs for this replica. Equal statements give equal signatures (Ed25519, RFC 8032).</summary>
public interface IOrderSigner
{
    /// <summary>Returns the signature over a statement of <see cref="OrderStatements"/>.</summary>
    ImmutableArray<byte> Sign(ReadOnlySpan<byte> statement);
}

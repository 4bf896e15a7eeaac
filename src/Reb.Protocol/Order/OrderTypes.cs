using System.Collections.Immutable;

namespace Massif.Reb.Protocol;

/// <summary>Where in the total order a message belongs.</summary>
/// <param name="Epoch">The epoch.</param>
/// <param name="Height">h, the number of the cut, from 1.</param>
/// <param name="View">v, the number of the try at this cut, from 0.</param>
public readonly record struct OrderPosition(uint Epoch, ulong Height, uint View);

/// <summary>How far an incarnation is delivered and durable at a replica, or how far a cut orders it.</summary>
/// <param name="Incarnation">The incarnation.</param>
/// <param name="Seq">Its last seq.</param>
public readonly record struct Tip(StreamIncarnation Incarnation, ulong Seq);

/// <summary>What a replica's clock shows when it reports.</summary>
/// <param name="Nanoseconds">Nanoseconds since 1970 UTC.</param>
/// <param name="IsSynchronised">Whether the clock follows a time server; else the value is derived from agreed time.</param>
public readonly record struct WallTime(long Nanoseconds, bool IsSynchronised);

/// <summary>A fault of a node, of which a replica has evidence (T14).</summary>
/// <param name="Node">Index of the node in the domain description.</param>
/// <param name="Kind">What it did.</param>
public readonly record struct Fault(ushort Node, EvidenceKind Kind)
{
    /// <summary>Gets the order of faults in reports: by node and kind.</summary>
    public static IComparer<Fault> Order { get; } =
        Comparer<Fault>.Create(static (one, other) => (one.Node, one.Kind).CompareTo((other.Node, other.Kind)));
}

/// <summary>REPORT: how far a replica is, for one try at a cut (T1). It promises nothing.</summary>
/// <remarks>No record: a copy with another content would keep the digest.</remarks>
public sealed class OrderReport(
    ReplicaId replica,
    OrderPosition at,
    ImmutableArray<Tip> tips,
    WallTime time,
    ImmutableArray<byte> signature,
    ImmutableArray<Fault> faults = default,
    ImmutableArray<CoreStatement> statements = default)
{
    /// <summary>Most incarnations in one report; the next ones have their turn in the cuts after it.</summary>
    public const int TipsMax = 2_048;

    /// <summary>Most faults in one report; the next ones have their turn in the cuts after it.</summary>
    public const int FaultsMax = 16;

    /// <summary>Gets who reports.</summary>
    public ReplicaId Replica => replica;

    /// <summary>Gets the cut and the view.</summary>
    public OrderPosition At => at;

    /// <summary>Gets how far it is, in the order of <see cref="IncarnationComparer"/>, each above what is ordered.</summary>
    public ImmutableArray<Tip> Tips => tips;

    /// <summary>Gets its clock.</summary>
    public WallTime Time => time;

    /// <summary>Gets the faults that it has not reported yet in this epoch, in their order (T14).</summary>
    public ImmutableArray<Fault> Faults { get; } = faults.IsDefault ? [] : faults;

    /// <summary>Gets the statements that it holds, sorted (T15).</summary>
    public ImmutableArray<CoreStatement> Statements { get; } = statements.IsDefault ? [] : statements;

    /// <summary>Gets the signature over <see cref="OrderStatements.Of(OrderReport)"/>.</summary>
    public ImmutableArray<byte> Signature => signature;

    /// <summary>Gets the digest of what is signed.</summary>
    public Digest Digest { get; } = Digest.Of(OrderStatements.Of(replica, at, tips, time, faults, statements));
}

/// <summary>The signed decision of an operator, which a cut puts into the order (T13). The order does not read it.</summary>
/// <remarks>
/// The host lets only what counts in this epoch into the core. So a replica cannot make one up, and all judge it alike.
/// </remarks>
/// <param name="bytes">The decision with its signature.</param>
/// <param name="endsEpoch">Whether the cut that has it is the last of its epoch.</param>
/// <param name="expires">The last agreed time at which it can end the epoch. It follows from the bytes.</param>
public sealed class OrderRequest(ImmutableArray<byte> bytes, bool endsEpoch, long expires = long.MaxValue)
{
    /// <summary>Gets the last agreed time at which it can end the epoch, in nanoseconds since 1970 UTC.</summary>
    public long Expires => expires;

    /// <summary>Gets the decision with its signature.</summary>
    public ImmutableArray<byte> Bytes => bytes;

    /// <summary>Gets whether <see cref="Expires"/> is compared with the clocks in its cut (T18). It follows from the bytes.</summary>
    public bool ExpiresByClocks => ClockRule?.Value == true;

    /// <summary>Gets what decides <see cref="ExpiresByClocks"/>. That is costly, so it waits until the signature is checked.</summary>
    public Lazy<bool>? ClockRule { get; init; }

    /// <summary>Gets the tenant whose room it takes while it waits for a cut; null for that of the provider.</summary>
    public string? Tenant { get; init; }

    /// <summary>Gets whether the cut that has it is the last of its epoch.</summary>
    public bool EndsEpoch => endsEpoch;

    /// <summary>Gets the digest of the bytes.</summary>
    public Digest Digest { get; } = Digest.Of(bytes.AsSpan());
}

/// <summary>
/// The value that is voted on: the reports from which everybody computes the same cut (T2), and perhaps a request of an operator.
/// </summary>
/// <remarks>No record: a copy with another content would keep the digest.</remarks>
public sealed class CutValue(OrderPosition at, ReplicaId maker, ImmutableArray<OrderReport> reports, OrderRequest? request = null)
{
    /// <summary>Gets the cut, and the view in which the value was made.</summary>
    public OrderPosition At => at;

    /// <summary>Gets the leader that made it.</summary>
    public ReplicaId Maker => maker;

    /// <summary>Gets the reports, in the order of their replicas.</summary>
    public ImmutableArray<OrderReport> Reports => reports;

    /// <summary>Gets the request that the cut puts into the order; null for none.</summary>
    public OrderRequest? Request => request;

    /// <summary>Gets d, which votes name.</summary>
    public Digest Digest { get; } = Digest.Of(OrderStatements.Of(at, maker, reports, request));
}

/// <summary>The two votes of a view (T3).</summary>
public enum OrderVoteKind : byte
{
    /// <summary>PREPARE: this is the first valid value that I saw in this view.</summary>
    Prepare,

    /// <summary>COMMIT: a quorum prepared it.</summary>
    Commit,
}

/// <summary>PREPARE or COMMIT (T3).</summary>
/// <param name="Replica">Who votes.</param>
/// <param name="Kind">Which of the two.</param>
/// <param name="At">The cut and the view.</param>
/// <param name="Digest">The value.</param>
/// <param name="Signature">Over <see cref="OrderStatements.Of(OrderVoteKind, OrderPosition, in Digest)"/>.</param>
public sealed record OrderVote(ReplicaId Replica, OrderVoteKind Kind, OrderPosition At, Digest Digest, ImmutableArray<byte> Signature);

/// <summary>A value with a quorum of votes for it, all of one kind and view: a proof that can be handed on.</summary>
/// <param name="Value">The value.</param>
/// <param name="View">The view of the votes, at least the one in which the value was made.</param>
/// <param name="Kind">PREPARE makes a certificate (T3), COMMIT a decision (T7).</param>
/// <param name="Votes">Who voted, with the signature.</param>
public sealed record ProvenValue(CutValue Value, uint View, OrderVoteKind Kind, ImmutableArray<OrderSignature> Votes);

/// <summary>One signature in a proof.</summary>
/// <param name="Replica">Who signed.</param>
/// <param name="Signature">The signature.</param>
public readonly record struct OrderSignature(ReplicaId Replica, ImmutableArray<byte> Signature);

/// <summary>The signed part of CHANGE: no vote of this replica follows in a lower view (T4).</summary>
/// <param name="Replica">Who says so.</param>
/// <param name="At">The cut and the view that it goes to.</param>
/// <param name="Prepared">The view and value of its newest certificate; null when it has none.</param>
/// <param name="Signature">Over <see cref="OrderStatements.Of(OrderPosition, PreparedValue?)"/>.</param>
public sealed record ViewChange(ReplicaId Replica, OrderPosition At, PreparedValue? Prepared, ImmutableArray<byte> Signature);

/// <summary>Names a certificate.</summary>
/// <param name="View">The view of its votes.</param>
/// <param name="Digest">Its value.</param>
public readonly record struct PreparedValue(uint View, Digest Digest);

/// <summary>PROPOSE: the leader's value, and from view 1 on why it may be proposed (T2, T4).</summary>
/// <param name="At">The cut and the view.</param>
/// <param name="Value">The value.</param>
/// <param name="Changes">A quorum of CHANGE for this view; empty in view 0.</param>
/// <param name="Certificate">The newest certificate named in them; null when none is.</param>
public sealed record Proposal(OrderPosition At, CutValue Value, ImmutableArray<ViewChange> Changes, ProvenValue? Certificate);

/// <summary>Order of incarnations in reports and cuts: by source, class and number.</summary>
public sealed class IncarnationComparer : IComparer<StreamIncarnation>
{
    /// <summary>Gets the one instance.</summary>
    public static IncarnationComparer Instance { get; } = new();

    /// <inheritdoc />
    public int Compare(StreamIncarnation x, StreamIncarnation y)
    {
        var bySource = x.Stream.Source.CompareTo(y.Stream.Source);
        if (bySource != 0) return bySource;
        var byClass = x.Stream.Class.CompareTo(y.Stream.Class);
        return byClass != 0 ? byClass : x.Number.CompareTo(y.Number);
    }
}

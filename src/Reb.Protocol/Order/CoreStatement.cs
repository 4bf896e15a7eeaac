using System.Buffers.Binary;
using System.Collections.Immutable;

namespace Massif.Reb.Protocol;

/// <summary>What a <see cref="CoreStatement"/> asserts. The numbers are part of the wire format.</summary>
public enum StatementKind : byte
{
    /// <summary>A node is unreachable. The subject is its index in the domain description.</summary>
    NodeDown = 1,

    /// <summary>A node that was unreachable is back.</summary>
    NodeUp = 2,

    /// <summary>Agreed time has left the replica's clock (T18). The subject is the agreed time of the last alarm about that.</summary>
    WrongTime = 3,

    /// <summary>A reader waits for the ledger's open block (ES1). The digest names the block.</summary>
    SealRequested = 4,

    /// <summary>A core should be renewed (W3). The subject is its index in the domain description.</summary>
    Suspect = 8,

    /// <summary>Why a core is suspected. It must sort after <see cref="Suspect"/>.</summary>
    SuspicionCause = 9,

    /// <summary>The state of a core differs from an attested one (T20). The subject is its index in the domain description.</summary>
    Diverged = 16,

    /// <summary>A node has connected from a start that its warden has not announced (AT8). The subject is the node's index.</summary>
    UnattestedStart = 32,

    /// <summary>An <see cref="Protocol.IdlePromise"/>. It must sort last, so that it never displaces another statement.</summary>
    IdlePromise = 128,
}

/// <summary>An observation of a replica. Ordered applications get it when f + 1 reports of one cut contain it (T15).</summary>
/// <param name="Kind">What it asserts. The order does not interpret any of the three fields.</param>
/// <param name="Subject">What it is about.</param>
/// <param name="Digest">The details, including the application state that it refers to, so that a repeat can be recognized.</param>
public readonly record struct CoreStatement(StatementKind Kind, ulong Subject, Digest Digest)
{
    /// <summary>The quota: the maximum number of statements that one replica can hold at a time.</summary>
    public const int Quota = 64;

    /// <summary>The encoded length in bytes.</summary>
    public const int Length = 1 + sizeof(ulong) + Digest.Length;

    /// <summary>Gets the order of statements in messages and cuts.</summary>
    public static IComparer<CoreStatement> Order { get; } =
        Comparer<CoreStatement>.Create(static (one, other) => one.SortKey.CompareTo(other.SortKey));

    private (StatementKind, ulong, ulong, ulong, ulong, ulong) SortKey => (Kind, Subject, Digest.A, Digest.B, Digest.C, Digest.D);

    /// <summary>Returns whether a list is within the quota, sorted and free of duplicates.</summary>
    public static bool IsValidList(ImmutableArray<CoreStatement> statements)
    {
        if (statements.Length > Quota) return false;
        for (var i = 1; i < statements.Length; i++)
            if (Order.Compare(statements[i - 1], statements[i]) >= 0) return false;
        return true;
    }

    /// <summary>Returns the statements that at least f + 1 replicas make, sorted. Promises have their own rule.</summary>
    /// <param name="lists">One valid list per replica.</param>
    /// <param name="quorums">The thresholds.</param>
    public static ImmutableArray<CoreStatement> Confirmed(IEnumerable<ImmutableArray<CoreStatement>> lists, Quorums quorums) =>
    [
        .. lists.SelectMany(list => list).Where(statement => statement.Kind != StatementKind.IdlePromise).CountBy(statement => statement)
            .Where(counted => counted.Value >= quorums.OneCorrect).Select(counted => counted.Key).Order(Order),
    ];

    /// <summary>Writes <see cref="Length"/> bytes.</summary>
    public void Write(Span<byte> destination)
    {
        destination[0] = (byte)Kind;
        BinaryPrimitives.WriteUInt64LittleEndian(destination[1..], Subject);
        Digest.Write(destination[(1 + sizeof(ulong))..]);
    }
}

/// <summary>NOTICE: what a replica would put into a report, and whether it wants cuts for it (T15). It is only a hint.</summary>
/// <param name="WantedHeight">The replica wants cuts up to this height.</param>
/// <param name="Statements">The statements that it currently holds.</param>
public sealed record StatementNotice(ulong WantedHeight, ImmutableArray<CoreStatement> Statements);

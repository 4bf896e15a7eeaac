namespace Massif.Reb.Protocol;

/// <summary>The kinds of votes, in protocol order (Bracha 1987, fig. 1; DONE is our addition).</summary>
public enum VoteKind : byte
{
    /// <summary>"I have a valid INITIAL of the source with this digest, and I hold the payload."</summary>
    Echo,

    /// <summary>"A quorum has echoed this digest, or at least one correct replica has sent READY for it."</summary>
    Ready,

    /// <summary>"I have delivered this, and I hold the payload." Also counts as READY.</summary>
    Done,
}

/// <summary>One vote. The link or MAC identifies the voter, never the bytes of the vote (R1).</summary>
/// <param name="Kind">ECHO, READY or DONE.</param>
/// <param name="Instance">The instance voted on.</param>
/// <param name="Digest">d, the digest of the header (R2).</param>
public readonly record struct Vote(VoteKind Kind, InstanceId Instance, Digest Digest);

/// <summary>The kinds of evidence against a replica or a source.</summary>
public enum EvidenceKind : byte
{
    /// <summary>Two INITIALs with different digests for one instance, both under a valid MAC entry for this replica.</summary>
    SourceEquivocation,

    /// <summary>A replica sent two different ECHOs for one instance.</summary>
    EchoEquivocation,

    /// <summary>READY and DONE of a replica, which count as one vote, named two digests (R4).</summary>
    ReadyEquivocation,

    /// <summary>A replica answered a FETCH with bytes that do not hash to the decided digest (R7).</summary>
    WrongPayload,

    /// <summary>A replica sent a checkpoint state that does not match the hash in its own offer (R11).</summary>
    WrongState,

    /// <summary>A replica sent digests that do not lead to the chained digest of a checkpoint (R11).</summary>
    WrongDigests,
}

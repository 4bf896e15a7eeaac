namespace Massif.Reb.Wire;

/// <summary>The types of frames. 1 to 15 and 80 belong to the link itself.</summary>
public enum FrameType : byte
{
    /// <summary>An overlay envelope between edge and replica, directly or through relays.</summary>
    Envelope = 16,

    /// <summary>Packed votes of one replica.</summary>
    Votes = 17,

    /// <summary>Packed stream statuses of one replica.</summary>
    Status = 18,

    /// <summary>Requests the payload of one instance.</summary>
    Fetch = 19,

    /// <summary>Header and payload of one instance.</summary>
    Payload = 20,

    /// <summary>This replica has deleted the requested batch and all earlier ones.</summary>
    Gone = 21,

    /// <summary>A replica has started (R13).</summary>
    Start = 22,

    /// <summary>Answers a start with the highest earlier start that was known.</summary>
    StartAnswer = 23,

    /// <summary>Requests checkpoints of an incarnation at or above a seq.</summary>
    CheckpointQuery = 24,

    /// <summary>Offers a checkpoint of this replica.</summary>
    CheckpointOffer = 25,

    /// <summary>Requests a part of a checkpoint's state.</summary>
    CheckpointFetch = 26,

    /// <summary>A part of a checkpoint's state.</summary>
    CheckpointPart = 27,

    /// <summary>How far a replica is, for the next cut of the total order (T1).</summary>
    OrderReport = 28,

    /// <summary>The leader's value for a cut (T2).</summary>
    OrderProposal = 29,

    /// <summary>A vote on a cut (T3).</summary>
    OrderVote = 30,

    /// <summary>A replica goes to a higher view of a cut (T4).</summary>
    OrderChange = 31,

    /// <summary>Which cut is next at a replica (T7).</summary>
    OrderPosition = 32,

    /// <summary>A decided cut with its proof (T7).</summary>
    OrderDecided = 33,

    /// <summary>The cut that was asked for is forgotten here (T11).</summary>
    OrderGone = 34,

    /// <summary>Asks for checkpoints of the order (T11).</summary>
    OrderCheckpointQuery = 35,

    /// <summary>Names a checkpoint of the order.</summary>
    OrderCheckpointOffer = 36,

    /// <summary>Asks for a part of a checkpoint of the order.</summary>
    OrderCheckpointFetch = 37,

    /// <summary>A part of a checkpoint of the order.</summary>
    OrderCheckpointPart = 38,

    /// <summary>A replica has everything up to the end of the epoch (T13).</summary>
    OrderEnd = 39,

    /// <summary>Requests the digests of consecutive delivered batches (R11).</summary>
    DigestsQuestion = 40,

    /// <summary>The digests of consecutive delivered batches.</summary>
    Digests = 41,

    /// <summary>The statements that a replica holds, and the cuts that it wants for them (T15). Requires feature level 2.</summary>
    OrderNotice = 45,

    /// <summary>Whether a replica can vote, and why not.</summary>
    VoterState = 48,

    /// <summary>Recent digests of the replicated state, in a domain with wardens (W3).</summary>
    StateDigests = 49,

    /// <summary>A gateway asks for the next redaction, and confirms earlier ones (F14). Requires feature level 5.</summary>
    GatewayErasureQuery = 50,

    /// <summary>The events and alarms of that redaction, or that there is none.</summary>
    GatewayErasurePage = 51,

    /// <summary>A gateway has written an output up to a position (F5).</summary>
    OutputAck = 52,

    /// <summary>A gateway asks a replica to forward from a position on (F6).</summary>
    OutputFetch = 53,

    /// <summary>A gateway asks for the digests from a position on.</summary>
    OutputQuestion = 54,

    /// <summary>The digests of positions in a row (F3).</summary>
    OutputDigests = 55,

    /// <summary>One item of an output.</summary>
    OutputItem = 56,

    /// <summary>The replica has deleted the item, and everything below a position (F7).</summary>
    OutputGone = 57,

    /// <summary>Where a gateway stood, as this replica remembers it (F5).</summary>
    OutputMemory = 58,

    /// <summary>The outputs of a gateway, as the replicas agreed on them.</summary>
    OutputList = 59,

    /// <summary>A gateway asks from which position on a replica has items, because others have deleted what comes next (F7).</summary>
    OutputFind = 60,

    /// <summary>A gateway names the digest of its topic table. Requires feature level 2, as all later types do.</summary>
    TopicQuery = 61,

    /// <summary>The topic table, as the replicas agreed on it.</summary>
    TopicTable = 62,

    /// <summary>Messages of crash-tolerant topics: from a gateway to all replicas, and from each of those to all gateways.</summary>
    TopicDirect = 63,

    /// <summary>A gateway reads or writes a quorum register (Q3, Q4).</summary>
    RegisterRequest = 64,

    /// <summary>A replica's response to a register request.</summary>
    RegisterResponse = 65,

    /// <summary>A replica asks another for a page of its registers (Q9).</summary>
    RegisterPageRequest = 66,

    /// <summary>A page of registers.</summary>
    RegisterPage = 67,

    /// <summary>A signed mark of how far the sender's journal has got (R16). Requires feature level 3.</summary>
    JournalMark = 74,

    /// <summary>The highest mark that the sender has of the receiver.</summary>
    JournalMarkResponse = 75,

    /// <summary>The digests of the sender's state after recent cuts (T20).</summary>
    StateSamples = 76,

    /// <summary>A signed <see cref="Wire.FeedMark"/>, to a gateway and back (R17). Requires feature level 3.</summary>
    FeedMark = 77,

    /// <summary>A replica tells a gateway that it went back, with an unsigned mark from before the rollback.</summary>
    FeedRollback = 78,

    /// <summary>A replica asks another for records of the feed that it skipped (F8). Requires feature level 3.</summary>
    RefillRequest = 68,

    /// <summary>A record of the feed.</summary>
    RefillRecord = 69,

    /// <summary>The payload of a batch in that record.</summary>
    RefillBatch = 70,

    /// <summary>The replica lacks the requested record or one of its batches (F10).</summary>
    RefillLack = 71,

    /// <summary>A gateway asks for retained messages (B14): u64 ID, u64 feed position, lowest name. Requires feature level 3.</summary>
    RetainedQuery = 72,

    /// <summary>The ID of that query, the replica's u64 feed position, and the next messages; none at the end.</summary>
    RetainedPage = 73,
}

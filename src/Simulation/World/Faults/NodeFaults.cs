namespace Massif.Simulation;

/// <summary>Faults of nodes and their surroundings, beside those of <see cref="FaultKinds"/>.</summary>
[Flags]
internal enum NodeFaults
{
    None = 0,

    /// <summary>A disk is full for a while.</summary>
    DiskFull = 1 << 0,

    /// <summary>The wall clock of an edge goes back an hour, and perhaps comes again.</summary>
    ClockJump = 1 << 1,

    /// <summary>A relay is Byzantine.</summary>
    ByzantineRelay = 1 << 2,

    /// <summary>Replicas are Byzantine, as many as f allows.</summary>
    ByzantineReplica = 1 << 3,

    /// <summary>An edge equivocates.</summary>
    ByzantineEdge = 1 << 4,

    /// <summary>The journals are so small that segments are dropped while the run lasts.</summary>
    Retention = 1 << 5,

    /// <summary>Lines or batches are long: segments roll, spools fill.</summary>
    LongPayloads = 1 << 6,

    /// <summary>Nodes take their time for a turn.</summary>
    SlowNodes = 1 << 7,

    All = (1 << 8) - 1,
}

/// <summary>What a Byzantine replica does. Each seed enables some of it.</summary>
[Flags]
internal enum Tactics
{
    None = 0,

    /// <summary>Says almost nothing.</summary>
    Silent = 1 << 0,

    /// <summary>Leaves out most of what some neighbours should get.</summary>
    Withhold = 1 << 1,

    /// <summary>Changes votes: another digest for every second replica, another kind, another seq.</summary>
    ChangeVotes = 1 << 2,

    /// <summary>Forges STATUS to replicas, and lies about whether it can vote.</summary>
    ForgeStatus = 1 << 3,

    /// <summary>Forges STATUS to edges, also in the name of other replicas.</summary>
    ForgeSourceStatus = 1 << 4,

    /// <summary>Answers FETCH with something else.</summary>
    ChangePayloads = 1 << 5,

    /// <summary>Never answers FETCH.</summary>
    WithholdPayloads = 1 << 6,

    /// <summary>Sends frames of random bytes.</summary>
    Garbage = 1 << 7,

    /// <summary>Sends old frames again.</summary>
    Replay = 1 << 8,

    /// <summary>Says that everything is forgotten.</summary>
    FalseGone = 1 << 9,

    /// <summary>Says DONE to digests that it never saw decided.</summary>
    FalseDone = 1 << 10,

    /// <summary>Votes on seqs, incarnations and streams far away.</summary>
    FarVotes = 1 << 11,

    /// <summary>Votes before there is anything to vote on.</summary>
    EarlyVotes = 1 << 12,

    /// <summary>Announces starts that did not happen, and hides in its answers what it knows of earlier starts.</summary>
    FalseStarts = 1 << 13,

    /// <summary>Follows the equivocation plans of Byzantine edges to the letter.</summary>
    Split = 1 << 14,

    /// <summary>Sends gateways other items than were ordered, and says that they are the right ones.</summary>
    ForgeItems = 1 << 15,

    /// <summary>Forwards no items although it is its turn, and says their digests all the same.</summary>
    WithholdItems = 1 << 16,

    /// <summary>Sends gateways other digests, lists of outputs and positions, each a different one.</summary>
    ConfuseGateways = 1 << 17,

    All = (1 << 18) - 1,
}

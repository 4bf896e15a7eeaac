namespace Massif.Simulation;

/// <summary>What is simulated, and who works against it.</summary>
public enum Scenario
{
    /// <summary>A whole domain with relays: lines of syslog become events, batches and alarms.</summary>
    Lines,

    /// <summary>Edges publish opaque batches; everything else at random, the tactics of the adversary included.</summary>
    Random,

    /// <summary>Byzantine edges and replicas together aim at thresholds: exactly so many see this, exactly one hears that.</summary>
    Split,

    /// <summary>A replica hears nothing and is then restarted, while the Byzantine ones are silent.</summary>
    Starve,

    /// <summary>Crashes and power cuts all the time, of everybody.</summary>
    Storm,

    /// <summary>Any of the others, while operators change members and keys.</summary>
    Epochs,

    /// <summary>Any of the others, while a gateway writes outputs, which operators change.</summary>
    Outputs,

    /// <summary>
    /// As <see cref="Epochs"/>, and Byzantine leaders propose decisions that do not count: earlier ones, ones from the future, and ones of
    /// an operator who was removed.
    /// </summary>
    OldDecisions,

    /// <summary>
    /// As <see cref="Epochs"/>, and an edge is stolen and replaced. The old machine goes on with its disk and keys.
    /// </summary>
    StolenEdge,

    /// <summary>
    /// As <see cref="Epochs"/>, and operators sign restarts of the domain and give them up. Byzantine replicas have them, and use them.
    /// </summary>
    GivenUpRestart,

    /// <summary>The two machines of one edge, whose disks, network and processes fail. The replicas are correct.</summary>
    Pair,

    /// <summary>
    /// As <see cref="Lines"/>, and operators order, approve and undo commands to edges. Byzantine replicas sign other states, send old ones
    /// and claim other times.
    /// </summary>
    Commands,

    /// <summary>As <see cref="Commands"/>, and members and keys change as in <see cref="Epochs"/>.</summary>
    CommandsInEpochs,

    /// <summary>
    /// As <see cref="OldDecisions"/>, but the domain is upgraded to the newest feature level while nodes crash: from each earlier
    /// level at once, or step by step. Operators make decisions at each level.
    /// </summary>
    Upgrade,

    /// <summary>Nodes stop and links are cut for minutes, while cores restart, epochs change, and Byzantine cores lie about it.</summary>
    Outages,

    /// <summary>Lines without faults, with correct clocks and fast links: the rules must see them promptly and in order.</summary>
    Timely,

    /// <summary>Archives stall or are slow while one edge floods the bulk stream and another sends urgent batches.</summary>
    Overload,

    /// <summary>As <see cref="Lines"/>, with rules that count the alarms of other rules. Cores crash and restore snapshots.</summary>
    Chains,

    /// <summary>Up to t paths freeze, break or lie, and cores withhold receipts. Every batch must meet its deadline.</summary>
    Paths,

    /// <summary>MQTT clients use two gateways, while a core and an edge lie, nodes crash, and the epoch and the rights change.</summary>
    Broker,

    /// <summary>As <see cref="Chains"/>, with a process that raises and withdraws predictions.</summary>
    Processes,

    /// <summary>Wardens renew at least six cores with k = 1, against one of the attacks in <see cref="RecoveryCase"/>.</summary>
    Recovery,

    /// <summary>Alarms are kept in resilient storage, while cores crash, forge pieces and are replaced.</summary>
    Evidence,

    /// <summary>As <see cref="Lines"/>, while custodians generate and reshare a key, some of them cheat, and cores change.</summary>
    Custody,

    /// <summary>The disks of all cores fill up and their clocks step, while real archives store the events.</summary>
    Retention,

    /// <summary>The clocks of all cores step a year ahead and back, and an operator resets agreed time (T18).</summary>
    WrongTime,

    /// <summary>Ten years of agreed time pass, with renewals, expiry and certificates. No store may outgrow its bound.</summary>
    Decade,

    /// <summary>The state of one core is falsified. The others must raise an alarm, and the core must repair itself.</summary>
    Divergence,

    /// <summary>As <see cref="Broker"/>, and the epoch ends while one correct core lags and another has skipped messages.</summary>
    Handover,

    /// <summary>As <see cref="CommandsInEpochs"/>, with central configurations and agents that enroll.</summary>
    Fleet,

    /// <summary>A cold store fails, lies and loses objects for days, while cores crash, are replaced, and are restored.</summary>
    ColdStore,
}

/// <summary>One run of the simulated domain.</summary>
/// <param name="Seed">Every choice comes from it.</param>
/// <param name="Replicas">Number of replicas, 4 to 16; f is the largest that fits.</param>
/// <param name="Scenario">What is simulated; null: the seed decides.</param>
public sealed record RunSettings(ulong Seed, int Replicas, Scenario? Scenario = null)
{
    /// <summary>
    /// Gets the number of Byzantine replicas; null: the seed decides, up to f. More than f shows that the checks can fail.
    /// </summary>
    public int? Byzantine { get; init; }

    /// <summary>Gets the attack in the scenario Recovery; null: the seed picks one that the domain must survive.</summary>
    public RecoveryCase? Recovery { get; init; }
}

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

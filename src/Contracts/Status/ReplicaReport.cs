using System.Text.Json.Serialization;
using System.Text.RegularExpressions;

namespace Massif.Contracts;

/// <summary>The status of one core as reported by itself, not confirmed by others.</summary>
public sealed record ReplicaReport
{
    /// <summary>Gets its ID.</summary>
    public string NodeId { get; init; } = "";

    /// <summary>Gets the version of its program.</summary>
    public string Version { get; init; } = "";

    /// <summary>Gets the version of its .NET runtime. Absent if it is too old to report it.</summary>
    public string? Runtime { get; init; }

    /// <summary>Gets its process ID.</summary>
    public int ProcessId { get; init; }

    /// <summary>Gets the number of times it was started with this data directory.</summary>
    public ulong StartCounter { get; init; }

    /// <summary>Gets its epoch.</summary>
    public uint Epoch { get; init; }

    /// <summary>Gets the state of its own votes: <c>ok</c>, <c>lost</c> or <c>checking</c>.</summary>
    public string VoteLog { get; init; } = "";

    /// <summary>Gets whether it lacks the agreed state, and so reports no rules, alarms or outputs. Absent if it has it.</summary>
    public bool? LacksState { get; init; }

    /// <summary>Gets the SHA-256 of its rules in hex.</summary>
    public string RulesDigest { get; init; } = "";

    /// <summary>Gets the total number of alarms raised.</summary>
    public long Alarms { get; init; }

    /// <summary>Gets the number of alarms with events not yet included in a revision.</summary>
    public int AlarmsChanging { get; init; }

    /// <summary>Gets the number of events since the process started or the epoch began.</summary>
    public long EventsDelivered { get; init; }

    /// <summary>Gets the size of its journal.</summary>
    public long JournalBytes { get; init; }

    /// <summary>Gets why the disk cannot accept new data. Absent if healthy.</summary>
    public string? DiskTrouble { get; init; }

    /// <summary>Gets why new events are not searchable on this core. Absent if healthy.</summary>
    public string? ArchiveTrouble { get; init; }

    /// <summary>Gets the lag and the gaps of its archive. Absent if the archive is disabled.</summary>
    public ArchiveReport? Archive { get; init; }

    /// <summary>Gets the time that its journal and archive cover. Absent in release 0.2.0 and earlier.</summary>
    public RetentionReport? Retention { get; init; }

    /// <summary>Gets the time of the last complete backup of the domain that was reported to it. Absent if it knows of none.</summary>
    public DateTimeOffset? LastBackup { get; init; }

    /// <summary>Gets the time of a later backup that has a gap. Absent if there is none.</summary>
    public DateTimeOffset? IncompleteBackup { get; init; }

    /// <summary>Gets why correlation receives no events. Absent if healthy.</summary>
    public string? OrderTrouble { get; init; }

    /// <summary>Gets why the cores cannot reach consensus on new events. Absent if healthy.</summary>
    public string? AgreementTrouble { get; init; }

    /// <summary>Gets the stalled streams whose edges have more data.</summary>
    public IReadOnlyList<string> StreamTroubles { get; init; } = [];

    /// <summary>Gets the problems to fix before another core fails.</summary>
    public IReadOnlyList<string> Warnings { get; init; } = [];

    /// <summary>Gets the edges that report a failure to enforce blocks.</summary>
    public IReadOnlyList<EdgeTroubleReport> EdgeTroubles { get; init; } = [];

    /// <summary>Gets the streams, sorted by edge, class and incarnation.</summary>
    public IReadOnlyList<StreamReport> Streams { get; init; } = [];

    /// <summary>Gets its links.</summary>
    public IReadOnlyList<PeerReport> Peers { get; init; } = [];

    /// <summary>Gets the counts of rejections, drops and detections since the process started.</summary>
    public IReadOnlyList<ReasonReport> Reasons { get; init; } = [];

    /// <summary>Gets the latest conflicting statements of nodes, oldest first; at most 32 per node.</summary>
    public IReadOnlyList<EvidenceReport> Evidence { get; init; } = [];

    /// <summary>Gets the batches that it skipped by loading a checkpoint since the process started.</summary>
    public IReadOnlyList<GapReport> Gaps { get; init; } = [];

    /// <summary>Gets its members, and those rejected in the last 30 s because their key is not in members.yaml.</summary>
    public IReadOnlyList<MemberReport> Members { get; init; } = [];

    /// <summary>Gets the members of the connected edges, as these last reported them.</summary>
    public IReadOnlyList<EdgeMemberReport> EdgeMembers { get; init; } = [];

    /// <summary>Gets the outputs.</summary>
    public IReadOnlyList<OutputReport> Outputs { get; init; } = [];

    /// <summary>Gets how many seconds agreed time is ahead of its clock, or behind if negative. Absent up to a minute.</summary>
    public long? TimeOffsetSeconds { get; init; }

    /// <summary>Gets its wall clock when it responded.</summary>
    public DateTimeOffset Time { get; init; }

    /// <summary>Gets the size limit of its journal.</summary>
    public long JournalLimitBytes { get; init; }

    /// <summary>Gets the free space of the file system with its journal.</summary>
    public long DiskFreeBytes { get; init; }

    /// <summary>Gets the size of that file system.</summary>
    public long DiskBytes { get; init; }

    /// <summary>Gets what the client measured during the request.</summary>
    [AddedByClient]
    public ReplicaMeasurement? Measured { get; init; }
}

/// <summary>Marks a property that no core sends. The client fills it in, and <c>massif status --json</c> prints it.</summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class AddedByClientAttribute : Attribute;

/// <summary>A member of a core or an edge.</summary>
/// <param name="Id">Its ID. That of a rejected member is unverified and may be empty.</param>
/// <param name="Address">Its address.</param>
/// <param name="Trouble">Why it is unavailable. Absent if healthy.</param>
/// <param name="Load">Its load in percent.</param>
/// <param name="Batches">Number of batches that it matched against the rules or parsed.</param>
public sealed record MemberReport(string Id = "", string Address = "", string? Trouble = null, int Load = 0, long Batches = 0)
{
    /// <summary>Gets <c>active</c>, <c>spare</c> (on standby) or <c>draining</c>. Absent for a rejected member.</summary>
    public string? Mode { get; init; }

    /// <summary>Gets why it stores no new blocks, such as a full disk. Absent if healthy.</summary>
    public string? StoreTrouble { get; init; }

    /// <summary>Gets how many of its archive files were missing at the last inventory; null if none were.</summary>
    public int? LostFiles { get; init; }

    /// <summary>Gets the bytes of the archive that depend on it. Absent if its node has no archive.</summary>
    public long? StoredBytes { get; init; }
}

/// <summary>A member of an edge.</summary>
/// <param name="Edge">ID of the edge.</param>
/// <param name="Member">Its state. Load and batches are up to a minute old.</param>
public sealed record EdgeMemberReport(string Edge, MemberReport Member);

/// <summary>An output as one core sees it.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Gateway">ID of its gateway.</param>
/// <param name="Position">Everything up to this feed position has been written.</param>
/// <param name="LagEvents">Number of events after that position, plus what is queued at the gateway.</param>
/// <param name="Records">Number of records, notifications or ticket updates that the destination has accepted.</param>
/// <param name="Refused">Number of records that the destination rejected permanently.</param>
/// <param name="Trouble">Why nothing is being written. Absent if healthy.</param>
public sealed record OutputReport(
    string Name = "",
    string Gateway = "",
    ulong Position = 0,
    long LagEvents = 0,
    ulong Records = 0,
    ulong Refused = 0,
    string? Trouble = null)
{
    /// <summary>Gets how many records, notifications or tickets wait at the gateway. Absent if none do.</summary>
    public long? Queued { get; init; }

    /// <summary>Gets how many records were shortened to fit the destination. Absent if none were.</summary>
    public long? Shortened { get; init; }

    /// <summary>Gets how often entries were deleted or had expired before they were written. Absent if none were.</summary>
    public long? Gaps { get; init; }

    /// <summary>Gets the time of the oldest pending entry. Absent if there is none.</summary>
    public DateTimeOffset? WaitingSince { get; init; }

    /// <summary>Gets how long it has been stalled with records pending; 0 if it is paused.</summary>
    public long StandsSeconds { get; init; }

    /// <summary>Gets when that began.</summary>
    [AddedByClient]
    public DateTimeOffset? StandsSince { get; init; }

    /// <summary>Gets whether its gateway is connected to the core.</summary>
    public bool GatewayIsLinked { get; init; }

    /// <summary>Gets whether an operator has paused it.</summary>
    public bool Paused { get; init; }

    /// <summary>How long an event waits for earlier ones, in milliseconds. Absent if the output does not sort by time.</summary>
    public long? OrderWaitMs { get; init; }

    /// <summary>Gets whether nothing was written for <see cref="OutputDefinition.StuckAfter"/> although something waits.</summary>
    [JsonIgnore]
    public bool IsStuck => !Paused && StandsSeconds > OutputDefinition.StuckAfter.TotalSeconds;

    /// <summary>Gets in words what the destination lacks although it has accepted the records; null if nothing.</summary>
    [JsonIgnore]
    public string? Omissions => (Gaps, Shortened) switch
    {
        (null, null) => null,
        (_, null) => FormattableString.Invariant($"gaps: {Gaps}"),
        (null, _) => FormattableString.Invariant($"shortened records: {Shortened}"),
        _ => FormattableString.Invariant($"gaps: {Gaps}, shortened records: {Shortened}"),
    };

    /// <summary>Gets what an operator can do when nothing is written: a sentence without a full stop.</summary>
    [JsonIgnore]
    public string Help => GatewayIsLinked
        ? $"It resumes automatically once the cause is fixed. To pause it: massif output pause {Name}"
        : $"Start {Gateway}, or check its log. If its machine is lost: massif domain replace {Gateway}";
}

/// <summary>A core's progress in one incarnation of a stream.</summary>
public sealed record StreamReport
{
    /// <summary>Gets the ID of the edge.</summary>
    public string Edge { get; init; } = "";

    /// <summary>Gets the class: 0 for bulk and 1 for urgent.</summary>
    public byte Class { get; init; }

    /// <summary>Gets the incarnation of the edge's spool, as a string because it can need all 64 bits.</summary>
    [JsonNumberHandling(JsonNumberHandling.AllowReadingFromString | JsonNumberHandling.WriteAsString)]
    public ulong Incarnation { get; init; }

    /// <summary>Gets the sequence number up to which all batches are delivered.</summary>
    public ulong Delivered { get; init; }

    /// <summary>Gets the sequence number up to which all batches are delivered and on disk.</summary>
    public ulong Durable { get; init; }

    /// <summary>Gets the number of undelivered batches in the edge's spool.</summary>
    public ulong Waiting { get; init; }

    /// <summary>Gets the chained digests of the latest batches. If one matches on two cores, so do all earlier batches.</summary>
    public IReadOnlyList<ChainReport> Chain { get; init; } = [];

    /// <summary>Gets what identifies the incarnation.</summary>
    [JsonIgnore]
    public StreamName Name => new(Edge, Class, Incarnation);
}

/// <summary>One incarnation of a stream.</summary>
/// <param name="Edge">Id of the edge.</param>
/// <param name="Class">0 bulk, 1 urgent.</param>
/// <param name="Incarnation">Incarnation of the edge's spool.</param>
public readonly record struct StreamName(string Edge, byte Class, ulong Incarnation);

/// <summary>The chained digest after one batch.</summary>
/// <param name="Seq">Sequence number of the batch.</param>
/// <param name="Digest">The digest in hex.</param>
public sealed record ChainReport(ulong Seq, string Digest);

/// <summary>A link of a core.</summary>
/// <param name="Id">ID of the other node.</param>
/// <param name="Role">Its role.</param>
/// <param name="Up">Whether the link is established.</param>
public sealed record PeerReport(string Id, string Role, bool Up);

/// <summary>Two conflicting statements from one node.</summary>
/// <param name="Kind">The fault, such as <c>SourceEquivocation</c>.</param>
/// <param name="Against">ID of the node.</param>
/// <param name="Instance">Edge, incarnation and sequence number of the batch.</param>
/// <param name="First">The digest that was claimed first or decided, in hex.</param>
/// <param name="Second">The other digest.</param>
/// <param name="Number">Number of the entry since the process started, from 1.</param>
public sealed record EvidenceReport(string Kind, string Against, string Instance, string First, string Second, long Number = 0);

/// <summary>Batches whose effects a core has, but not the batches themselves.</summary>
/// <param name="Edge">ID of the edge.</param>
/// <param name="Class">0 for bulk and 1 for urgent.</param>
/// <param name="Incarnation">Incarnation of the edge's spool.</param>
/// <param name="From">First sequence number.</param>
/// <param name="To">Last sequence number.</param>
public sealed record GapReport(string Edge, byte Class, ulong Incarnation, ulong From, ulong To);

/// <summary>An edge that fails to enforce blocks.</summary>
/// <param name="Edge">ID of the edge.</param>
/// <param name="Reason">The cause as reported by the edge.</param>
public sealed record EdgeTroubleReport(string Edge, string Reason);

/// <summary>A reason and its count.</summary>
/// <param name="Reason">The name of a metric with its labels.</param>
/// <param name="Count">The count.</param>
public sealed partial record ReasonReport(string Reason, long Count)
{
    /// <summary>
    /// Gets the reason in plain words. For example, <c>massif_path_faults_total{neighbour="relay1",reason="replayed"}</c> becomes
    /// <c>path faults (relay1, replayed)</c>.
    /// </summary>
    [JsonIgnore]
    public string InWords
    {
        get
        {
            if (CounterForm().Match(Reason) is not { Success: true } form) return Reason.Replace('_', ' ');
            var labels = LabelForm().Matches(form.Groups[2].Value).Select(label => label.Groups[1].Value);
            return $"{form.Groups[1].Value.Replace('_', ' ')} ({string.Join(", ", labels).Replace('_', ' ')})";
        }
    }

    [GeneratedRegex("^massif_(.+?)(?:_total)?\\{(.*)\\}$")]
    private static partial Regex CounterForm();

    [GeneratedRegex("\"([^\"]*)\"")]
    private static partial Regex LabelForm();
}

using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Massif.Mis.Core.Members;

namespace Massif.Mis.Core.Api;

/// <summary>The state of a replica's own votes (rule R13).</summary>
public enum VoteLogState : byte
{
    /// <summary>Complete: the replica takes part in everything.</summary>
    [JsonStringEnumMemberName("ok")]
    Ok,

    /// <summary>Lost or damaged: the replica sends no ECHO in this epoch. It still delivers batches and answers queries.</summary>
    [JsonStringEnumMemberName("lost")]
    Lost,

    /// <summary>Not known yet: the replica is still asking its peers.</summary>
    [JsonStringEnumMemberName("checking")]
    Checking,
}

/// <summary>The status that a replica reports about itself. It is not confirmed by other replicas, and is shown per replica.</summary>
public sealed record CoreStatus
{
    /// <summary>Gets the id of the node in the domain description.</summary>
    public required string NodeId { get; init; }

    /// <summary>Gets the version of the program.</summary>
    public required string Version { get; init; }

    /// <summary>Gets the id of the operating-system process.</summary>
    public required int ProcessId { get; init; }

    /// <summary>Gets how often the replica was started with this data directory.</summary>
    public required ulong StartCounter { get; init; }

    /// <summary>Gets the epoch.</summary>
    public required uint Epoch { get; init; }

    /// <summary>Gets the state of the replica's own votes.</summary>
    public required VoteLogState VoteLog { get; init; }

    /// <summary>Gets the SHA-256 of the rule set in hex. Replicas with different rules raise different alarms.</summary>
    public required string RulesDigest { get; init; }

    /// <summary>Gets how many alarms the replica has raised since the beginning.</summary>
    public required long Alarms { get; init; }

    /// <summary>Gets how many alarms have changes that no revision has yet.</summary>
    public required int AlarmsChanging { get; init; }

    /// <summary>Gets the number of events delivered since the process started or the epoch began.</summary>
    public required long EventsDelivered { get; init; }

    /// <summary>Gets the bytes of the journal on disk.</summary>
    public required long JournalBytes { get; init; }

    /// <summary>Gets why the disk accepts no new data at the moment; null if it does.</summary>
    public string? DiskTrouble { get; init; }

    /// <summary>Gets why no new events can be searched at this replica; null if they can, or if it keeps no archive.</summary>
    public string? ArchiveTrouble { get; init; }

    /// <summary>Gets why correlation gets no events at the moment although batches are delivered; null if it does.</summary>
    public string? OrderTrouble { get; init; }

    /// <summary>Gets why the replicas cannot agree on new events, as this replica sees it; null if they can.</summary>
    public string? AgreementTrouble { get; init; }

    /// <summary>Gets which streams stand still although their edges have more events, while the replicas can agree.</summary>
    public ImmutableArray<string> StreamTroubles { get; init; } = [];

    /// <summary>Gets what to repair before one more replica fails, as this replica sees it.</summary>
    public ImmutableArray<string> Warnings { get; init; } = [];

    /// <summary>Gets which edges do not block what they should, as they say themselves.</summary>
    public ImmutableArray<EdgeTrouble> EdgeTroubles { get; init; } = [];

    /// <summary>Gets the streams, in the order of edge, class and incarnation.</summary>
    public required ImmutableArray<StreamStatus> Streams { get; init; }

    /// <summary>Gets the neighbours and whether the link to them is up, in the order of the domain description.</summary>
    public required ImmutableArray<PeerStatus> Peers { get; init; }

    /// <summary>Gets how often something was refused, dropped or detected, with the reason, sorted by reason.</summary>
    public required ImmutableArray<ReasonCount> Reasons { get; init; }

    /// <summary>Gets the latest evidence against nodes since the process started, oldest first; at most 32 records per node.</summary>
    public ImmutableArray<EvidenceEntry> Evidence { get; init; } = [];

    /// <summary>Gets the batches that this replica skipped with a checkpoint since the process started.</summary>
    public ImmutableArray<GapEntry> Gaps { get; init; } = [];

    /// <summary>Gets the machines that help this replica to correlate.</summary>
    public ImmutableArray<MemberStatus> Members { get; init; } = [];

    /// <summary>Gets the outputs.</summary>
    public ImmutableArray<OutputStatus> Outputs { get; init; } = [];

    /// <summary>Gets the wall clock of the replica when it answered.</summary>
    public DateTimeOffset Time { get; init; }

    /// <summary>Gets the size limit of the journal in bytes.</summary>
    public long JournalLimitBytes { get; init; }

    /// <summary>Gets the free bytes of the file system with the journal.</summary>
    public long DiskFreeBytes { get; init; }

    /// <summary>Gets the size of that file system in bytes.</summary>
    public long DiskBytes { get; init; }
}

/// <summary>
/// Batches of one stream that a replica skipped with a checkpoint. Its state has their effects, but it does not have the batches.
/// </summary>
/// <param name="Edge">Id of the edge.</param>
/// <param name="Class">Urgency class.</param>
/// <param name="Incarnation">Incarnation of the edge's spool.</param>
/// <param name="From">First seq.</param>
/// <param name="To">Last seq.</param>
public sealed record GapEntry(string Edge, byte Class, ulong Incarnation, ulong From, ulong To);

/// <summary>One record of evidence: a node made two contradicting statements.</summary>
/// <param name="Number">Number of the record since the process started, from 1.</param>
/// <param name="Kind">The fault, such as <c>SourceEquivocation</c>.</param>
/// <param name="Against">Id of the node.</param>
/// <param name="Instance">Edge, incarnation and seq of the batch.</param>
/// <param name="First">The digest that was claimed first or decided, in hex.</param>
/// <param name="Second">The other digest in hex.</param>
public sealed record EvidenceEntry(long Number, string Kind, string Against, string Instance, string First, string Second);

/// <summary>The link to one neighbour.</summary>
/// <param name="Id">Id of the neighbour.</param>
/// <param name="Role">edge, relay, gateway or core.</param>
/// <param name="Up">Whether the link is established.</param>
public sealed record PeerStatus(string Id, string Role, bool Up);

/// <summary>An edge that does not block what it should.</summary>
/// <param name="Edge">Id of the edge.</param>
/// <param name="Reason">Why, in the words of the edge.</param>
public sealed record EdgeTrouble(string Edge, string Reason);

/// <summary>A reason and its count.</summary>
/// <param name="Reason">A stable word, such as <c>bad_mac</c>.</param>
/// <param name="Count">The count since the process started.</param>
public sealed record ReasonCount(string Reason, long Count);

/// <summary>The progress of one incarnation of a stream at this replica.</summary>
public sealed record StreamStatus
{
    /// <summary>Gets the id of the edge.</summary>
    public required string Edge { get; init; }

    /// <summary>Gets the class: 0 bulk, 1 urgent.</summary>
    public required byte Class { get; init; }

    /// <summary>Gets the incarnation; a string in JSON, because it may need all 64 bits.</summary>
    [JsonNumberHandling(JsonNumberHandling.WriteAsString | JsonNumberHandling.AllowReadingFromString)]
    public required ulong Incarnation { get; init; }

    /// <summary>Gets the last seq delivered; everything up to it is delivered.</summary>
    public required ulong Delivered { get; init; }

    /// <summary>Gets the last seq that is delivered and durable.</summary>
    public required ulong Durable { get; init; }

    /// <summary>
    /// Gets how many batches the edge still has in its spool that are not delivered, as far as it said so. It does while batches wait for
    /// more than a second.
    /// </summary>
    public ulong Waiting { get; init; }

    /// <summary>
    /// Gets the chained digests after several seqs, ascending up to <see cref="Delivered"/>. Replicas are compared at the highest seq
    /// that f+1 of them have, so the list should cover a window (256 seqs).
    /// </summary>
    public required ImmutableArray<ChainPoint> Chain { get; init; }
}

/// <summary>The chained digest of an incarnation after one batch.</summary>
/// <param name="Seq">Seq of the batch.</param>
/// <param name="Digest">The digest in hex.</param>
public sealed record ChainPoint(ulong Seq, string Digest);

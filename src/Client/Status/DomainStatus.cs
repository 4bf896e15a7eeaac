using System.Text.Json;
using System.Text.Json.Serialization;
using Massif.Contracts;

namespace Massif.Client;

/// <summary>The state of a replica compared with the common answer of f+1 replicas.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<ReplicaState>))]
public enum ReplicaState
{
    /// <summary>It gives the same answer.</summary>
    [JsonStringEnumMemberName("agrees")]
    Agrees,

    /// <summary>It has less data, but no contradiction.</summary>
    [JsonStringEnumMemberName("behind")]
    Behind,

    /// <summary>It contradicts the others, or its answer is invalid.</summary>
    [JsonStringEnumMemberName("differs")]
    Differs,

    /// <summary>It does not answer.</summary>
    [JsonStringEnumMemberName("silent")]
    Silent,
}

/// <summary>The state of one replica.</summary>
/// <param name="Id">Its id.</param>
/// <param name="State">Its state compared with the others.</param>
/// <param name="Note">The reason in one line; null if it agrees.</param>
/// <param name="Report">Its own report, not confirmed by others; null if it did not answer.</param>
public sealed record ReplicaStatus(string Id, ReplicaState State, string? Note, ReplicaReport? Report);

/// <summary>The agreement of f+1 replicas about one incarnation of a stream.</summary>
/// <param name="Edge">Id of the edge.</param>
/// <param name="Class">0 bulk, 1 urgent.</param>
/// <param name="Incarnation">Incarnation of the edge's spool, as text.</param>
/// <param name="Seq">The highest seq at which f+1 replicas have the same chained digest; 0 if there is none.</param>
/// <param name="Digest">That digest; null if there is none.</param>
/// <param name="Agreeing">The replicas with this digest.</param>
public sealed record StreamAgreement(
    string Edge, byte Class, string Incarnation, ulong Seq, string? Digest, IReadOnlyList<string> Agreeing);

/// <summary>The state of the domain as confirmed by f+1 replicas.</summary>
/// <param name="Domain">Name of the domain.</param>
/// <param name="Faults">f.</param>
/// <param name="Agreed">Whether an event that arrives now would be agreed on, kept and correlated.</param>
/// <param name="Replicas">The state of each replica.</param>
/// <param name="Streams">Each stream that f+1 replicas know.</param>
public sealed record DomainStatus(
    string Domain,
    int Faults,
    bool Agreed,
    IReadOnlyList<ReplicaStatus> Replicas,
    IReadOnlyList<StreamAgreement> Streams)
{
    /// <summary>Gets why it would not, why an output stands still, or what is lost, and what helps; null if nothing is wrong.</summary>
    [JsonPropertyName("trouble")]
    public string? Error { get; init; }

    /// <summary>Gets the active feature level. Null if fewer than f + 1 cores confirm one, or if it was not requested.</summary>
    public int? FeatureLevel { get; init; }

    /// <summary>Gets the lost history that is not written off. Null if that is unknown, or if it was not requested.</summary>
    public IReadOnlyList<HistoryLoss>? Losses { get; init; }

    /// <summary>Gets the error about lost history; null if none is known.</summary>
    [JsonIgnore]
    public string? LossError { get; init; }

    /// <summary>Gets the outputs that f+1 replicas know.</summary>
    public IReadOnlyList<OutputReport> Outputs { get; init; } = [];

    /// <summary>Gets what to repair before one more replica fails; f+1 replicas say so.</summary>
    public IReadOnlyList<string> Warnings { get; init; } = [];

    /// <summary>Gets how many seconds agreed time is ahead of the clocks of f + 1 cores; null if it is within a minute.</summary>
    public long? TimeOffsetSeconds { get; init; }

    /// <summary>Gets where size limits or disks are too small, as each core reports it of itself.</summary>
    public IReadOnlyList<RetentionWarning> RetentionWarnings => RetentionWarning.Of(Replicas);

    /// <summary>Gets which edges do not block what they should, as f+1 replicas heard from them. The warnings have them, too.</summary>
    public IReadOnlyList<EdgeTroubleReport> EdgeTroubles { get; init; } = [];

    /// <summary>Gets the last complete backup; null unless f + 1 cores know of one.</summary>
    public LastBackup? LastBackup => LastBackup.Of(Replicas.Select(replica => replica.Report), new(Faults));

    /// <summary>Gets the time of a later backup that has a gap; null unless f + 1 cores know of one.</summary>
    public DateTimeOffset? IncompleteBackup => new Votes(Faults).Highest(Replicas.Select(replica => replica.Report?.IncompleteBackup));

    /// <summary>Gets the members of the cores and edges.</summary>
    public IReadOnlyList<MemberStatus> Members { get; init; } = [];

    /// <summary>Returns the status as one JSON object with snake_case names.</summary>
    public string ToJson() => JsonSerializer.Serialize(this, ClientJsonContext.Readable.DomainStatus);

    /// <summary>Returns the status with lost history as its error, unless it has a more urgent one.</summary>
    public DomainStatus With(DomainLosses losses)
    {
        var error = losses.Describe();
        var isDamaged = Replicas.Count(core => core.Report?.Archive?.Cold?.Damaged > 0) > Faults;
        if (!losses.IsKnown && isDamaged) error ??= "history is lost: cold objects are missing or altered";
        return this with
        {
            Losses = losses is { IsKnown: false, Open: [] } ? null : losses.Open,
            LossError = error,
            Error = Error ?? (error is null ? null : $"{error}; {LossApi.Remedy}"),
        };
    }
}

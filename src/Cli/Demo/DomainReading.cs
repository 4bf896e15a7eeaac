using Massif.Contracts;

namespace Massif.Cli;

/// <summary>The state of one replica.</summary>
/// <param name="Answers">Whether it answered in time.</param>
/// <param name="Delivered">Events that it has delivered since its data directory was created.</param>
/// <param name="Correlated">Events that its correlation engine has processed since its data directory was created.</param>
/// <param name="State">What to show: <c>up</c>, <c>behind</c>, <c>differs</c>, <c>catching up</c>, <c>silent</c>.</param>
/// <param name="Position">
/// The progress of its streams as one text. Equal texts mean equal streams. Null if the replica does not answer.
/// </param>
internal sealed record ReplicaReading(bool Answers, long Delivered, long Correlated, string State, string? Position)
{
    /// <summary>The state of a replica that does not answer.</summary>
    public static readonly ReplicaReading Silent = new(false, 0, 0, "silent", null);
}

/// <summary>The state of the whole domain at one moment.</summary>
internal sealed record DomainReading
{
    /// <summary>Gets the number of lines that the edge received from its replay listener.</summary>
    public required long Replayed { get; init; }

    /// <summary>Gets the number of events that the edge received or created.</summary>
    public required long TakenIn { get; init; }

    /// <summary>Gets the batches in the edge's spool that the replicas have not released yet.</summary>
    public required long Unreleased { get; init; }

    /// <summary>Gets the replicas by id.</summary>
    public required IReadOnlyDictionary<string, ReplicaReading> Replicas { get; init; }

    /// <summary>Gets the paths from the edge.</summary>
    public required IReadOnlyList<PathLine> Paths { get; init; }

    /// <summary>Gets the number of cores towards which the first edge is paranoid; null until it has reported its paths.</summary>
    public int? ParanoidCores { get; init; }

    /// <summary>Gets the relay that carries the first edge's bulk events to most cores; null if it is calm on none.</summary>
    public string? RelayInUse { get; init; }

    /// <summary>Gets the alarms that f + 1 replicas agree on, in the order in which they were agreed.</summary>
    public required IReadOnlyList<AgreedAlarm> Alarms { get; init; }

    /// <summary>Gets what a firewall that obeys the first edge blocks.</summary>
    public IReadOnlyList<DemoBlock> Blocks { get; init; } = [];

    /// <summary>Gets whether the cores have ordered blocks that no edge has in force yet.</summary>
    public bool AwaitsBlocks { get; init; }

    /// <summary>Gets the outputs as f + 1 replicas see them.</summary>
    public IReadOnlyList<OutputReport> Outputs { get; init; } = [];

    /// <summary>Gets whether all replicas have all events of this number of lines.</summary>
    public bool IsComplete(long sent) =>
        Replayed >= sent && Unreleased == 0
        && Replicas.Values.All(replica => replica.Position is not null)
        && Replicas.Values.Select(replica => replica.Position).Distinct().Count() == 1;

    /// <summary>Gets a text that changes with any progress. If it stays equal for a long time, there is no progress.</summary>
    public string Progress => string.Join(
        '|',
        Replicas.Values
            .Select(replica => $"{replica.Delivered} {replica.Position}")
            .Append($"{TakenIn} {Unreleased} {Alarms.Count}"));
}

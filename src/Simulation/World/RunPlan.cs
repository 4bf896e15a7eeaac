using System.Collections.Immutable;
using Massif.Cep;
using Massif.Domain;
using Massif.Reb.Overlay;
using Massif.Reb.Protocol;

namespace Massif.Simulation;

/// <summary>The shape of one run: who, how much, and what may go wrong.</summary>
internal sealed record RunPlan
{
    public required Workload Workload { get; init; }

    public required FaultKinds Faults { get; init; }

    public required NodeFaults More { get; init; }

    public required Tactics Tactics { get; init; }

    public required Misbehaviours RelayTactics { get; init; }

    /// <summary>The Byzantine relay; −1 when there is none.</summary>
    public required int ByzantineRelay { get; init; }

    public required bool RelayMisbehavesToTheEnd { get; init; }

    public required ReplicaSet Byzantine { get; init; }

    public required ReplicaSet Correct { get; init; }

    /// <summary>How many replicas may lose their disk if that fault is enabled: together with the Byzantine ones at most f.</summary>
    public required int LossBudget { get; init; }

    public required int CorrectEdges { get; init; }

    public required int ByzantineEdges { get; init; }

    /// <summary>How many lines the live sender of an edge has, or how many batches an edge publishes.</summary>
    public required int LinesPerEdge { get; init; }

    /// <summary>Most bytes that are added to a line or a batch.</summary>
    public required int PaddingBytes { get; init; }

    /// <summary>Draws how many seconds before the run a line was written; null if lines are written during the run.</summary>
    public Func<Prng, int>? DrawAge { get; init; }

    /// <summary>Length of the first phase in nanoseconds.</summary>
    public required long FaultyPeriod { get; init; }

    /// <summary>Mean pause between two faults of a kind in nanoseconds.</summary>
    public required long MeanPause { get; init; }

    /// <summary>How often operators change members or keys.</summary>
    public int EpochChanges { get; init; }

    /// <summary>Whether there is a gateway with outputs.</summary>
    public bool HasOutputs { get; init; }

    /// <summary>How many faults of processes and disks there are in one mean pause.</summary>
    public int FaultsPerPause { get; init; } = 1;

    /// <summary>How many edges may be stolen, 0 or 1. The stolen machine needs a place in the network.</summary>
    public int StolenEdges { get; init; }

    /// <summary>The feature level of the first epoch.</summary>
    public int FeatureLevel { get; init; } = FeatureLevels.Newest;

    /// <summary>Changes the description of the first epoch; null for no change.</summary>
    public Func<DomainKit, DomainDescription, DomainDescription>? Arrange { get; init; }

    /// <summary>Creates each edge that is neither correct nor Byzantine; null if those never start.</summary>
    public Func<DomainWorld, int, SimulatedNode>? CreateSpareEdge { get; init; }

    /// <summary>The rules with which the cores begin.</summary>
    public RuleSet Rules { get; init; } = DomainKit.Rules;

    /// <summary>Whether some cores have workers and members that prepare their batches of events.</summary>
    public bool HasBatchWorkers { get; init; } = true;

    /// <summary>Whether edges with lines have workers that compress their batches.</summary>
    public bool HasPackers { get; init; }

    /// <summary>Whether the cores wait for archives, which a driver must then run.</summary>
    public bool HasArchives { get; init; }

    /// <summary>Whether the domain has an urgent channel besides the bulk one.</summary>
    public bool HasUrgentChannel { get; init; }

    /// <summary>The deadline of the bulk channel; null for none.</summary>
    public int? DeadlineMilliseconds { get; init; }

    /// <summary>How many cores have a warden.</summary>
    public int Wardens { get; init; }

    /// <summary>When the wardens renew their cores; null without wardens.</summary>
    public RecoverySchedule? Renewals { get; init; }

    /// <summary>The role of a second operator; null if there is only one.</summary>
    public OperatorRole? SecondOperator { get; init; }

    /// <summary>The longest time that a sync takes, in nanoseconds; null if it has a long tail.</summary>
    public long? MaxSyncDelay { get; init; }

    /// <summary>How long healing may take, in nanoseconds: far more than any timeout, so that only a standstill exceeds it.</summary>
    public long ProgressWithin { get; init; } = 60 * VirtualTime.Second;

    /// <summary>The number of events after which the world counts as never coming to rest.</summary>
    public long MaxEvents { get; init; } = 300_000;

    public required ProtocolConstants Constants { get; init; }

    public required ChannelPaths Paths { get; init; }

    public required long SpoolLimit { get; init; }

    public required long JournalLimit { get; init; }

    /// <summary>Whether nobody has set that limit, so that the backlog of outputs may exceed it.</summary>
    public bool KeepsBacklog { get; init; }

    public required int BatchDelay { get; init; }

    /// <summary>Half of them, rounded down, is t.</summary>
    public int Relays { get; init; }

    public ImmutableList<PlannedDriver> Drivers { get; init; } = [];

    public bool HasLines => Workload == Workload.Lines;

    public bool Has(FaultKinds kind) => (Faults & kind) != 0;

    public bool Has(NodeFaults kind) => (More & kind) != 0;

    public bool Uses(Tactics tactic) => (Tactics & tactic) != 0;

    /// <summary>Adds a driver. Its random stream has the name, so renaming it changes the run of every seed.</summary>
    public RunPlan WithDriver(string name, Func<DomainWorld, Prng, Driver> create) =>
        this with { Drivers = Drivers.Add(new(name, create)) };

    /// <summary>Allows the events of a run that lasts minutes.</summary>
    public RunPlan WithMinutes() => this with { MaxEvents = 3_000_000 };

    /// <summary>Adds a gateway with outputs. Gateways have TCP links only.</summary>
    public RunPlan WithOutputs() => this with { HasOutputs = true, Faults = Faults & ~FaultKinds.Datagrams };

    /// <summary>Operators change members and keys meanwhile. That takes longer.</summary>
    public RunPlan WithEpochs(Prng parent)
    {
        var prng = parent.Fork("epochs");
        return WithDescribableConstants() with
        {
            EpochChanges = 1 + prng.Below(3),
            FaultyPeriod = FaultyPeriod + (prng.Between(500, 4_000) * VirtualTime.Millisecond),
            MeanPause = MeanPause * 4,
        };
    }

    /// <summary>Uses constants that a signed description allows. Those of the first epoch may be smaller.</summary>
    public RunPlan WithDescribableConstants() =>
        this with { Constants = Constants with { DigestMemory = 4_096, CheckpointInterval = 16 } };

    /// <summary>Gives three of five seeds adaptive or coded paths.</summary>
    public RunPlan WithPathsOf(ulong seed) =>
        this with { Paths = (seed % 5) switch { 0 or 1 => ChannelPaths.Adaptive, 2 => ChannelPaths.Coded, _ => Paths } };

    /// <summary>Runs every fourth seed at the first feature level, and varies the paths of the others.</summary>
    public RunPlan AtAnyLevel(ulong seed) => seed % 4 == 2 ? this with { FeatureLevel = FeatureLevels.Level1 } : WithPathsOf(seed);

    /// <summary>Lists the names of the drivers in the trace, which the generated text of a list would not.</summary>
    public string Describe() => $"drivers {string.Join(", ", Drivers.Select(driver => driver.Name))}; {this}";
}

/// <summary>A driver of a plan, and the name of its random stream.</summary>
internal sealed record PlannedDriver(string Name, Func<DomainWorld, Prng, Driver> Create);

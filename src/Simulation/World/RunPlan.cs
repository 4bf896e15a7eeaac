using Massif.Domain;
using Massif.Reb.Overlay;
using Massif.Reb.Protocol;

namespace Massif.Simulation;

/// <summary>The shape of one run: who, how much, and what may go wrong.</summary>
internal sealed record RunPlan
{
    // What a configuration allows at least, in windows. Without retention even 1 will do: the journal has the others.
    private const int LeastDigestMemory = 4 * 16;

    public required Scenario Scenario { get; init; }

    public required FaultKinds Faults { get; init; }

    public required NodeFaults More { get; init; }

    public required Tactics Tactics { get; init; }

    public required Misbehaviours RelayTactics { get; init; }

    /// <summary>The Byzantine relay; −1 when there is none.</summary>
    public required int ByzantineRelay { get; init; }

    public required bool RelayMisbehavesToTheEnd { get; init; }

    public required ReplicaSet Byzantine { get; init; }

    public required ReplicaSet Correct { get; init; }

    /// <summary>How many replicas may lose their disk: together with the Byzantine ones at most f.</summary>
    public required int LossBudget { get; init; }

    public required int CorrectEdges { get; init; }

    public required int ByzantineEdges { get; init; }

    /// <summary>How many lines the live sender of an edge has, or how many batches an edge publishes.</summary>
    public required int LinesPerEdge { get; init; }

    /// <summary>Most bytes that are added to a line or a batch.</summary>
    public required int PaddingBytes { get; init; }

    /// <summary>Length of the first phase in nanoseconds.</summary>
    public required long FaultyPeriod { get; init; }

    /// <summary>Mean pause between two faults of a kind in nanoseconds.</summary>
    public required long MeanPause { get; init; }

    /// <summary>How often operators change members or keys.</summary>
    public int EpochChanges { get; init; }

    /// <summary>Whether there is a gateway with outputs.</summary>
    public bool HasOutputs { get; init; }

    /// <summary>Whether operators also change the rules, and Byzantine leaders propose decisions that do not count.</summary>
    public bool HasOldDecisions { get; init; }

    /// <summary>Gets whether operators also edit a saved search and an indicator list.</summary>
    public bool HasWorkspace { get; init; }

    /// <summary>Gets whether operators keep alarms in resilient storage.</summary>
    public bool HasEvidence { get; init; }

    /// <summary>Whether Byzantine replicas have a restart that an operator signed and gave up.</summary>
    public bool HasGivenUpRestart { get; init; }

    /// <summary>Whether operators order commands to edges.</summary>
    public bool HasCommands { get; init; }

    /// <summary>The feature level of the first epoch.</summary>
    public int FeatureLevel { get; init; } = FeatureLevels.Newest;

    /// <summary>By how many levels an operator raises the feature level at a time, up to the newest; 0 for never.</summary>
    public int UpgradeStep { get; init; }

    /// <summary>Whether <see cref="OutageDriver"/> causes the faults.</summary>
    public bool HasOutages { get; init; }

    /// <summary>Whether nothing fails and nothing is slow, as <see cref="TimelinessChecker"/> requires.</summary>
    public bool IsTimely { get; init; }

    /// <summary>Whether the cores have <see cref="DomainKit.ChainedRules"/>.</summary>
    public bool HasChains { get; init; }

    /// <summary>Whether the cores have <see cref="ProcessRules"/> instead.</summary>
    public bool HasProcesses { get; init; }

    /// <summary>Gets whether custodians share a key.</summary>
    public bool HasCustody { get; init; }

    /// <summary>Gets whether ten years pass.</summary>
    public bool IsDecade { get; init; }

    /// <summary>Whether cores have archives, which <see cref="OverloadDriver"/> runs.</summary>
    public bool HasOverload => Scenario == Scenario.Overload;

    /// <summary>Whether cores have real archives, and <see cref="RetentionDriver"/> causes the faults.</summary>
    public bool HasRetention => Scenario == Scenario.Retention;

    /// <summary>Whether <see cref="PathDriver"/> causes the faults.</summary>
    public bool HasPathAttacks => Scenario == Scenario.Paths;

    /// <summary>Whether two gateways serve the MQTT clients of <see cref="BrokerDriver"/>.</summary>
    public bool HasBrokers => Scenario is Scenario.Broker or Scenario.Handover;

    /// <summary>The attack on a domain with wardens; null without wardens.</summary>
    public RecoveryCase? Recovery { get; init; }

    /// <summary>Whether an edge is stolen and replaced.</summary>
    public bool HasTheft { get; init; }

    public required ProtocolConstants Constants { get; init; }

    public required ChannelPaths Paths { get; init; }

    public required long SpoolLimit { get; init; }

    public required long JournalLimit { get; init; }

    public required int BatchDelay { get; init; }

    /// <summary>Half of them, rounded down, is t.</summary>
    public int Relays { get; init; }

    public bool HasLines => Scenario == Scenario.Lines;

    public bool Has(FaultKinds kind) => (Faults & kind) != 0;

    public bool Has(NodeFaults kind) => (More & kind) != 0;

    public bool Uses(Tactics tactic) => (Tactics & tactic) != 0;

    public static RunPlan Draw(RunSettings settings, Prng prng)
    {
        if (settings.Scenario == Scenario.Timely)
            return DrawAtNewestLevel(settings with { Scenario = Scenario.Lines, Byzantine = 0 }, prng).WithoutFaults(prng)
                .WithPathsOf(settings.Seed);
        if (settings.Scenario == Scenario.Upgrade)
            return DrawAtNewestLevel(settings with { Scenario = Scenario.OldDecisions }, prng).WithUpgrade(settings.Seed);
        if (settings.Scenario == Scenario.Overload) return DrawOverload(settings, prng);
        if (settings.Scenario == Scenario.Retention) return DrawRetention(settings, prng);
        if (settings.Scenario == Scenario.WrongTime) return TimeDriver.Draw(settings, prng);
        if (settings.Scenario == Scenario.Decade) return Decade.Adapt(Draw(settings with { Scenario = Scenario.Timely }, prng));
        if (settings.Scenario == Scenario.Divergence) return DivergenceDriver.Draw(settings, prng);
        if (settings.Scenario == Scenario.Recovery) return RecoveryPlan.Draw(settings, prng);
        if (settings.Scenario == Scenario.Custody)
            return Draw(settings with { Scenario = Scenario.Chains }, prng).WithEpochs(prng) with { HasCustody = true };
        if (settings.Scenario == Scenario.Fleet) return DrawAtNewestLevel(settings with { Scenario = Scenario.CommandsInEpochs }, prng);
        if (settings.Scenario == Scenario.Paths) return DrawPaths(settings, prng);
        if (settings.Scenario == Scenario.Broker) return DrawBroker(settings, prng);
        if (settings.Scenario == Scenario.Handover)
            return HandoverDriver.Adapt(DrawBroker(settings with { Byzantine = settings.Byzantine ?? 1 }, prng));
        if (settings.Scenario == Scenario.Chains) return DrawAtNewestLevel(settings with { Scenario = Scenario.Lines }, prng).WithChains();
        if (settings.Scenario == Scenario.Evidence)
            return Draw(settings with { Scenario = Scenario.Chains }, prng).WithEpochs(prng) with { HasEvidence = true };
        if (settings.Scenario == Scenario.Processes)
            return DrawAtNewestLevel(settings with { Scenario = Scenario.Lines }, prng).WithChains() with { HasProcesses = true };
        // The level depends on the seed instead of a draw, which would shift all later draws of pinned seeds.
        var isLevel1 = settings.Scenario is null or <= Scenario.CommandsInEpochs && settings.Seed % 4 == 2;
        var plan = DrawAtNewestLevel(settings, prng);
        if (settings.Scenario == Scenario.OldDecisions && settings.Seed % 4 == 0) plan = plan with { HasWorkspace = true };
        return isLevel1 ? plan with { FeatureLevel = FeatureLevels.Level1 } : plan.WithPathsOf(settings.Seed);
    }

    /// <summary>In most runs all edges send, so that they have watermarks.</summary>
    private RunPlan WithoutFaults(Prng prng) => this with
    {
        IsTimely = true,
        Faults = FaultKinds.None,
        More = NodeFaults.None,
        ByzantineRelay = -1,
        LossBudget = 0,
        CorrectEdges = prng.OneIn(4) ? CorrectEdges : DomainKit.EdgesOfLines,
        ByzantineEdges = 0,
        LinesPerEdge = 60,
        PaddingBytes = 0,
        FaultyPeriod = prng.Between(3, 8) * VirtualTime.Second,
        JournalLimit = 64 * 1024 * 1024,
        BatchDelay = 5,
    };

    /// <summary>Two thirds of the runs have no other faults, so that it is known what must arrive in time.</summary>
    private static RunPlan DrawOverload(RunSettings settings, Prng prng)
    {
        const FaultKinds Possible = FaultKinds.Datagrams | FaultKinds.Reset | FaultKinds.Clog | FaultKinds.Crash | FaultKinds.PowerCut;
        var plan = DrawBatches(Scenario.Random, settings, Quorums.ForGroupOf(settings.Replicas), prng);
        return plan with
        {
            Scenario = Scenario.Overload,
            Faults = prng.OneIn(3) ? (FaultKinds)prng.Subset((ulong)Possible) : FaultKinds.None,
            More = NodeFaults.Retention,
            Tactics = Tactics.None,
            LossBudget = 0,
            CorrectEdges = 2,
            ByzantineEdges = 0,
            LinesPerEdge = 80,
            PaddingBytes = 192 * 1024, // Twice the journal on average.
            FaultyPeriod = OverloadDriver.Duration,
            MeanPause = VirtualTime.Second,
            EpochChanges = prng.OneIn(3) ? 1 : 0,
            Constants = new() { Window = 16, DigestMemory = 4_096, CheckpointInterval = 16 },
            SpoolLimit = 32 * 1024 * 1024,
            JournalLimit = 4 * 1024 * 1024,
        };
    }

    private static RunPlan DrawRetention(RunSettings settings, Prng prng) => DrawOverload(settings with { Byzantine = 0 }, prng) with
    {
        Scenario = Scenario.Retention,
        CorrectEdges = 1,
        PaddingBytes = 128 * 1024,
        FaultyPeriod = RetentionDriver.Duration,
        EpochChanges = 0,
        JournalLimit = 2 * 1024 * 1024,
    };

    private static RunPlan DrawPaths(RunSettings settings, Prng prng)
    {
        settings = settings with { Byzantine = settings.Byzantine ?? (prng.OneIn(4) ? 1 : 0) };
        var paths = prng.Below(6) switch { 0 => ChannelPaths.Copies, < 3 => ChannelPaths.Coded, _ => ChannelPaths.Adaptive };
        return DrawBatches(Scenario.Random, settings, Quorums.ForGroupOf(settings.Replicas), prng) with
        {
            Scenario = Scenario.Paths,
            Faults = FaultKinds.None,
            More = NodeFaults.None,
            Tactics = (Tactics)prng.Subset((ulong)(Tactics.Silent | Tactics.Withhold)) | Tactics.ForgeSourceStatus,
            RelayTactics = (Misbehaviours)prng.Between(1, 31),
            Relays = (prng.OneIn(3) ? 4 : 2) + (paths == ChannelPaths.Coded ? prng.Below(2) : 0),
            Paths = paths,
            LossBudget = 0,
            CorrectEdges = 1,
            ByzantineEdges = 0,
            LinesPerEdge = 100,
            PaddingBytes = 48 * 1024,
            FaultyPeriod = PathDriver.Duration,
            Constants = new() { Window = 64, DigestMemory = 256, CheckpointInterval = 16 },
            JournalLimit = 64 * 1024 * 1024,
        };
    }

    private static RunPlan DrawBroker(RunSettings settings, Prng prng)
    {
        var plan = DrawBatches(Scenario.Random, settings, Quorums.ForGroupOf(settings.Replicas), prng);
        return plan with
        {
            Scenario = Scenario.Broker,
            Faults = (plan.Faults & ~(FaultKinds.Datagrams | FaultKinds.LoseState)) | FaultKinds.Crash | FaultKinds.PowerCut,
            More = plan.More & NodeFaults.SlowNodes,
            Tactics = (Tactics)prng.Subset((ulong)(Tactics.ForgeItems | Tactics.WithholdItems | Tactics.ConfuseGateways)),
            LossBudget = 0,
            FaultyPeriod = prng.Between(6, 10) * VirtualTime.Second,
            MeanPause = prng.Between(200, 800) * VirtualTime.Millisecond,
            EpochChanges = 1,
            Constants = plan.Constants with { DigestMemory = 4_096, CheckpointInterval = 16 },
            SpoolLimit = 32 * 1024 * 1024,
            JournalLimit = 64 * 1024 * 1024,
        };
    }

    /// <summary>Many crashes over a long run, so that they hit cores whose snapshots have counted alarms.</summary>
    private RunPlan WithChains() => this with
    {
        HasChains = true,
        Faults = FaultKinds.Crash | FaultKinds.PowerCut,
        LossBudget = 0,
        LinesPerEdge = 100,
        FaultyPeriod = 12 * VirtualTime.Second,
        MeanPause = VirtualTime.Second / 2,
    };

    private RunPlan WithPathsOf(ulong seed) =>
        this with { Paths = (seed % 5) switch { 0 or 1 => ChannelPaths.Adaptive, 2 => ChannelPaths.Coded, _ => Paths } };

    private RunPlan WithUpgrade(ulong seed) => this with
    {
        FeatureLevel = seed % 3 == 0 ? FeatureLevels.Level2 : FeatureLevels.Level1,
        UpgradeStep = seed % 3 == 2 ? 1 : FeatureLevels.Newest,
        Faults = Faults | FaultKinds.Crash | FaultKinds.PowerCut,
        FaultyPeriod = FaultyPeriod + (2 * VirtualTime.Second),
    };

    private static RunPlan DrawAtNewestLevel(RunSettings settings, Prng prng)
    {
        var quorums = Quorums.ForGroupOf(settings.Replicas);
        var scenario = DrawScenario(prng);
        if (settings.Scenario is { } wanted and < Scenario.Epochs) scenario = wanted;
        if (settings.Scenario is Scenario.Commands or Scenario.CommandsInEpochs or Scenario.Outages)
            scenario = Scenario.Lines; // Only they have the whole host of an edge.
        if (settings.Scenario == Scenario.Outputs && prng.Chance(50)) scenario = Scenario.Lines; // Only lines bring alarms.
        if (settings.Scenario is Scenario.OldDecisions or Scenario.StolenEdge or Scenario.GivenUpRestart)
            settings = settings with { Byzantine = settings.Byzantine ?? 1 + prng.Below(quorums.Faults) };
        var plan = scenario == Scenario.Lines ? DrawLines(settings, quorums, prng) : DrawBatches(scenario, settings, quorums, prng);
        if (settings.Scenario >= Scenario.Epochs && settings.Scenario is not (Scenario.Outputs or Scenario.Commands)
            || (settings.Scenario is null or Scenario.Outputs && prng.OneIn(8)))
            plan = plan.WithEpochs(prng);
        if (settings.Scenario == Scenario.Outputs || (settings.Scenario == Scenario.OldDecisions && prng.Chance(50))
            || (settings.Scenario is null && prng.OneIn(8)))
            plan = plan.WithOutputs();
        return settings.Scenario switch
        {
            Scenario.OldDecisions => plan.WithOldDecisions(),
            Scenario.Outages => plan.WithOutputs().WithOutages(),
            Scenario.StolenEdge => plan.WithTheft(),
            Scenario.GivenUpRestart => plan.WithGivenUpRestart(),
            Scenario.Commands or Scenario.CommandsInEpochs => plan.WithCommands(prng),
            null when plan.EpochChanges > 0 => prng.Below(4) switch
            {
                0 => plan.WithOldDecisions(),
                1 => plan.WithTheft(),
                2 => plan.WithOldDecisions().WithTheft(),
                _ => plan,
            },
            _ => plan,
        };
    }

    private RunPlan WithOldDecisions() => this with { HasOldDecisions = true, Tactics = Tactics & ~Tactics.Silent };

    private RunPlan WithGivenUpRestart() => this with { HasGivenUpRestart = true, Tactics = Tactics & ~Tactics.Silent };

    /// <summary>The times of commands are seconds and minutes, so the run is longer, and its faults last longer.</summary>
    private RunPlan WithCommands(Prng prng) => this with
    {
        HasCommands = true,
        Tactics = Tactics & ~Tactics.Silent,
        FaultyPeriod = prng.Between(20, 90) * VirtualTime.Second,
        MeanPause = prng.Between(1, 8) * VirtualTime.Second,
    };

    /// <summary>No other faults, so that it is known which alarms are due. Most of the time the domain is idle.</summary>
    private RunPlan WithOutages() => this with
    {
        HasOutages = true,
        Faults = Faults & (FaultKinds.Drift | FaultKinds.SlowLink),
        More = More & NodeFaults.ByzantineRelay,
        Tactics = Tactics.None,
        LossBudget = 0,
        ByzantineEdges = 0,
        LinesPerEdge = 8,
        PaddingBytes = 0,
        FaultyPeriod = OutageDriver.Duration,
        MeanPause = 10 * VirtualTime.Second,
        Constants = Constants with { StatusIntervalMilliseconds = 2_000 },
        JournalLimit = 64 * 1024 * 1024,
    };

    private RunPlan WithTheft() => this with
    {
        HasTheft = true,
        CorrectEdges = Math.Max(1, CorrectEdges),
        ByzantineEdges = Math.Min(1, ByzantineEdges),
    };

    /// <summary>Gateways have TCP links only.</summary>
    private RunPlan WithOutputs() => this with { HasOutputs = true, Faults = Faults & ~FaultKinds.Datagrams };

    /// <summary>Operators change members and keys meanwhile. That takes longer, and descriptions allow fewer values.</summary>
    private RunPlan WithEpochs(Prng prng) => this with
    {
        EpochChanges = 1 + prng.Below(3),
        FaultyPeriod = FaultyPeriod + (prng.Between(500, 4_000) * VirtualTime.Millisecond),
        MeanPause = MeanPause * 4,
        Constants = Constants with { DigestMemory = 4_096, CheckpointInterval = 16 },
    };

    private static Scenario DrawScenario(Prng prng) => prng.Below(20) switch
    {
        < 3 => Scenario.Lines,
        < 11 => Scenario.Random,
        < 15 => Scenario.Split,
        < 17 => Scenario.Starve,
        _ => Scenario.Storm,
    };

    private static RunPlan DrawLines(RunSettings settings, Quorums quorums, Prng prng)
    {
        var faults = (FaultKinds)prng.Subset((ulong)(FaultKinds.All & ~FaultKinds.Datagrams));
        var more = (NodeFaults)prng.Subset((ulong)NodeFaults.All);
        if (prng.OneIn(16)) (faults, more) = (FaultKinds.None, more & NodeFaults.LongPayloads);
        var retention = (more & NodeFaults.Retention) != 0; // The journal holds a few windows, and the stream is some times as long.
        var byzantine = (more & NodeFaults.ByzantineReplica) != 0 ? 1 + prng.Below(quorums.Faults) : 0;
        var members = DrawMembers(quorums, settings.Byzantine ?? byzantine, prng);
        return new()
        {
            Scenario = Scenario.Lines,
            Relays = DomainKit.RelaysOfLines,
            Faults = faults,
            More = more,
            Tactics = (Tactics)prng.Subset((ulong)(Tactics.All & ~Tactics.Split)),
            RelayTactics = (Misbehaviours)prng.Between(1, 31),
            ByzantineRelay = (more & NodeFaults.ByzantineRelay) != 0 ? quorums.Replicas + prng.Below(DomainKit.RelaysOfLines) : -1,
            RelayMisbehavesToTheEnd = prng.Chance(50),
            Byzantine = members,
            Correct = new(ReplicaSet.FirstOf(quorums.Replicas).Bits & ~members.Bits),
            LossBudget = (faults & FaultKinds.LoseState) != 0 ? Math.Max(0, quorums.Faults - members.Count) : 0,
            CorrectEdges = 1 + prng.Below(2),
            ByzantineEdges = (more & NodeFaults.ByzantineEdge) != 0 ? 1 : 0,
            LinesPerEdge = (int)prng.Between(30, 160) * (retention ? 2 : 1),
            PaddingBytes = retention ? (int)prng.Between(400, 900)
                : (more & NodeFaults.LongPayloads) != 0 ? (int)prng.Between(500, 3_500) : 0,
            FaultyPeriod = prng.Between(500, 3_000) * VirtualTime.Millisecond,
            MeanPause = prng.Between(60, 600) * VirtualTime.Millisecond,
            Constants = DrawConstants(retention, prng.Chance(60) || retention ? 16 : 64, prng),
            Paths = prng.Chance(50) ? ChannelPaths.Copies : ChannelPaths.One,
            SpoolLimit = prng.Between(140, 400) * 1024,
            JournalLimit = retention ? 200 * 1024 : 64 * 1024 * 1024,
            BatchDelay = (int)prng.Between(1, 20),
        };
    }

    /// <summary>One or two edges without relays, and a few batches whose contents nobody reads: many seeds for little time.</summary>
    internal static RunPlan DrawBatches(Scenario scenario, RunSettings settings, Quorums quorums, Prng prng)
    {
        var members = DrawMembers(quorums, settings.Byzantine ?? DrawByzantine(scenario, quorums.Faults, prng), prng);
        var more = (NodeFaults)prng.Subset(prng.Subset((ulong)(NodeFaults.All & ~NodeFaults.Retention)));
        var longPayloads = (more & NodeFaults.LongPayloads) != 0; // Journals begin several segments then, and may drop the oldest.
        if (longPayloads) more |= NodeFaults.Retention;
        var edges = 1 + prng.Below(DomainKit.EdgesOfBatches);
        var byzantineEdges = scenario == Scenario.Split ? Math.Max(1, prng.Below(edges + 1)) : prng.Below(edges + 1);
        var faults = DrawFaults(scenario, prng);
        return new()
        {
            Scenario = scenario,
            Faults = faults,
            More = more,
            Tactics = DrawTactics(scenario, prng),
            RelayTactics = Misbehaviours.None,
            ByzantineRelay = -1,
            RelayMisbehavesToTheEnd = false,
            Byzantine = members,
            Correct = new(ReplicaSet.FirstOf(quorums.Replicas).Bits & ~members.Bits),
            LossBudget = (faults & FaultKinds.LoseState) != 0 ? Math.Max(0, quorums.Faults - members.Count) : 0,
            CorrectEdges = edges - byzantineEdges,
            ByzantineEdges = byzantineEdges,
            LinesPerEdge = 4 + prng.Below(scenario == Scenario.Starve ? 36 : 16),
            PaddingBytes = longPayloads ? (int)prng.Between(4, 24) * 1024 : 64,
            FaultyPeriod = prng.Between(100, 1_200) * VirtualTime.Millisecond,
            MeanPause = prng.Between(15, 150) * VirtualTime.Millisecond,
            Constants = DrawConstants(longPayloads, window: 16, prng),
            Paths = ChannelPaths.One,
            SpoolLimit = 1024 * 1024,
            JournalLimit = prng.Between(200, 500) * 1024,
            BatchDelay = 1,
        };
    }

    private static ProtocolConstants DrawConstants(bool retention, int window, Prng prng) => new()
    {
        Window = window,
        DigestMemory = prng.Chance(50) ? (retention ? LeastDigestMemory : 1) : 256,
        CheckpointInterval = 8,
        HoldingIncarnationsPerStream = 1 + prng.Below(4),
        StatusIntervalMilliseconds = 500,
        PayloadMemoryMebibytes = 16,
        FetchMebibytesPerSecond = 1,
    };

    private static ReplicaSet DrawMembers(Quorums quorums, int count, Prng prng)
    {
        var members = default(ReplicaSet);
        while (members.Count < count) members = members.With(new((byte)prng.Below(quorums.Replicas)));
        return members;
    }

    private static int DrawByzantine(Scenario scenario, int faults, Prng prng) => scenario switch
    {
        Scenario.Split => faults,
        Scenario.Storm => prng.Below(faults + 1),
        _ => prng.Chance(70) ? faults : prng.Below(faults + 1),
    };

    private static FaultKinds DrawFaults(Scenario scenario, Prng prng)
    {
        var some = (FaultKinds)prng.Subset((ulong)FaultKinds.All);
        return scenario switch
        {
            Scenario.Split => prng.Chance(60) ? FaultKinds.None : some,
            Scenario.Storm => some | FaultKinds.Crash | FaultKinds.PowerCut,
            Scenario.Starve => some & ~FaultKinds.LoseState,
            _ => some,
        };
    }

    private static Tactics DrawTactics(Scenario scenario, Prng prng)
    {
        const ulong Speaking = (ulong)(Tactics.All & ~Tactics.Silent);
        return scenario switch
        {
            Scenario.Split => Tactics.Split | (prng.Chance(50) ? Tactics.ChangePayloads | Tactics.WithholdPayloads : Tactics.None),
            Scenario.Starve when prng.Chance(50) => Tactics.Silent,
            _ when prng.Chance(8) => Tactics.Silent,
            _ => (Tactics)prng.Subset(prng.Subset(Speaking) | (prng.Next() & Speaking)),
        };
    }
}

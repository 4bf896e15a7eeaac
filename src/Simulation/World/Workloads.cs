using Massif.Domain;
using Massif.Reb.Overlay;
using Massif.Reb.Protocol;

namespace Massif.Simulation;

/// <summary>What the edges publish.</summary>
internal enum Workload
{
    /// <summary>Batches whose contents nobody reads.</summary>
    Batches,

    /// <summary>Lines of syslog, which become events and alarms.</summary>
    Lines,

    /// <summary>The messages of MQTT clients, which two gateways serve.</summary>
    Messages,
}

/// <summary>Draws the plans from which scenarios start.</summary>
internal static class Workloads
{
    // What a configuration allows at least, in windows. Without retention even 1 will do: the journal has the others.
    private const int LeastDigestMemory = 4 * 16;

    /// <summary>A whole domain with relays, whose edges receive lines.</summary>
    public static RunPlan DrawLines(RunSettings settings, Prng parent)
    {
        var prng = parent.Fork("lines");
        var quorums = Quorums.ForGroupOf(settings.Replicas);
        var faults = (FaultKinds)prng.Subset((ulong)(FaultKinds.All & ~FaultKinds.Datagrams));
        var more = (NodeFaults)prng.Subset((ulong)NodeFaults.All);
        if (prng.OneIn(16)) (faults, more) = (FaultKinds.None, more & NodeFaults.LongPayloads);
        var retention = (more & NodeFaults.Retention) != 0; // The journal holds a few windows, and the stream is some times as long.
        var byzantine = (more & NodeFaults.ByzantineReplica) != 0 ? 1 + prng.Below(quorums.Faults) : 0;
        var members = DrawMembers(quorums, settings.Byzantine ?? byzantine, prng);
        return new()
        {
            Workload = Workload.Lines,
            Relays = DomainKit.RelaysOfLines,
            Faults = faults,
            More = more,
            Tactics = (Tactics)prng.Subset((ulong)(Tactics.All & ~Tactics.Split)),
            RelayTactics = (Misbehaviours)prng.Between(1, 31),
            ByzantineRelay = (more & NodeFaults.ByzantineRelay) != 0 ? quorums.Replicas + prng.Below(DomainKit.RelaysOfLines) : -1,
            RelayMisbehavesToTheEnd = prng.Chance(50),
            Byzantine = members,
            Correct = new(ReplicaSet.FirstOf(quorums.Replicas).Bits & ~members.Bits),
            LossBudget = Math.Max(0, quorums.Faults - members.Count),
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
    public static RunPlan DrawBatches(RunSettings settings, Prng parent)
    {
        var prng = parent.Fork("batches");
        var quorums = Quorums.ForGroupOf(settings.Replicas);
        var byzantine = prng.Chance(70) ? quorums.Faults : prng.Below(quorums.Faults + 1);
        var members = DrawMembers(quorums, settings.Byzantine ?? byzantine, prng);
        var more = (NodeFaults)prng.Subset(prng.Subset((ulong)(NodeFaults.All & ~NodeFaults.Retention)));
        var longPayloads = (more & NodeFaults.LongPayloads) != 0; // Journals begin several segments then, and may drop the oldest.
        if (longPayloads) more |= NodeFaults.Retention;
        var edges = 1 + prng.Below(DomainKit.EdgesOfBatches);
        var byzantineEdges = prng.Below(edges + 1);
        var faults = (FaultKinds)prng.Subset((ulong)FaultKinds.All);
        return new()
        {
            Workload = Workload.Batches,
            Faults = faults,
            More = more,
            Tactics = DrawTactics(prng),
            RelayTactics = Misbehaviours.None,
            ByzantineRelay = -1,
            RelayMisbehavesToTheEnd = false,
            Byzantine = members,
            Correct = new(ReplicaSet.FirstOf(quorums.Replicas).Bits & ~members.Bits),
            LossBudget = Math.Max(0, quorums.Faults - members.Count),
            CorrectEdges = edges - byzantineEdges,
            ByzantineEdges = byzantineEdges,
            LinesPerEdge = 4 + prng.Below(16),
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

    /// <summary>Returns settings with at least one Byzantine core, unless they name a number.</summary>
    public static RunSettings WithByzantine(RunSettings settings, Prng parent)
    {
        var faults = Quorums.ForGroupOf(settings.Replicas).Faults;
        return settings with { Byzantine = settings.Byzantine ?? 1 + parent.Fork("byzantine").Below(faults) };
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

    private static Tactics DrawTactics(Prng prng)
    {
        const ulong Speaking = (ulong)(Tactics.All & ~Tactics.Silent);
        return prng.Chance(8) ? Tactics.Silent : (Tactics)prng.Subset(prng.Subset(Speaking) | (prng.Next() & Speaking));
    }
}

namespace Massif.Simulation.Tests.Mutants;

/// <summary>Mistakes in how two machines are one edge (docs/operate/paired-edges.md).</summary>
public static class PairMutantList
{
    private const string Pair = nameof(Scenario.Pair);
    private const string Stream = "src/Mis.Edge/Pairs/PairedStream.cs";

    public static IReadOnlyList<Mutant> Pairs { get; } =
    [
        new("A batch goes to the other machine before it is durable (P1)", Stream,
            Find: "_sender.TryNext(incarnation, own.BeforeOldest, own.Shareable, ",
            Replace: "_sender.TryNext(incarnation, own.BeforeOldest, own.NextSeq - 1, ",
            Replicas: 4, KilledBy: "Validity|NoLoss|NoDuplicate|Crash|Invariant", Scenario: Pair),
        new("What the other machine does not confirm is not sent again (P2)", "src/Reb.Protocol/Pairs/CopySender.cs",
            Find: "|| (isLate && kept == Kept)",
            Replace: "",
            Replicas: 4, KilledBy: "Progress", Scenario: Pair),
        new("A copy is confirmed before it is durable (P3)", Stream,
            Find: "new(_copy.Incarnation, _copy.Durable)",
            Replace: "new(_copy.Incarnation, _copy.Newest)",
            Replicas: 4, KilledBy: "NoLoss", Scenario: Pair),
        new("Both machines use the same numbers (P4)", "src/Reb/Source/Spool.cs",
            Find: "return IsOf(next, Machine) ? next : next + 1;",
            Replace: "return next;",
            Replicas: 4, KilledBy: "Validity", Scenario: Pair),
        new("What the other machine has published counts as an old copy of the disk (P4)", "src/Reb.Protocol/Source/BroadcastSource.cs",
            Find: "Math.Max(MayLeave, Shared)",
            Replace: "MayLeave",
            Replicas: 4, KilledBy: "NoDuplicate", Scenario: Pair),
        new("A machine that starts alone with an old copy of its disk goes on with its numbers (P4)", "src/Reb/Source/SourceHost.Pair.cs",
            Find: "if (!_waitsForPartner || !hasBatches) OnCopyKnown",
            Replace: "if (!isGone) OnCopyKnown",
            Replicas: 4, KilledBy: "Validity|NoLoss|NoDuplicate", Scenario: Pair),
        new("A machine with a copy of the other one's disk goes on with its numbers (P4)", "src/Reb/Source/SourceHost.cs",
            Find: "_isLeaving = _waitsForPartner && !IsOfThisMachine(_spool.Incarnation);",
            Replace: "",
            Replicas: 4, KilledBy: "Validity|NoLoss|NoDuplicate", Scenario: Pair),
        new("What was held back before a crash counts as published (P4)", "src/Reb/Source/SourceHost.cs",
            Find: "Math.Min(_spool.Newest, _spool.HeldAfter)",
            Replace: "_spool.Newest",
            Replicas: 4, KilledBy: "Validity|NoLoss|NoDuplicate", Scenario: Pair),
        new("An event is acknowledged when it is on one machine (P5)", "src/Mis.Edge/DurabilityRequests.cs",
            Find: "pair?.Has(oldest.Bulk, oldest.Urgent) != false",
            Replace: "oldest.Bulk > 0",
            Replicas: 4, KilledBy: "NoLoss", Scenario: Pair),
        new("The batches of a machine that is gone stay where they are (P6)", Stream,
            Find: "if (StandsStill(now.Now) && _copy is { Waiting: > 0 })",
            Replace: "if (StandsStill(now.Now) && _copy is { Waiting: > 1_000 })",
            Replicas: 4, KilledBy: "NoLoss", Scenario: Pair),
        new("What a lost disk had is not published when its machine comes back (P6)", Stream,
            Find: "if (_copy is { Waiting: > 0 }) Rests.Add(new(_copy));\n        else _copy?.Delete(_parts.Disk);",
            Replace: "_copy?.Delete(_parts.Disk);",
            Replicas: 4, KilledBy: "NoLoss", Scenario: Pair),
    ];
}

namespace Massif.Simulation.Tests.Mutants;

/// <summary>Defects in the backpressure from archives to edges (R15).</summary>
[Trait(Tier.Name, Tier.Deep)]
public sealed class OverloadMutantTests
{
    private const string Credit = "src/Reb.Protocol/Source/ArchiveCredit.cs";
    private const string Source = "src/Reb.Protocol/Source/BroadcastSource.cs";
    private const string Overload = "Overload";

    public static IReadOnlyList<Mutant> Mutants { get; } =
    [
        new("One core is enough to slow the edges (R15)", Credit,
            Find: "granting >= _quorums.Available;",
            Replace: "granting >= _quorums.Replicas;",
            Replicas: 4, KilledBy: "FewSlowNobody", Seeds: 30, Scenario: Overload),
        new("f + 1 cores are not enough to slow the edges (R15)", Credit,
            Find: "granting >= _quorums.Available;",
            Replace: "granting >= _quorums.Available - 1;",
            Replicas: 4, KilledBy: "EventsSearchable|HoldIsReported", Seeds: 30, Scenario: Overload),
        new("Batches use up no credit (R15)", Credit,
            Find: "if (Admitted > released) _end += bytesOf(Admitted) + BatchOverheadBytes;",
            Replace: "",
            Replicas: 4, KilledBy: "EventsSearchable", Seeds: 30, Scenario: Overload),
        new("Urgent batches are held too (R15)", Source,
            Find: " && incarnation.Stream.Class == StreamClass.Bulk)",
            Replace: ")",
            Replicas: 4, KilledBy: "UrgentNotHeld", Seeds: 30, Scenario: Overload),
        new("The budget is the whole journal (R15)", "src/Reb.Protocol/Source/ArchiveBudget.cs",
            Find: "(journalLimitBytes / 2) - overshoot",
            Replace: "journalLimitBytes",
            Replicas: 4, KilledBy: "EventsSearchable", Seeds: 30, Scenario: Overload),
        new("An edge reports a hold as a stall (R15)", "src/Reb/Source/SourceHealth.cs",
            Find: "core.WaitsForCredit ? core.Released : newest",
            Replace: "newest",
            Replicas: 4, KilledBy: "NoFalseStall", Seeds: 30, Scenario: Overload),
        new("A core reports a hold as a stall (R15)", "src/Reb/Protocols/Broadcast/StreamWatch.cs",
            Find: "if (isHeld) stream.Since = now;",
            Replace: "",
            Replicas: 4, KilledBy: "NoFalseStall", Seeds: 30, Scenario: Overload),
        new("A restart resets the lag (R15)", "src/Mis.Core/Host/ArchivePacer.cs",
            Find: "journal.AppendedBytes - BytesFrom(default);",
            Replace: "journal.AppendedBytes;",
            Replicas: 4, KilledBy: "EventsSearchable", Seeds: 30, Scenario: Overload),
    ];

    public static TheoryData<string> Names => [.. Mutants.Select(mutant => mutant.Name)];

    [Theory]
    [MemberData(nameof(Names))]
    public Task Every_mutant_of_the_backpressure_is_killed_by_the_promise_that_it_breaks(string name) =>
        Killing.CheckAsync(Mutants.Single(mutant => mutant.Name == name));
}

namespace Massif.Simulation.Tests.Mutants;

/// <summary>Defects in the reset of agreed time (T18), in expiry and in certificates.</summary>
[Trait(Tier.Name, Tier.Deep)]
public sealed class TimeMutantTests
{
    public static IReadOnlyList<Mutant> Mutants { get; } =
    [
        new("A reset leaves agreed time ahead (T18)", "src/Reb/Protocols/Order/EpochBoundary.cs",
            Find: "next.ResetsTime = following.ResetsTime;",
            Replace: "",
            Replicas: 4, KilledBy: "Progress", Seeds: 1, Scenario: "WrongTime"),
        new("A command keeps its end from the wrong time (T18)", "src/Replicated/Commands/CommandSteps.cs",
            Find: ", Until = reset.Move(command.Until) };",
            Replace: " };",
            Replicas: 4, KilledBy: "Progress", Seeds: 1, Scenario: "WrongTime"),
        new("Receipts never expire", "src/Replicated/Decisions/DecisionDispatcher.cs",
            Find: "_receipts.Prune(time);",
            Replace: "_receipts.Prune(0);",
            Replicas: 4, KilledBy: "BoundedStores", Seeds: 1, Scenario: "Decade"),
        new("The journals of earlier epochs stay", "src/Reb/Protocols/Epochs/PastEpochs.cs",
            Find: "journal.MayDrop(journal.PastBytes + journal.TotalBytes,",
            Replace: "journal.MayDrop(journal.TotalBytes,",
            Replicas: 4, KilledBy: "BoundedStores", Seeds: 1, Scenario: "Decade"),
        new("A gateway stores the whole chain", "src/Domain/Changes/DescriptionFiles.cs",
            Find: "role != NodeRole.Gateway",
            Replace: "true",
            Replicas: 4, KilledBy: "BoundedStores", Seeds: 1, Scenario: "Decade"),
        new("A node renews its certificate too late", "src/Domain/Keys/CertificateRenewal.cs",
            Find: "IsDue(_identity.Certificate, now)",
            Replace: "IsDue(_identity.Certificate, now.AddYears(-1))",
            Replicas: 4, KilledBy: "Certificates", Seeds: 1, Scenario: "Decade"),
        new("A replaced CA stays trusted", "src/Domain/Keys/DomainTrust.cs",
            Find: "named.Length > 0 ? named : [authority]",
            Replace: "named.Append(authority).ToArray()",
            Replicas: 4, KilledBy: "Certificates", Seeds: 1, Scenario: "Decade"),
    ];

    public static TheoryData<string> Names => [.. Mutants.Select(mutant => mutant.Name)];

    [Theory]
    [MemberData(nameof(Names))]
    public Task Every_mutant_of_time_is_killed_by_the_promise_that_it_breaks(string name) =>
        Killing.CheckAsync(Mutants.Single(mutant => mutant.Name == name));
}

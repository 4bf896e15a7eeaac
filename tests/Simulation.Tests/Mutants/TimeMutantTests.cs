namespace Massif.Simulation.Tests.Mutants;

/// <summary>Defects in the reset of agreed time (T18), and in expiry.</summary>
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
    ];

    public static TheoryData<string> Names => [.. Mutants.Select(mutant => mutant.Name)];

    [Theory]
    [MemberData(nameof(Names))]
    public Task Every_mutant_of_time_is_killed_by_the_promise_that_it_breaks(string name) =>
        Killing.CheckAsync(Mutants.Single(mutant => mutant.Name == name));
}

namespace Massif.Simulation.Tests.Mutants;

/// <summary>Defects that delete events within their retention (G11).</summary>
[Trait(Tier.Name, Tier.Deep)]
public sealed class RetentionMutantTests
{
    private const string Retention = "src/Archive/Retention.cs";
    private const string Scenario = "Retention";

    public static IReadOnlyList<Mutant> Mutants { get; } =
    [
        new("The archive evicts for free space (G11)", Retention,
            Find: "if (bytes <= limitBytes) break;",
            Replace: "if (bytes <= limitBytes && options.Space().Room >= 0) break;",
            Replicas: 4, KilledBy: "Keeping", Seeds: 10, Scenario: Scenario),
        new("The archive expires by the wall clock (G11)", Retention,
            Find: "_clock.Cutoff(now, TimeSpan.FromDays(days));",
            Replace: "now.AddDays(-days);",
            Replicas: 4, KilledBy: "Keeping", Seeds: 10, Scenario: Scenario),
    ];

    public static TheoryData<string> Names => [.. Mutants.Select(mutant => mutant.Name)];

    [Theory]
    [MemberData(nameof(Names))]
    public Task Every_mutant_of_retention_is_killed_by_the_promise_that_it_breaks(string name) =>
        Killing.CheckAsync(Mutants.Single(mutant => mutant.Name == name));
}

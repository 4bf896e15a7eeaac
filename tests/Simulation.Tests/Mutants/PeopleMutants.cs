namespace Massif.Simulation.Tests.Mutants;

/// <summary>Mistakes in what the replicas check for people at consoles, each killed by a named test of Mis.Core.Tests.</summary>
[Trait(Tier.Name, Tier.Deep)]
public sealed class PeopleMutants
{
    private const string People = "src/Replicated/Users/AgreedPeople.cs";
    private const string EndOfRole = "A_role_ends_at_the_place_of_the_order_where_it_is_taken_away";

    internal static readonly Mutant[] Mutants =
    [
        new("A console decides for anybody", People,
            Find: "List.Refusal(decision) ?? OutputRefusal(decision)",
            Replace: "OutputRefusal(decision)",
            Replicas: 4, KilledBy: EndOfRole),
        new("An earlier list of people comes back", People,
            Find: "decision.Time.ToUnixTimeSeconds() <= List.Version",
            Replace: "decision.Time.ToUnixTimeSeconds() <= 0",
            Replicas: 4, KilledBy: "An_earlier_list_does_not_come_back"),
    ];

    private static readonly NamedTests Tests =
        new("AgreedPeopleTests", "tests/Mis.Core.Tests/AgreedPeopleTests.cs", "Replicated", testProject: "Mis.Core");

    public static TheoryData<string> Names => [.. Mutants.Select(mutant => mutant.Name)];

    [Theory]
    [MemberData(nameof(Names))]
    public void The_test_that_a_mutant_names_fails(string name) => Tests.Check(Mutants.Single(listed => listed.Name == name));
}

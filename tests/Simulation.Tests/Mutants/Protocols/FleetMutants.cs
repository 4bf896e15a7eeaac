namespace Massif.Simulation.Tests.Mutants;

/// <summary>Defects in the rules of the fleet, each killed by a named test or by the simulation.</summary>
[Trait(Tier.Name, Tier.Deep)]
public sealed class FleetMutants
{
    private const string Handler = "FleetHandler.cs", Follower = "src/Mis.Edge/Fleet/FleetFollower.cs";
    private const string Bounded = "Requests_and_retirements_are_bounded", Usable = "An_edge_enrolls_nobody_without_a_usable_token";
    private const string Retired = "A_retired_agent_cannot_repeat_its_request_but_its_name_is_free";

    private static readonly NamedTests Tests = new("Decisions.FleetTests", "tests/Mis.Core.Tests/Decisions", "Replicated", "Mis.Core");

    internal static readonly Mutant[] Mutants =
    [
        Of("The cores believe an edge (A4)", "AgreedFleet.cs", "now) is not null", "now) is \"\"", Usable),
        Of("An expired token enrolls (A4)", "AgreedFleet.cs", "edge, now)", "edge, default)", Usable),
        Of("A revoked token enrolls (A4)", Handler, "RemoveAll(one => one.Id() == id)", "RemoveAll(one => false)", Usable),
        Of("A batch has any number of requests (A4)", "ReplicatedFleet.cs", "position <", "position <=", Bounded),
        Of("A retired agent stays (A5)", Handler, "leaving.Contains(one.Name)", "false", Retired),
        Of("A retired key returns (A5)", Handler, ", Roster.Find(name)?.Key", "", Retired),
        Of("A change replaces an unseen revision (A6)", Handler, "set.Replaces !=", "set.Replaces >",
            "Invalid_and_concurrent_changes_are_rejected"),
        Of("A configuration in force is dropped (A6)", Handler, " && !inForce.Contains(all[i])", "",
            "Old_revisions_make_room_but_never_one_in_force_or_the_one_just_replaced"),
    ];

    internal static readonly Mutant[] OfSimulation =
    [
        In("A new core signs an empty fleet (A1)", "src/Mis.Core/Host/Replica.cs", "Order.LacksStart ? null : state.Get<AgreedFleet>",
            "state.Get<AgreedFleet>", "NoEmptyFleet"),
        In("An edge takes a manifest of f cores (A2)", Follower, "Quorums.OneCorrect", "Quorums.Faults", "OnlyAgreed|AgentsCanVerify"),
        In("An edge does not verify a manifest (A2)", Follower, "!offer.Signers(domain).Any()", "_ticks < 0", "AgentsCanVerify"),
        In("An edge takes an older manifest (A2)", Follower, "!offer.Manifest.IsAfter(Newest)", "_ticks < 0", "NeverOlder"),
        In("An edge takes any text (A3)", Follower, " || FleetManifest.HashOf(text) != wanted", "", "OnlyAgreed|Progress"),
    ];

    public static TheoryData<string> Named => [.. Mutants.Select(mutant => mutant.Name)];

    public static TheoryData<string> Simulated => [.. OfSimulation.Select(mutant => mutant.Name)];

    [Theory]
    [MemberData(nameof(Named))]
    public void The_test_that_a_mutant_names_fails(string name) => Tests.Check(Mutants.Single(listed => listed.Name == name));

    [Theory]
    [MemberData(nameof(Simulated))]
    public Task The_simulation_kills_a_mutant(string name) => Killing.CheckAsync(OfSimulation.Single(listed => listed.Name == name));

    private static Mutant Of(string name, string file, string find, string replace, string test) =>
        new(name, $"src/Replicated/Fleet/{file}", Find: find, Replace: replace, Replicas: 4, KilledBy: test);

    private static Mutant In(string name, string file, string find, string replace, string property) =>
        new(name, file, Find: find, Replace: replace, Replicas: 4, KilledBy: property, Seeds: 10, Scenario: nameof(Scenario.Fleet));
}

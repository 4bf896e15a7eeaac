namespace Massif.Simulation.Tests.Mutants;

/// <summary>Defects in the conditions of docs/internals/catching-up.md, each killed by a named test.</summary>
[Trait(Tier.Name, Tier.Deep)]
public sealed class CatchUpMutants
{
    private const string Senders = "A_description_needs_more_senders_than_can_be_faulty";
    private const string Pinned = "Without_end_signatures_two_cores_need_their_pinned_keys";

    internal static readonly Mutant[] Mutants =
    [
        Of("Anyone signs a missed description", "NextDomain.Read(present, next)", "DomainDescription.Parse(next.Text)",
            "End_signatures_do_not_replace_the_administrator"),
        Of("A missed description needs no end signatures", "copies.Where(votes.HasEnded)", "copies", Pinned),
        Of("Unknown keys confirm a description", "page.Key.Span.SequenceEqual(present[page.From].PublicKey.Span)", "true", Pinned),
        Of("f pinned keys confirm a description", "step)) > present", "step)) >= present", Pinned),
        Of("A replaced core confirms a missed recovery", ".Since < step", ".Since <= step",
            "A_core_that_a_recovery_replaces_cannot_confirm_it"),
        Of("f core addresses are enough", "cores.Count <= ", "cores.Count < ", Senders),
        Of("t relays are enough", "relays <= ", "relays < ", Senders),
    ];

    private static readonly NamedTests Tests = new("Following.DescriptionChainTests", "tests/Domain.Tests/Following", "Domain");

    public static TheoryData<string> Names => [.. Mutants.Select(mutant => mutant.Name)];

    [Theory]
    [MemberData(nameof(Names))]
    public void The_test_that_a_mutant_names_fails(string name) => Tests.Check(Mutants.Single(mutant => mutant.Name == name));

    private static Mutant Of(string name, string find, string replace, string test) =>
        new(name, "src/Domain/Changes/DescriptionChain.cs", Find: find, Replace: replace, Replicas: 4, KilledBy: test);
}

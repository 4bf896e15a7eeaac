namespace Massif.Simulation.Tests.Mutants;

/// <summary>Errors in the rules by which signatures vouch for cold objects, each killed by a named test of Mis.Core.Tests.</summary>
[Trait(Tier.Name, Tier.Deep)]
public sealed class ColdVouchingMutants
{
    private const string Timeline = "src/Mis.Core/Cold/Adoption/ColdTimeline.cs";
    private const string Quorum = "Enough_cores_of_one_epoch_vouch_for_its_positions";
    private const string Scope = "A_signature_counts_only_for_its_domain_entry_and_origin";

    internal static readonly Mutant[] Mutants =
    [
        Of("f cores vouch for an object", ") > epoch.Faults", ") >= epoch.Faults", Quorum),
        Of("One core vouches twice", ".Distinct().Count(", ".Count(", Quorum),
        Of("Retired cores vouch for later positions", "entry.Last <= epoch.LastPosition && ", "", Quorum),
        Of("An abandoned timeline is adopted", "alike.Where(Has).ToList()", "alike.ToList()", Quorum),
        Of("Signatures of another domain count", "signature.Domain == Domain && ", "", Scope),
        Of("Signatures of objects are not verified", " && ColdSigning.IsValid(signature)", "", Scope),
    ];

    private static readonly NamedTests Tests = new("Cold.ColdTimelineTests", "tests/Mis.Core.Tests/Cold/Vouching", "Mis.Core");

    public static TheoryData<string> Names => [.. Mutants.Select(mutant => mutant.Name)];

    [Theory]
    [MemberData(nameof(Names))]
    public void The_test_that_a_mutant_names_fails(string name) => Tests.Check(Mutants.Single(mutant => mutant.Name == name));

    private static Mutant Of(string name, string find, string replace, string test) =>
        new(name, Timeline, Find: find, Replace: replace, Replicas: 4, KilledBy: test);
}

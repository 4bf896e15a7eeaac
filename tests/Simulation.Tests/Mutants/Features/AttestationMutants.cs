namespace Massif.Simulation.Tests.Mutants;

/// <summary>One defect for each of the rules AT1 to AT5, killed by a named test.</summary>
[Trait(Tier.Name, Tier.Deep)]
public sealed class AttestationMutants
{
    internal static readonly Mutant[] Mutants =
    [
        Of("A core attests itself (AT1)", "!post.IsFromWarden", "time < 0", "A_core_cannot_attest_itself"),
        Of("A malformed attestation is admitted (AT2)", "Rejection.Invalid(\"the attestation is malformed\")", "null",
            "Malformed_attestations_are_rejected"),
        Of("An attestation is recorded twice (AT3)", "account?.Latest.Attestation == attestation", "time < 0",
            "Each_change_is_one_entry_also_across_epochs"),
        Of("Attestations have no quota (AT4)", "time) + Cost", "time)", "The_quota_survives_an_epoch_and_refills"),
        Of("An attestation outlives its warden (AT5)", " && WardenOf(node) == account.Warden", "",
            "A_replaced_warden_leaves_nothing_behind"),
    ];

    private static readonly NamedTests Tests =
        new("Attestations.AttestationTests", "tests/Mis.Core.Tests/Attestations", "Replicated", "Mis.Core");

    public static TheoryData<string> Names => [.. Mutants.Select(mutant => mutant.Name)];

    [Theory]
    [MemberData(nameof(Names))]
    public void The_test_that_a_mutant_names_fails(string name) => Tests.Check(Mutants.Single(mutant => mutant.Name == name));

    private static Mutant Of(string name, string find, string replace, string test) =>
        new(name, "src/Replicated/Attestations/AgreedAttestations.cs", Find: find, Replace: replace, Replicas: 4, KilledBy: test);
}

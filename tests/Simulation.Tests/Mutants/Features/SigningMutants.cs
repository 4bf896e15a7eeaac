namespace Massif.Simulation.Tests.Mutants;

/// <summary>Defects in the decision that deals the threshold RSA key.</summary>
[Trait(Tier.Name, Tier.Deep)]
public sealed class SigningMutants
{
    internal static readonly Mutant[] Mutants =
    [
        Of("A signing key replaces one that its dealer has not seen", "request.Replaces != ", "request.Replaces > "),
        Of("A signing key has any holders and threshold", "!request.IsCurrent(domain)", "domain.Epoch == 0"),
        Of("A malformed signing key is accepted", "&& new ThresholdRsa(request).IsWellFormed", ""),
        Of("A signing key refers to another ledger entry", "ledger.Size - 1", "ledger.Size"),
    ];

    private static readonly NamedTests Tests =
        new("Decisions.SigningTests", "tests/Mis.Core.Tests/Decisions/SigningTests.cs", "Replicated", "Mis.Core");

    public static TheoryData<string> Names => [.. Mutants.Select(mutant => mutant.Name)];

    [Theory]
    [MemberData(nameof(Names))]
    public void The_test_that_a_mutant_names_fails(string name) => Tests.Check(Mutants.Single(mutant => mutant.Name == name));

    private static Mutant Of(string name, string find, string replace) => new(
        name, "src/Replicated/Signing/SigningHandler.cs", Find: find, Replace: replace, Replicas: 4,
        KilledBy: "A_key_needs_an_administrator_and_all_custodians_and_stays_in_the_ledger");
}

namespace Massif.Simulation.Tests.Mutants;

/// <summary>Defects in the replicated query tokens, each killed by a named test.</summary>
[Trait(Tier.Name, Tier.Deep)]
public sealed class TokenMutants
{
    private const string Handler = "TokensHandler.cs", Invalid = "Invalid_changes_are_rejected";
    private const string Ends = "A_token_survives_a_restart_and_ends_by_expiry_or_revocation";

    private static readonly NamedTests Tests = new("Decisions.TokenTests", "tests/Mis.Core.Tests/Decisions", "Replicated", "Mis.Core");

    internal static readonly Mutant[] Mutants =
    [
        Of("A revoked token stays", Handler, ".Where(one => one.Name != request.Name)", "", Ends),
        Of("A change of tokens keeps the version", Handler, "version + 1", "version", Ends),
        Of("An expired token is valid", "AgreedTokens.cs", " && !token.IsExpiredAt(now)", "", Ends),
        Of("Two tokens have one name", Handler, "if (exists)", "if (all.Count < 0)", Invalid),
        Of("Two tokens have one secret", Handler, "one.Sha256 == token.Sha256", "false", Invalid),
        Of("An unknown token is revoked", Handler, "exists ? null", "all.Count > 0 ? null", Invalid),
        Of("An expired token is created", Handler, "context.Time / 100", "0", Invalid),
        Of("A token has an unknown channel", Handler, "domain.Channels.Select(known => known.Name)", "token.Channels", Invalid),
        Of("Tokens exceed their limit", Handler, "all.Count >=", "all.Count >", "Their_number_is_bounded"),
        Of("Level 2 stores tokens", "ReplicatedTokens.cs", "Feature.Tokens", "Feature.Audit",
            "Level_2_has_neither_the_decision_nor_the_state"),
    ];

    public static TheoryData<string> All => [.. Mutants.Select(mutant => mutant.Name)];

    [Theory]
    [MemberData(nameof(All))]
    public void The_test_that_a_mutant_names_fails(string name) => Tests.Check(Mutants.Single(listed => listed.Name == name));

    private static Mutant Of(string name, string file, string find, string replace, string test) =>
        new(name, $"src/Replicated/Tokens/{file}", Find: find, Replace: replace, Replicas: 4, KilledBy: test);
}

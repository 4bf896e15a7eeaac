namespace Massif.Simulation.Tests.Mutants;

/// <summary>Defects in the replicated assets, each killed by a named test.</summary>
[Trait(Tier.Name, Tier.Deep)]
public sealed class AssetMutants
{
    private const string Handler = "Assets/AssetsHandler.cs";

    private static readonly NamedTests Tests = new("Decisions.AssetTests", "tests/Mis.Core.Tests/Decisions", "Replicated", "Mis.Core");

    internal static readonly Mutant[] Mutants =
    [
        Of("Stale assets replace newer ones", Handler, "RulesDecision.HashOf(assets.Source.Text)", "request.Replaces",
            "A_change_must_name_the_text_that_it_replaces"),
        Of("A restart loses the assets", "Assets/AgreedAssets.cs", "Replace(source, assets ??", "Replace(source, Current ??",
            "The_largest_list_fits_in_a_decision_and_survives_restarts"),
    ];

    public static TheoryData<string> All => [.. Mutants.Select(mutant => mutant.Name)];

    [Theory]
    [MemberData(nameof(All))]
    public void The_test_that_a_mutant_names_fails(string name) => Tests.Check(Mutants.Single(listed => listed.Name == name));

    private static Mutant Of(string name, string file, string find, string replace, string test) =>
        new(name, $"src/Replicated/{file}", Find: find, Replace: replace, Replicas: 4, KilledBy: test);
}

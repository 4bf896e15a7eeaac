namespace Massif.Simulation.Tests.Mutants;

/// <summary>Errors in the rules of docs/internals/protocols/diversity.md, each killed by a named test.</summary>
[Trait(Tier.Name, Tier.Deep)]
public sealed class DiversityMutants
{
    private const string Book = "src/Analysis/Diversity/DrawBook.cs", Draw = "src/Analysis/Diversity/ImageDraw.cs";

    internal static readonly Mutant[] Mutants =
    [
        new("All draws of a core use one coin (V1)", Book, "/{draw.Grant}", "", 6, "V1_only_a_grant_requests_the_coin"),
        new("The worst image never gets a chance (V2)", Draw, ".Take(1)", ".Take(0)", 6,
            "V2_ten_thousand_draws_are_fair_and_better_than_blind_choice"),
        new("Weights are not capped (V3)", Draw, "Math.Min(weight, cap)", "weight", 6, "V3_a_flawless_candidate_gets_less_than_half"),
        new("Every grant draws (V4)", Book, "if (Current.DrawOf(core.Core) is null) ", "", 6, "V4_abandoning_a_grant_gives_no_second_draw"),
        new("A late coin changes the image (V5)", Book, "draw.Result is null && coinOf", "coinOf", 6,
            "V5_a_missing_coin_times_out_and_a_late_one_is_ignored"),
        new("A drawn image runs at once (V6)", Book, " && core.Last?.Number >= draw.Grant", "", 6,
            "V6_the_image_runs_once_the_renewal_has_finished"),
        new("A new pool cancels all draws (V7)", Book, "OutcomesOf(draw).All(pool.Candidates.Contains)", "false", 6,
            "V7_a_new_pool_cancels_only_the_draw_of_a_removed_image"),
    ];

    private static readonly NamedTests Tests = new("Diversity.DrawTests", "tests/Analysis.Tests/Diversity", "Analysis");

    public static TheoryData<string> Names => [.. Mutants.Select(mutant => mutant.Name)];

    [Theory]
    [MemberData(nameof(Names))]
    public void The_named_test_fails(string name) => Tests.Check(Mutants.Single(listed => listed.Name == name));
}

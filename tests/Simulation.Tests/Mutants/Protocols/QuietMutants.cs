namespace Massif.Simulation.Tests.Mutants;

/// <summary>Defects in how edges hold batches, each killed by a named test.</summary>
[Trait(Tier.Name, Tier.Deep)]
public sealed class QuietMutants
{
    private const string Hold = "Quiet/BatchHold.cs", Follower = "Quiet/QuietFollower.cs";
    private const string Leaves = "A_matching_line_leaves_exactly_when_it_would_without_holding";
    private const string Counts = "An_outline_counts_from_enough_cores_until_one_differs_or_it_expires";

    private static readonly NamedTests OfDomain = new("Quiet.QuietEdgeTests", "tests/Simulation.Tests/Quiet", "Mis.Edge", "Simulation");
    private static readonly NamedTests OfFollower = new("Quiet.QuietFollowerTests", "tests/Mis.Edge.Tests/Quiet", "Mis.Edge");

    internal static readonly Mutant[] Mutants =
    [
        Of("H1: one core decides the outline", Follower, "equal >= quorums.OneCorrect", "equal > 0", Counts),
        Of("H1: lagging cores keep an old outline", Follower, " && equal == all", "", Counts),
        Of("H1: notices never expire", Follower, "!(now < notice.Expires)", "notice.Expires is null", Counts),
        Of("H2: a matching event is held", Hold, " || RuleOutline.MayMatch(_excludedBy, view)", "", Leaves),
        Of("H2: a report is held", Hold, "view.Parser == EventParser.Internal || ", "", "An_event_of_the_edge_itself_ends_the_hold"),
        Of("H2: a hold outlasts its rules", Hold, " && _excludedBy == Cores?.Outline", "", "A_new_rule_releases_what_is_held"),
        Of("H3: held events make a stream busy", "EdgeStream.cs", "_held) timer.OnClosed(_batch.Count - _held,",
            "_held) timer.OnClosed(_batch.Count,", Leaves),
        Of("H4: a needed watermark is held", Hold, " && _watermark >= Cores!.Watermark", "", "A_holding_edge_delays_no_alarm_of_another"),
    ];

    public static TheoryData<string> All => [.. Mutants.Select(mutant => mutant.Name)];

    [Theory]
    [MemberData(nameof(All))]
    public void The_test_that_a_mutant_names_fails(string name)
    {
        var mutant = Mutants.Single(listed => listed.Name == name);
        (mutant.KilledBy == Counts ? OfFollower : OfDomain).Check(mutant);
    }

    private static Mutant Of(string name, string file, string find, string replace, string test) =>
        new(name, $"src/Mis.Edge/{file}", Find: find, Replace: replace, Replicas: 4, KilledBy: test);
}

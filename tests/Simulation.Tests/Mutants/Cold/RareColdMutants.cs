namespace Massif.Simulation.Tests.Mutants;

/// <summary>Defects of the cold tier that few seeds reach, or that make a seed run without end. Each is killed by a named test.</summary>
[Trait(Tier.Name, Tier.Deep)]
public sealed class RareColdMutants
{
    private const string TierFile = "src/Archive/ColdTier.cs";

    private static readonly NamedTests OfTier = new("ColdTierTests", "tests/Archive.Tests", "Archive");
    private static readonly NamedTests OfLosses = new("ColdLossTests", "tests/Archive.Tests", "Archive");
    private static readonly NamedTests OfInventory = new("ColdInventoryTests", "tests/Archive.Tests", "Archive");
    private static readonly NamedTests OfTimeline = new("Cold.ColdTimelineTests", "tests/Mis.Core.Tests/Cold/Vouching", "Mis.Core");

    private static readonly NamedTests OfReplacement =
        new("Archives.ReplacementRuleTests", "tests/Domain.Tests/Archives/ReplacementRuleTests.cs", "Domain");

    private static readonly (NamedTests Tests, Mutant Mutant)[] All =
    [
        (OfTier, Of("A copy is dropped without reading its object again", TierFile,
            find: ".Where(entry => !_verified.ContainsKey(entry))",
            replace: ".Take(0)",
            test: "An_object_that_is_lost_after_its_upload_is_replaced_before_the_local_copy_goes")),
        (OfTier, Of("An object is adopted although the archive has its positions", "src/Archive/ColdHistory.cs",
            find: " || Has(entry.Channel)) return false;",
            replace: ") return false;",
            test: "An_object_is_not_adopted_where_the_archive_has_events")),
        (OfTier, Of("A damaged object is not looked for in the store", TierFile,
            find: ": Wait(_writer.LocateAsync(entry, ColdDepth.Whole, now, cancel));",
            replace: ": null;",
            test: "A_lost_object_is_replaced_with_another_copy_in_the_store")),
        (OfLosses, Of("A write-off hides an object that is back", "src/Archive/ArchiveView.cs",
            find: "(block.File is ColdFile cold ? cold.IsLost : block.IsDamaged) && ",
            replace: "",
            test: "What_is_unreadable_of_a_written_off_object_is_skipped_until_it_can_be_read_again false")),
        (OfInventory, Of("A restore does not record the hole at the end of a channel", "src/Archive/Cold/Adoption/RestorePlan.cs",
            find: "if (next <= LastPosition) yield",
            replace: "if (next == 0) yield",
            test: "A_restore_plan_takes_what_ends_after_the_backup_and_finds_the_holes_of_each_channel")),
        (OfInventory, Of("An upload has only the names that a faulty core can take", "src/Archive/Cold/Stores/CopyNumbers.cs",
            find: ".Append(own)",
            replace: "",
            test: "The_last_name_of_one_object_does_not_reveal_that_of_the_next")),
        (OfTimeline, Of("A restore adopts what too few cores have signed", "src/Mis.Core/Cold/Adoption/NewerObjects.cs",
            find: "one.Standing == ColdStanding.Vouched",
            replace: "one.Standing != ColdStanding.Abandoned",
            test: "A_restore_adopts_what_is_vouched_for_and_names_all_other_newer_events")),
        (OfReplacement, Of("A core is replaced by one that keeps less", "src/Domain/Archives/ReplacementRule.cs",
            find: "if (successor is not null && Shortfall",
            replace: "if (successor is { Core: \"\" } && Shortfall",
            test: "A_successor_must_keep_as_much")),
    ];

    public static TheoryData<string> Names => [.. Mutants.Select(mutant => mutant.Name)];

    internal static IEnumerable<Mutant> Mutants => All.Select(one => one.Mutant);

    [Theory]
    [MemberData(nameof(Names))]
    public void The_test_that_a_mutant_names_fails(string name)
    {
        var (tests, mutant) = All.Single(one => one.Mutant.Name == name);
        tests.Check(mutant);
    }

    private static Mutant Of(string name, string file, string find, string replace, string test) =>
        new(name, file, Find: find, Replace: replace, Replicas: 4, KilledBy: test);
}

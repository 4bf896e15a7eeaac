namespace Massif.Simulation.Tests.Mutants;

/// <summary>Defects in the decision that writes off lost history, each killed by a named test.</summary>
[Trait(Tier.Name, Tier.Deep)]
public sealed class WriteOffMutants
{
    private const string Handler = "WriteOffHandler.cs", Module = "ReplicatedLosses.cs";
    private const string Reached = "Positions_that_the_domain_has_not_reached_cannot_be_written_off";
    private const string Recorded = "A_write_off_is_recorded_once_and_survives_a_restart";
    private const string Bounded = "Beyond_their_limit_the_oldest_ones_with_positions_make_room";
    private const string Expires = "A_write_off_expires_after_twice_the_longest_retention";

    private static readonly NamedTests Tests = new("Decisions.WriteOffTests", "tests/Mis.Core.Tests/Decisions", "Replicated", "Mis.Core");

    internal static readonly Mutant[] Mutants =
    [
        Of("Future positions are written off", Handler, ": position();", ": ulong.MaxValue - position();", Reached),
        Of("Future seals are written off", Handler, "? ledgerSize()", "? ulong.MaxValue - ledgerSize()", Reached),
        Of("Write-offs exceed their limit", Handler, "kept.Count + added", "added", Bounded),
        Of("The record of a period makes room first", Handler, "one.Loss.Last == 0", "one.Loss.Last != 0", Bounded),
        Of("A loss is written off twice", Handler, "Except(kept.Select", "Except(kept.Take(0).Select", Recorded),
        Of("A write-off replaces the earlier ones", Handler, "MakeRoom(kept,", "MakeRoom([],", Recorded),
        Of("A write-off never expires", Handler, "now - one.Time <= lifetime", "now - now <= lifetime", Expires),
        Of("A write-off expires before its objects", Handler, "RetentionFactor * days", "days", Expires),
        Of("A write-off ignores the retention of a channel", Module, "Append(archive.Days).Max()", "Append(archive.Days).Min()", Expires),
        Of("Level 3 accepts write-offs", Module, "Feature.WriteOffs", "Feature.Tokens", "Level_3_has_neither_the_decision_nor_the_state"),
    ];

    public static TheoryData<string> All => [.. Mutants.Select(mutant => mutant.Name)];

    [Theory]
    [MemberData(nameof(All))]
    public void The_test_that_a_mutant_names_fails(string name) => Tests.Check(Mutants.Single(listed => listed.Name == name));

    private static Mutant Of(string name, string file, string find, string replace, string test) =>
        new(name, $"src/Replicated/Losses/{file}", Find: find, Replace: replace, Replicas: 4, KilledBy: test);
}

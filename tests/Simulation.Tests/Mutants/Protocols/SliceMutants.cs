namespace Massif.Simulation.Tests.Mutants;

/// <summary>Errors in the scheduling of slices, each killed by a named test.</summary>
[Trait(Tier.Name, Tier.Deep)]
public sealed class SliceMutants
{
    private const string Colluding = "Colluding_cores_neither_change_nor_stop_a_search", Faulty = "A_faulty_core_is_named_and_avoided ";
    private const string TooMany = "Too_many_faults_end_the_search";

    internal static readonly Mutant[] Mutants =
    [
        Of("f cores confirm a slice (L1)", "same.Count > faults", "same.Count >= faults", Colluding),
        Of("A core votes twice (L1)", "one.Core == core)) continue", "one.Core < 0)) continue", Colluding),
        Of("Too many cores are asked (L2)", "faults) <= faults", "faults) <= faults + 1", "Correct_cores_share_the_work_evenly 7 1 100"),
        Of("A late core is not doubled (L3)", " || IsLate(one, slice, now)", "", Faulty + "trickles"),
        Of("Any slower core is late (L3)", "SlowFactor = 3", "SlowFactor = 1", "Jitter_causes_no_duplicates"),
        Of("Delays do not add up (L4)", "Grace - _lag[attempt.Core]", "Grace", "A_core_cannot_be_almost_late_every_time"),
        Of("A liar is not named (L5)", "attempt.Reply != slice.Agreed &&", "attempt.Core < 0 &&", Faulty + "lies"),
        Of("A slow core is not named (L5)", "if (IsLate(attempt, slice, now))", "if (attempt.Core < 0)", Faulty + "trickles"),
        Of("A named core is asked as usual (L6)", "busy > faults ?", "busy < 0 ?", Faulty + "fails"),
        Of("A named core is never asked (L6)", "busy > faults ?", "busy >= 0 ?", Colluding),
        Of("Any number of slices is open (L7)", "2 * _running.Length", "int.MaxValue", Faulty + "trickles"),
        Of("A hopeless slice stays open (L8)", "slice.Leading + left <= faults", "left < 0", TooMany),
        Of("The last cores have no time limit (L8)", "return left <= faults", "return left < 0", TooMany),
    ];

    private static readonly NamedTests Tests = new("SliceScheduleTests", "tests/Client.Tests/Search/Slices", "Client");

    public static TheoryData<string> Names => [.. Mutants.Select(mutant => mutant.Name)];

    [Theory]
    [MemberData(nameof(Names))]
    public void The_test_that_a_mutant_names_fails(string name) => Tests.Check(Mutants.Single(mutant => mutant.Name == name));

    private static Mutant Of(string name, string find, string replace, string test) =>
        new(name, "src/Client/Search/SliceSchedule.cs", Find: find, Replace: replace, Replicas: 4, KilledBy: test);
}

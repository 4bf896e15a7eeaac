namespace Massif.Simulation.Tests.Mutants;

/// <summary>Mistakes in the comparison of an edge's clock with the replicas' time (K14), each killed by a named test.</summary>
[Trait(Tier.Name, Tier.Deep)]
public sealed class ClockMutants
{
    private const string Check = "src/Reb.Protocol/Commands/ClockCheck.cs";
    private const string Clock = "src/Reb.Protocol/Commands/AgreedClock.cs";
    private const string Limit = "A_clock_is_skewed_beyond_error_plus_round_trip_and_one_second";

    internal static readonly Mutant[] Mutants =
    [
        new("The round trip counts as skew (K14)", Check,
            Find: "claimed + sample.RoundTrip",
            Replace: "claimed",
            Replicas: 4, KilledBy: $"{Limit} 2500 2000 500 false"),
        new("A clock that is behind is never skewed (K14)", Check,
            Find: "Math.Abs(Offset)",
            Replace: "Offset",
            Replicas: 4, KilledBy: $"{Limit} -1001 1 0 true"),
        new("A delayed answer ends a skew (K14)", Check,
            Find: "Math.Min(_roundTrip, sample.RoundTrip)",
            Replace: "Math.Max(_roundTrip, sample.RoundTrip)",
            Replicas: 4, KilledBy: "Delayed_answers_do_not_end_a_skew"),
        new("One replica can accuse a clock (K14)", Clock,
            Find: "new(_known.Value.Time,",
            Replace: "new(times[0],",
            Replicas: 4, KilledBy: "One_lying_replica_neither_accuses_nor_excuses 3600000"),
        new("The last answer decides the round trip (K14)", Clock,
            Find: "Sample ??= ",
            Replace: "Sample = ",
            Replicas: 4, KilledBy: "An_answer_after_the_quorum_does_not_lengthen_the_round_trip"),
    ];

    private static readonly NamedTests Tests = new("Commands.ClockCheckTests", "tests/Reb.Protocol.Tests");

    public static TheoryData<string> Names => [.. Mutants.Select(mutant => mutant.Name)];

    [Theory]
    [MemberData(nameof(Names))]
    public void The_test_that_a_mutant_names_fails(string name) => Tests.Check(Mutants.Single(listed => listed.Name == name));
}

namespace Massif.Simulation.Tests.Mutants;

/// <summary>Mistakes in the rules for commands to edges (docs/internals/protocols/commands.md), each killed by a named test.</summary>
[Trait(Tier.Name, Tier.Deep)]
public sealed class CommandMutants
{
    private const string Folder = "src/Replicated/Commands/";
    private const string Follower = "src/Reb.Protocol/Commands/CommandFollower";

    internal static readonly Mutant[] OfCores =
    [
        new("A request counts again when a leader proposes it again (K1)", "src/Replicated/Level1/Level1ReplayCheck.cs",
            Find: "commands.Level1Seen.ContainsKey(KeyOf(decision))",
            Replace: "commands.Level1Seen.ContainsKey(\"\")",
            Replicas: 4, KilledBy: "K1_a_request_counts_once_and_only_for_ten_minutes"),
        new("A snapshot in the middle of a cut lacks what has changed in it (K2)", Folder + "CommandBook.cs",
            Find: "_table.Edges.Touch(",
            Replace: "if (_table.Time == 0) _table.Edges.Touch(",
            Replicas: 4, KilledBy: "Equal_orders_give_equal_books_whether_or_not_a_replica_was_restored"),
        new("A later deny replaces an allow", Folder + "CommandSteps.cs",
            Find: "earlier is { Action: CommandVerb.Allow })",
            Replace: "earlier is { Action: CommandVerb.Set })",
            Replicas: 4, KilledBy: "An_allow_wins_over_a_later_deny_of_the_same_address"),
        new("Any report confirms the block at all edges (K6)", Folder + "EdgeReports.cs",
            Find: "                Confirm(edge, command);\n",
            Replace: "                foreach (var any in domain.Edges) Confirm(any, command);\n",
            Replicas: 4, KilledBy: "K6_a_report_from_the_edge_confirms_its_block_and_no_other"),
        new("The history lacks what a rule has ordered (K8)", Folder + "AutomaticCommands.cs",
            Find: "history.RecordAutomatic(by,",
            Replace: "if (refusal is not null) history.RecordAutomatic(by,",
            Replicas: 4, KilledBy: "K8_what_a_rule_ordered_who_approved_it_and_what_became_of_it_is_kept"),
    ];

    internal static readonly Mutant[] OfEdges =
    [
        new("f signatures are enough (K3)", $"{Follower}.cs",
            Find: "same.Count < _quorums.OneCorrect",
            Replace: "same.Count < _quorums.Faults",
            Replicas: 4, KilledBy: "K3_one_replica_cannot_make_the_edge_do_anything"),
        new("An earlier state counts again (K3)", $"{Follower}.cs",
            Find: "if (!CommandState.IsAfter(offer.Epoch, offer.Index, State))",
            Replace: "if (offer.Index == State.Index)",
            Replicas: 4, KilledBy: "K3_a_replay_brings_nothing_back"),
        new("Commands count that do not give the signed digest (K3)", $"{Follower}.Steps.cs",
            Find: "return built.Digest == offer.Digest ? built : null;",
            Replace: "return built;",
            Replicas: 4, KilledBy: "K3_commands_that_do_not_give_the_signed_digest_are_taken_from_another_replica"),
        new("The highest clock is the time (K3)", "src/Reb.Protocol/Commands/AgreedClock.cs",
            Find: "times[quorums.Faults]",
            Replace: "times[0]",
            Replicas: 4, KilledBy: "K5_no_single_clock_changes_an_end 0 100000"),
        new("A command takes effect before it is durable (K4)", $"{Follower}.Steps.cs",
            Find: "IsDurable && End is null && ",
            Replace: "End is null && ",
            Replicas: 4, KilledBy: "K4_a_command_takes_effect_when_it_is_durable_and_ends_at_once"),
        new("The end of a command is not stored (K5)", $"{Follower}.Steps.cs",
            Find: "        effects.StoreEnd(one.Command.Id, outcome);\n",
            Replace: "",
            Replicas: 4, KilledBy: "K5_what_has_ended_stays_ended_through_a_restart"),
        new("A clock that was set back makes a block longer (K5)", $"{Follower}.cs",
            Find: "if (!_clock.OnAnswer(from, question, time, now)) return;",
            Replace: "if (!_clock.OnAnswer(from, question, time, now) || question > 0) return;",
            Replicas: 4, KilledBy: "K5_a_clock_that_was_set_back_before_the_start_does_not_make_a_block_longer"),
        new("The edge's own clock ends a command for good (K5)", $"{Follower}.Steps.cs",
            Find: "            if (one.IsInDoubt && !_clock.IsKnown) continue;\n",
            Replace: "",
            Replicas: 4, KilledBy: "K5_a_clock_that_is_ahead_at_the_start_ends_nothing_for_good 100 True"),
        new("A block stays although the cores do not confirm it (K6)", $"{Follower}.Steps.cs",
            Find: "if (one.MustBeConfirmed) one.ConfirmBy ??=",
            Replace: "if (one.MustBeConfirmed && IsStopped) one.ConfirmBy ??=",
            Replicas: 4, KilledBy: "K6_a_block_that_is_not_confirmed_is_undone_after_30_seconds"),
        new("A block needs no proof after a second firewall has fetched it (K6)", $"{Follower}.cs",
            Find: "if (_lastAsk < one.AppliedBy) AwaitProof(",
            Replace: "if (IsStopped && _lastAsk < one.AppliedBy) AwaitProof(",
            Replicas: 4, KilledBy: "K6_a_second_firewall_needs_a_proof_too_and_does_not_put_off_the_first False"),
        new("Stored commands are not compared with the limits of the edge (K7)", $"{Follower}.cs",
            Find: "is { } stricter) End(",
            Replace: "is { } stricter && IsStopped) End(",
            Replicas: 4, KilledBy: "K7_stricter_limits_hold_for_stored_commands_too"),
        new("The limits of the edge are not asked (K7)", $"{Follower}.Steps.cs",
            Find: "if (effects.Refusal(command) is { } refusal) End",
            Replace: "if (IsStopped && effects.Refusal(command) is { } refusal) End",
            Replicas: 4, KilledBy: "K7_what_the_edge_forbids_never_takes_effect"),
    ];

    private static readonly NamedTests TestsOfCores =
        new("Commands.CommandBookTests", "tests/Mis.Core.Tests/Commands", "Replicated", testProject: "Mis.Core");
    private static readonly NamedTests TestsOfEdges = new("Commands.CommandFollowerTests", "tests/Reb.Protocol.Tests");

    public static TheoryData<string> NamesOfCores => [.. OfCores.Select(mutant => mutant.Name)];

    public static TheoryData<string> NamesOfEdges => [.. OfEdges.Select(mutant => mutant.Name)];

    [Theory]
    [MemberData(nameof(NamesOfCores))]
    public void The_test_that_a_mutant_of_the_cores_names_fails(string name) =>
        TestsOfCores.Check(OfCores.Single(listed => listed.Name == name));

    [Theory]
    [MemberData(nameof(NamesOfEdges))]
    public void The_test_that_a_mutant_of_the_edges_names_fails(string name) =>
        TestsOfEdges.Check(OfEdges.Single(listed => listed.Name == name));
}

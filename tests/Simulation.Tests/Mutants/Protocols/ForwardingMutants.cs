namespace Massif.Simulation.Tests.Mutants;

/// <summary>Mistakes in the forwarding of outputs, each killed by a named test of Reb.Protocol.Tests with its arguments.</summary>
[Trait(Tier.Name, Tier.Deep)]
public sealed class ForwardingMutants
{
    private const string Receiver = "src/Reb.Protocol/Forwarding/ForwardingReceiver";
    private const string Sender = "src/Reb.Protocol/Forwarding/ForwardingSender.cs";
    private const string Faults = "Faults_delay_an_output_and_never_change_it 4 1000";
    private const string Frozen = "Frozen_forwarders_cost_one_time_out_each 7";
    private const string Lives = "An_earlier_life_of_the_gateway_is_refused";

    internal static readonly Mutant[] Mutants =
    [
        new("f attestations are enough (F4)", $"{Receiver}.cs",
            Find: "private int OneCorrect => _quorums.OneCorrect;",
            Replace: "private int OneCorrect => _quorums.Faults;",
            Replicas: 4, KilledBy: Faults),
        new("A digest that a replica names twice counts twice (F4)", "src/Reb.Protocol/Forwarding/ForwardingSlot.cs",
            Find: "ref var said = ref _said[from.Index];",
            Replace: "ref var said = ref _said[_said[from.Index] is null ? from.Index : (from.Index + 1) % _said.Length];",
            Replicas: 4, KilledBy: Faults),
        new("Items far ahead are kept (F3)", $"{Receiver}.cs",
            Find: "if (position > Written + (ulong)_options.Payloads) return Verdict.Early;",
            Replace: "",
            Replicas: 4, KilledBy: "A_liar_cannot_fill_the_memory"),
        new("An earlier life of the gateway is served (F5)", Sender,
            Find: "if (life < Life) return false;",
            Replace: "",
            Replicas: 4, KilledBy: Lives),
        new("A new life of the gateway cannot go back (F5)", Sender,
            Find: "if (life > Life || !IsKnown)",
            Replace: "if (!IsKnown)",
            Replicas: 4, KilledBy: Lives),
        new("Only the first replica is asked (F6)", $"{Receiver}.Watch.cs",
            Find: "foreach (var replica in _ranks)",
            Replace: "foreach (var replica in _ranks[..1])",
            Replicas: 4, KilledBy: Faults),
        new("A forwarder that stands still is asked again (F6)", $"{Receiver}.Watch.cs",
            Find: "if (_server is { } late) Suspect(late, now);",
            Replace: "_server = null;",
            Replicas: 7, KilledBy: Frozen),
        new("A liar is asked again at once (F6)", $"{Receiver}.Watch.cs",
            Find: "orSuspect: _itemDue is null);",
            Replace: "orSuspect: true);",
            Replicas: 4, KilledBy: "A_liar_is_not_asked_at_once_again"),
        new("One item in a time-out is enough (F6)", $"{Receiver}.Watch.cs",
            Find: "var last = isSuspect ? next :",
            Replace: "var last = !isSuspect || isSuspect ? next :",
            Replicas: 4, KilledBy: "A_forwarder_that_is_slow_on_purpose_is_passed_over 90000 300"),
        new("Replicas must send what the destination holds back (F3, F6)", $"{Receiver}.Watch.cs",
            Find: "next > Written + (ulong)_options.Payloads || ",
            Replace: "",
            Replicas: 4, KilledBy: "A_slow_destination_brings_no_replica_under_suspicion"),
        new("A replica goes on forwarding what another one forwards (F6)", Sender,
            Find: "(_asked, _stopped) = (null, _forwarded);",
            Replace: "",
            Replicas: 7, KilledBy: "A_slow_line_carries_most_items_once 7"),
        new("What f + 1 replicas have deleted is left out at once (F7)", $"{Receiver}.Gap.cs",
            Find: "_gapDue ??= now.PlusMilliseconds(_options.GapMs);",
            Replace: "(_gapDue, _allAsked) = (_gapDue ?? now, true);",
            Replicas: 4, KilledBy: "A_replica_that_stands_still_for_a_while_may_have_what_others_have_deleted"),
        new("The time until a gap goes on running although items come (F7)", $"{Receiver}.Watch.cs",
            Find: "            ForgetGap();\n",
            Replace: "",
            Replicas: 4, KilledBy: "What_one_replica_still_has_may_take_a_while"),
        new("A gap is as long as any replica says (F7)", $"{Receiver}.Gap.cs",
            Find: "_low[i] < _low[other.Index]",
            Replace: "_low[i] > _low[other.Index]",
            Replicas: 4, KilledBy: Faults),
        new("Only the lowest position of each replica is tried behind a gap (F7)", $"{Receiver}.Gap.cs",
            Find: "if (above is { } owner && (",
            Replace: "if (above is { } owner && next == 0 && (",
            Replicas: 4, KilledBy: "Behind_a_gap_the_gateway_finds_a_position_that_is_the_lowest_of_no_replica"),
        new("An old report is not checked before the gap ends (F7)", $"{Receiver}.Gap.cs",
            Find: "if (_probesLowest) effects.SendFind(_probed, next);",
            Replace: "",
            Replicas: 4, KilledBy: "A_gap_ends_at_what_a_fetching_replica_has_and_not_at_what_it_reported_earlier"),
        new("A gap includes what a replica has fetched since its report (F7)", $"{Receiver}.Gap.cs",
            Find: " || (_probesLowest && low < _probeAt)",
            Replace: "",
            Replicas: 4, KilledBy: "A_gap_ends_at_what_a_fetching_replica_has_and_not_at_what_it_reported_earlier"),
        new("A gap ends without having asked everybody (F7)", $"{Receiver}.Gap.cs",
            Find: "            AskAll(next, effects);\n",
            Replace: "            _allAsked = true;\n",
            Replicas: 7, KilledBy: "Faults_delay_an_output_and_never_change_it 7 500"),
    ];

    private static readonly NamedTests Tests = new("Forwarding.ForwardingTests", "tests/Reb.Protocol.Tests");

    public static TheoryData<string> Names => [.. Mutants.Select(mutant => mutant.Name)];

    [Theory]
    [MemberData(nameof(Names))]
    public void The_test_that_a_mutant_names_fails(string name) => Tests.Check(Mutants.Single(listed => listed.Name == name));
}

namespace Massif.Simulation.Tests.Mutants;

/// <summary>Defects in statements (T15) and in the detection of stopped nodes (T16).</summary>
[Trait(Tier.Name, Tier.Deep)]
public sealed class StatementMutants
{
    private const string Statement = "src/Reb.Protocol/Order/CoreStatement.cs";
    private const string Exchange = "src/Reb.Protocol/Order/StatementExchange.cs";
    private const string Watch = "src/Reb.Protocol/Presence/PresenceWatch.cs";
    private const string Outages = "src/Replicated/Outages/OutageAlarms.cs";
    private const string Idle = "A_statement_of_f_plus_one_replicas_is_applied_in_an_idle_group 4";
    private const string Lists = "Only_sorted_lists_within_the_quota_are_accepted";

    private static readonly Mutant[] OfOrder =
    [
        new("f replicas confirm a statement (T15)", Statement,
            Find: "counted.Value >= quorums.OneCorrect",
            Replace: "counted.Value >= quorums.Faults",
            Replicas: 4, KilledBy: "F_replicas_cause_neither_a_cut_nor_a_statement 4"),
        new("A replica makes a statement twice (T15)", Statement,
            Find: "statements[i]) >= 0) return false;",
            Replace: "statements[i]) > 0) return false;",
            Replicas: 4, KilledBy: $"{Lists} True 2 0 False"),
        new("Statements have no quota (T15)", Statement,
            Find: "if (statements.Length > Quota) return false;",
            Replace: "",
            Replicas: 4, KilledBy: $"{Lists} True 65 1 False"),
        new("Pending statements cause no cut (T15)", "src/Reb.Protocol/Order/TotalOrder.Reports.cs",
            Find: " || _statements.NeedsCut(Position.Height)",
            Replace: "",
            Replicas: 4, KilledBy: Idle),
        new("A request for cuts is not amplified (T15)", Exchange,
            Find: "var wanted = _wantedByOneCorrect;",
            Replace: "var wanted = 0UL;",
            Replicas: 4, KilledBy: Idle),
        new("A request of f + 1 replicas starts a cut (T15)", Exchange,
            Find: "height <= _wantedByMajority;",
            Replace: "height <= _wantedByOneCorrect;",
            Replicas: 4, KilledBy: "A_liar_cannot_make_one_replica_start_a_cut_alone"),
        new("Attempts do not back off (T15)", Exchange,
            Find: "(long)FirstRetryMs << last.Count",
            Replace: "FirstRetryMs",
            Replicas: 4, KilledBy: "A_liar_that_promises_support_and_withholds_it_causes_few_cuts"),
        new("Attempts never end (T15)", Exchange,
            Find: " || last.Count == AttemptsMax",
            Replace: "",
            Replicas: 4, KilledBy: "The_cuts_for_one_statement_come_to_an_end"),
        new("A notice is sent once (T15)", Exchange,
            Find: "HasNotice(decided) ? now.PlusMilliseconds(RepeatMs) : null",
            Replace: "null",
            Replicas: 4, KilledBy: "Lost_notices_are_repeated"),
        new("A leader does not wait for supporters (T15)", "src/Reb.Protocol/Order/TotalOrder.Statements.cs",
            Find: "return now < _supportersDue ? [] : reports;",
            Replace: "return reports;",
            Replicas: 4, KilledBy: "A_leader_waits_for_a_slow_supporter"),
    ];

    private static readonly Mutant[] OfWatch =
    [
        new("Any response to a probe counts (T16)", Watch,
            Find: " || watched.Nonce != nonce",
            Replace: "",
            Replicas: 4, KilledBy: "A_response_that_a_relay_held_back_does_not_count"),
        new("A node is up until it times out (T16)", Watch,
            Find: "phase.IsDown ? watched.IsPresent(now)",
            Replace: "phase.IsDown ? watched.MissedIn is null",
            Replicas: 4, KilledBy: "A_node_is_not_up_just_because_it_has_not_timed_out_here"),
        new("One absence is stated again and again (T16)", Watch,
            Find: "watched.MissedIn ??= phase;",
            Replace: "watched.MissedIn = phase;",
            Replicas: 4, KilledBy: "One_absence_is_stated_once_although_other_replicas_see_the_node"),
        new("A continuing absence is never stated again (T16)", "src/Reb.Protocol/Presence/PresenceWatch.cs",
            Find: "watched.MissedIn is null || now >= watched.RepeatAt",
            Replace: "watched.MissedIn is null",
            Replicas: 4, KilledBy: "A_continuing_absence_is_stated_again_after_an_hour"),
    ];

    private static readonly Mutant[] OfDomain =
    [
        new("An edge ignores probes (T16)", "src/Reb/Source/SourceHost.cs",
            Find: "if (IsFirstStream) _sender.SendOverAll(EnvelopeContent.ProbeResponse",
            Replace: "if (_isCopy) _sender.SendOverAll(EnvelopeContent.ProbeResponse",
            Replicas: 4, KilledBy: "OnlyTrueOutages", Seeds: 20, Scenario: nameof(Scenario.Outages)),
        new("The phases of nodes are not restored (T16)", Outages,
            Find: "foreach (var (node, phase) in _phases)",
            Replace: "foreach (var (node, phase) in _phases.Take(0))",
            Replicas: 4, KilledBy: "OnlyTrueOutages", Seeds: 20, Scenario: nameof(Scenario.Outages)),
        new("A repeated statement ends the next phase (T16)", Outages,
            Find: "if (statement != phase.EndedBy(node)) return;",
            Replace: "",
            Replicas: 4, KilledBy: "OnlyTrueOutages", Seeds: 20, Scenario: nameof(Scenario.Outages)),
    ];

    internal static readonly Mutant[] Mutants = [.. OfOrder, .. OfWatch, .. OfDomain];

    private static readonly NamedTests OrderTests = new("Order.StatementTests", "tests/Reb.Protocol.Tests/Order");
    private static readonly NamedTests WatchTests = new("Presence.PresenceWatchTests", "tests/Reb.Protocol.Tests/Presence");

    public static TheoryData<string> Names => [.. Mutants.Select(mutant => mutant.Name)];

    [Theory]
    [MemberData(nameof(Names))]
    public async Task Every_mutant_is_killed(string name)
    {
        var mutant = Mutants.Single(listed => listed.Name == name);
        if (OfDomain.Contains(mutant)) await Killing.CheckAsync(mutant);
        else (OfOrder.Contains(mutant) ? OrderTests : WatchTests).Check(mutant);
    }
}

using System.Collections.Concurrent;

namespace Massif.Simulation.Tests.Mutants;

/// <summary>Defects in processes, killed by the simulation or by a test that is named with its class.</summary>
[Trait(Tier.Name, Tier.Deep)]
public sealed class ProcessMutants
{
    private const string Goals = "src/Cep/Processes/GoalTable.cs";
    private const string Net = "src/Cep/Processes/NetAutomaton.cs";
    private const string Monitor = "src/Cep/Cases/CaseMonitor.cs";
    private const string Engine = "src/Cep/Cases/ProcessEngine.cs";
    private const string Reference = "ProcessPropertyTests.Findings_equal_those_of_the_reference";
    private const string Midway = "ProcessPropertyTests.Joining_midway_invents_no_deviation_or_violation";
    private const string Restore = "ProcessPropertyTests.A_restore_at_any_point_changes_nothing_and_every_prediction_is_settled_once";
    private const string Grace = "ProcessTests.Grace_is_limited";
    private const string Flood = "ProcessTests.A_flood_evicts_only_cases_of_its_edge_and_finished_ones_first";
    private const string Withdrawals = "Decisions.ProcessRuleTests.A_flood_of_withdrawals_reopens_nothing";

    /// <summary>It shows only if a core restores a snapshot with cases, and so proves that the scenario does that.</summary>
    internal static readonly Mutant OfSimulation = new(
        "A restored core forgets its cases", "src/Cep/Cases/ProcessSnapshot.cs", Find: "processes.Add(process);", Replace: "",
        Replicas: 4, KilledBy: "EqualFeed|EqualState", Seeds: 10, Scenario: nameof(Scenario.Processes));

    internal static readonly Mutant[] Mutants =
    [
        new("A met precedence is violated", Goals,
            Find: " && state == Clear", Replace: "",
            Replicas: 4, KilledBy: Reference),
        new("A deadlock is an end", Net,
            Find: "(isFinal, hasEnded)", Replace: "(isFinal || hasEnded, hasEnded)",
            Replicas: 4, KilledBy: "ProcessTests.A_deadlock_is_not_an_end"),
        new("A case can end without its response", Goals,
            Find: "endsCase && IsWaiting(next) ? Over : next", Replace: "next",
            Replicas: 4, KilledBy: Reference),
        new("A limit is one too low", Goals,
            Find: "state == Goal.Count", Replace: "state == Goal.Count - 1",
            Replicas: 4, KilledBy: Reference),
        new("A prohibition is never lifted", Goals,
            Find: "_until => Clear", Replace: "_until => state",
            Replicas: 4, KilledBy: Reference),
        new("People are compared in one order only", Monitor,
            Find: "? rules.Activity : -1", Replace: "? -1 : -1",
            Replicas: 4, KilledBy: Reference),
        new("Everything is inevitable in an endless net", Goals,
            Find: " && net.ReachesEnd(pair / States)", Replace: "",
            Replicas: 4, KilledBy: Reference),
        new("The horizon is one too short", Monitor,
            Find: "steps <= one", Replace: "steps < one",
            Replicas: 4, KilledBy: Reference),
        new("Silent transitions never fire", Net,
            Find: "activity == MarkingGraph.Silent &&", Replace: "false &&",
            Replicas: 4, KilledBy: Reference),
        new("A deviating case stays where it is", Net,
            Find: "(short)~target", Replace: "(short)~state",
            Replicas: 4, KilledBy: Reference),
        new("Every deviation raises an alarm", Monitor,
            Find: "CaseMarks.Deviated | ", Replace: "",
            Replicas: 4, KilledBy: Reference),
        new("A prediction that comes true is withdrawn", Monitor,
            Find: "isViolated: true", Replace: "isViolated: false",
            Replicas: 4, KilledBy: Reference),
        new("A repeatable activity proves the start", Net,
            Find: " && !isAllowedLater", Replace: "",
            Replicas: 4, KilledBy: Midway),
        new("A repeated activity postpones the deadline", Monitor,
            Find: " && !rules.IsWaiting(before.Goals[goal])", Replace: "",
            Replicas: 4, KilledBy: "ProcessTests.A_deadline_counts_from_the_first_unanswered_activity"),
        new("Timers ignore held events", Engine,
            Find: "one.Held is null && ", Replace: "",
            Replicas: 4, KilledBy: "ProcessTests.A_held_response_meets_its_deadline"),
        new("Replayed events join live cases", Engine,
            Find: "isReplayed ? process.TableOf(edge) : ", Replace: "",
            Replicas: 4, KilledBy: "ProcessTests.Replayed_cases_follow_the_lines_of_their_edge"),
        new("Expiry leaves predictions open", Monitor,
            Find: "WithdrawAll(Expiry);", Replace: "",
            Replicas: 4, KilledBy: "ProcessTests.Expiry_withdraws_predictions"),
        new("Eviction leaves predictions open", Engine,
            Find: "monitor.WithdrawAll(one.Last);", Replace: "",
            Replicas: 4, KilledBy: Flood),
        new("Edges have no share of their own", "src/Cep/Cases/CaseEviction.cs",
            Find: "one => one.Owner", Replace: "one => 0",
            Replicas: 4, KilledBy: Flood),
        new("Grace swaps the events of one edge", "src/Cep/Cases/GraceOrder.cs",
            Find: "IsSameStream(held[i], held[at]) || ", Replace: "",
            Replicas: 4, KilledBy: Grace),
        new("Grace swaps nothing", "src/Cep/Cases/GraceOrder.cs",
            Find: "= hasChoice ?", Replace: "= false ?",
            Replicas: 4, KilledBy: Grace),
        new("Old cases misread the new activities", "src/Cep/Cases/ProcessMigration.cs",
            Find: "version.MapFrom(next.Model);", Replace: "",
            Replicas: 4, KilledBy: Restore),
        new("A restore forgets when to release events", "src/Cep/Cases/ProcessSnapshot.cs",
            Find: "Hold(one, one.Release)", Replace: "Hold(one, 0)",
            Replicas: 4, KilledBy: Restore),
        new("Other rules count predictions", "src/Cep/Engine/CorrelationEngine.cs",
            Find: "found.Process!.IsPrediction || ", Replace: "",
            Replicas: 4, KilledBy: "ProcessTests.Other_rules_count_no_predictions"),
        new("Level 1 accepts processes", "src/RuleFiles/RuleFile.cs",
            Find: "{ Definition.Process: not null } => \"process\",", Replace: "",
            Replicas: 4, KilledBy: "Decisions.ProcessRuleTests.Processes_need_level_2"),
        new("Predictions run reactions", "src/Replicated/Commands/Reactions.cs",
            Find: "Kind: not ProcessFindingKind.Violated", Replace: "IsWithdrawn: true",
            Replicas: 4, KilledBy: "Decisions.ProcessRuleTests.Only_a_violation_runs_the_reaction"),
        new("A withdrawn prediction stays open", "src/Replicated/Detection/Correlation.cs",
            Find: "isStored && isWithdrawn", Replace: "false",
            Replicas: 4, KilledBy: "Decisions.ProcessRuleTests.Removing_the_rule_closes_its_predictions_and_their_incidents"),
        new("Withdrawals displace the work of people", "src/Replicated/Alarms/AlarmCases.cs",
            Find: "_withdrawn.Count > 0", Replace: "false",
            Replicas: 4, KilledBy: Withdrawals),
    ];

    private static readonly ConcurrentDictionary<string, NamedTests> Classes = new();

    public static TheoryData<string> Names => [.. Mutants.Select(mutant => mutant.Name)];

    [Theory]
    [MemberData(nameof(Names))]
    public void The_test_that_a_mutant_names_fails(string name)
    {
        var mutant = Mutants.Single(one => one.Name == name);
        var dot = mutant.KilledBy.LastIndexOf('.');
        var type = mutant.KilledBy[..dot];
        var tests = Classes.GetOrAdd($"{mutant.Project} {type}", _ => type.StartsWith("Decisions.", StringComparison.Ordinal)
            ? new(type, "tests/Mis.Core.Tests/Decisions", Path.GetFileName(mutant.Project), "Mis.Core")
            : new(type, "tests/Cep.Tests", "Cep"));
        tests.Check(mutant with { KilledBy = mutant.KilledBy[(dot + 1)..] });
    }

    [Fact]
    public Task The_simulation_notices_a_wrong_restore() => Killing.CheckAsync(OfSimulation);
}

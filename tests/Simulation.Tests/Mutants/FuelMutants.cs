namespace Massif.Simulation.Tests.Mutants;

/// <summary>Defects in the budget of rules and in the limits of conditions, each killed by a named test.</summary>
[Trait(Tier.Name, Tier.Deep)]
public sealed class FuelMutants
{
    private const string Budget = "Cep/Matching/RuleBudget.cs", Matcher = "Cep/Matching/EventMatcher.cs";
    private const string Alarms = "Replicated/Detection/RuleCostAlarms.cs", Correlation = "Replicated/Detection/Correlation.cs";
    private const string Undecided = "A_rule_without_fuel_is_undecided_and_does_not_match";
    private const string Shares = "Costly_rules_share_a_reserve_and_do_not_blind_an_ordinary_one";
    private const string Named = "The_alarm_names_the_rule_the_edge_and_the_event_once_an_hour";
    private const string Limit = "Rules_above_the_limit_are_not_admitted_and_deployed_ones_can_be_removed";

    private static readonly NamedTests OfCep = new("FuelTests", "tests/Cep.Tests", "Cep");
    private static readonly NamedTests OfCores = new("Decisions.RuleCostTests", "tests/Mis.Core.Tests/Decisions", "Replicated", "Mis.Core");

    internal static readonly Mutant[] Mutants =
    [
        Of("An undecided test is false under not", Budget, "_fuel.IsExhausted ? null : holds", "holds", $"{Undecided} not(@)"),
        Of("Every rule has the whole reserve", Budget, "_reserveUsed += ", "_ = ", Shares),
        Of("The reserve is not refilled", Budget, "_reserveUsed = 0;", "", Shares),
        Of("Shares do not shrink with the rules", Budget, "bytes / _rules,", "bytes,", Shares),
        Of("Cheap rules run without fuel however many they are", Budget, " && rule.StepsPerByte * _rules <= SharedSteps", "", Shares),
        Of("One rule takes all the reserve", Budget, "share + (reserve / 2)", "share + reserve", "One_rule_leaves_half_of_the_reserve"),
        Of("Steps run without fuel", Budget, "condition.Holds(view, _fuel);", "condition.Holds(view);",
            "A_costly_step_leaves_its_whole_rule_undecided"),
        Of("Rules with lists share the budget", Matcher, "_budget.Begin(all - ofLists);", "_budget.Begin(all);",
            "Rules_with_lists_take_nothing_from_the_others"),
        Of("A header is tested at any cost", "Cep/Conditions/Condition.cs", " && test.Steps(EventWord.LengthMax) <= MaxHeaderSteps", "",
            "A_costly_test_of_the_header_needs_fuel_too"),
        Of("Tests of the header have no limit", "Cep/RuleCompiler.cs", "if (rule is not null) ChargeForHeader(rule);", "",
            "Cheap_tests_of_the_header_count_in_the_cost_of_rules"),
        Of("A member sends undecided matches", "Cep/Matching/BatchMatches.cs", "if (_undecided is not null) return;", "",
            "What_a_member_sends_is_what_a_core_with_disabled_rules_finds"),
        Of("An undecided exception suppresses", "Cep/Matching/MatchFilter.cs", "holds != true", "holds == false",
            "An_undecided_exception_suppresses_nothing"),
        Of("An index that gives up excludes rules", "Cep/Matching/RuleIndex.cs", "out _) is not null", "out _) is not true",
            "An_index_that_gives_up_loses_no_rule"),
        Of("Each batch raises the alarm again", Alarms, "stream, Hour)", "stream, 1)", Named),
        Of("One event raises any number of alarms", Alarms, ".Take(MaxRulesPerBatch)", "", "A_batch_names_only_its_costliest_rules"),
        Of("Level 3 has fuel", Correlation, "_domain.Has(Feature.BoundedPatterns)", "true", "Level_3_has_no_fuel"),
        Of("Exceptions run without fuel", "Replicated/Detection/ActiveTuning.cs", "hasFuel ? new() : null", "hasFuel ? null : null",
            "A_costly_exception_suppresses_nothing_and_is_reported"),
        Of("Each exception has the whole limit", "Replicated/Rules/TuningHandler.cs", "OfExceptions, used)", "OfExceptions)",
            "Exceptions_share_a_limit"),
        Of("Level 3 rejects ordered rules above the limit", "Replicated/Decisions/DecisionDispatcher.cs",
            "_authorizer.Domain.Has(Feature.BoundedPatterns)", "true", $"{Limit} 3 true"),
        Of("Level 4 applies ordered rules above the limit", "Replicated/Decisions/DecisionDispatcher.cs",
            "_authorizer.Domain.Has(Feature.BoundedPatterns)", "false", $"{Limit} 4 false"),
        Of("Rules above the limit cannot be removed", "Replicated/Rules/RulesHandler.cs", ".AtLeast(correlation.Rules.Cost)", "",
            $"{Limit} 3 true"),
    ];

    public static TheoryData<string> All => [.. Mutants.Select(mutant => mutant.Name)];

    [Theory]
    [MemberData(nameof(All))]
    public void The_test_that_a_mutant_names_fails(string name)
    {
        var mutant = Mutants.Single(listed => listed.Name == name);
        (mutant.Project == "src/Cep" ? OfCep : OfCores).Check(mutant);
    }

    private static Mutant Of(string name, string file, string find, string replace, string test) =>
        new(name, $"src/{file}", Find: find, Replace: replace, Replicas: 4, KilledBy: test);
}

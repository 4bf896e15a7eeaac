namespace Massif.Simulation.Tests.Mutants;

/// <summary>Defects in the decision pipeline, each killed by a named test of Mis.Core.Tests.</summary>
[Trait(Tier.Name, Tier.Deep)]
public sealed class DecisionMutants
{
    private const string Folder = "src/Replicated/Decisions/";
    private const string Once = "ReplayTests.A_decision_is_applied_once_also_after_a_restore_and_when_its_receipt_is_gone";

    internal static readonly Mutant[] Mutants =
    [
        new("A console decides for anybody", Folder + "DecisionDispatcher.cs",
            Find: "Level2Rights.BeforeParsing(handler.Row)",
            Replace: "null",
            Replicas: 4, KilledBy: "AuthorizationTests.A_role_ends_at_the_position_where_it_is_taken_away"),
        new("A request needs only the minimum role of its kind", Folder + "DecisionDispatcher.cs",
            Find: "_authorizer.Check(decision, parsed.Requires) ?? ",
            Replace: "",
            Replicas: 4, KilledBy: "AuthorizationTests.A_console_creates_the_first_administrator_and_no_second_one 2"),
        new("A user who is limited to channels decides", Folder + "Authorizer.cs",
            Find: "user.Channels.Count == 0 ? user.Role : PersonRole.Viewer",
            Replace: "user.Role",
            Replicas: 4, KilledBy: "AuthorizationTests.Each_role_decides_what_those_before_it_decide_and_more 2"),
        new("An earlier list of users comes back", Folder + "DecisionHandler.cs",
            Find: "if (replaces is null) return CheckNewer(version);",
            Replace: "if (replaces is null) return null;",
            Replicas: 4, KilledBy: "ReplayTests.An_earlier_list_does_not_come_back 2"),
        new("A change overwrites one that its signer did not see", Folder + "DecisionHandler.cs",
            Find: "return replaces == hash",
            Replace: "return hash.Length > 0",
            Replicas: 4, KilledBy: "ReplayTests.Of_two_changes_of_the_same_list_the_first_one_counts 2"),
        new("An applied decision leaves no receipt", Folder + "DecisionDispatcher.cs",
            Find: "_replays.Record(context, entry, null);",
            Replace: "",
            Replicas: 4, KilledBy: Once),
        new("A receipt is dropped while its decision is valid", Folder + "ReceiptLog.cs",
            Find: "Receipt.Validity + TimeSpan.FromMinutes(5)",
            Replace: "Receipt.Validity - TimeSpan.FromMinutes(5)",
            Replicas: 4, KilledBy: Once),
        new("A rejected decision can be applied later", Folder + "DecisionDispatcher.cs",
            Find: "_replays.Record(context, null, rejection);",
            Replace: "",
            Replicas: 4, KilledBy: "ReplayTests.A_rejected_decision_stays_rejected"),
        new("A dashboard overwrites a change that its signer did not see", "src/Replicated/Workspace/WorkspaceHandler.cs",
            Find: "request.Replaces != (current?.Version ?? 0)",
            Replace: "request.Replaces < 0",
            Replicas: 4, KilledBy: "WorkspaceTests.An_edit_conflicts_only_with_changes_of_its_own_item"),
        new("A recreated dashboard reuses a version", "src/Replicated/Workspace/WorkspaceHandler.cs",
            Find: "text, entry.Number,",
            Replace: "text, request.Replaces + 1,",
            Replicas: 4, KilledBy: "WorkspaceTests.An_edit_conflicts_only_with_changes_of_its_own_item"),
        new("The workspace has any number of items", "src/Replicated/Workspace/WorkspaceHandler.cs",
            Find: "!hasItems || ",
            Replace: "",
            Replicas: 4, KilledBy: "WorkspaceTests.A_full_workspace_rejects_only_additions 500 1"),
        new("One user takes the whole workspace", "src/Replicated/Workspace/WorkspaceHandler.cs",
            Find: "? limit / 4 : 0",
            Replace: "? 0 : 0",
            Replicas: 4, KilledBy: "WorkspaceTests.A_user_who_fills_the_workspace_leaves_others_a_reserve 4 500 1 125"),
        new("The workspace has any size", "src/Replicated/Workspace/WorkspaceHandler.cs",
            Find: "MaxBytes, author",
            Replace: "2 * MaxBytes, author",
            Replicas: 4, KilledBy: "WorkspaceTests.A_full_workspace_rejects_only_additions 32 16384"),
        new("A restored workspace is missing from the next checkpoint", "src/Replicated/Framework/StateJson.cs",
            Find: "_cache.AddOrUpdate(value, json.ToArray());",
            Replace: "_cache.AddOrUpdate(value, []);",
            Replicas: 4, KilledBy: "WorkspaceTests.A_restored_replica_has_the_same_items_and_snapshot"),
        new("A new title resets a rule at level 2", "src/Replicated/Detection/Correlation.cs",
            Find: "? Rules : null",
            Replace: "? RuleSet.Empty : null",
            Replicas: 4, KilledBy: "RewordedRuleTests.Counts_and_open_alarms_survive_only_a_new_title_at_level_2 2 Two 2 True"),
        new("A new title keeps the state of a rule at level 1", "src/Replicated/Detection/Correlation.cs",
            Find: "? Rules : null",
            Replace: "? Rules : Rules",
            Replicas: 4, KilledBy: "RewordedRuleTests.Counts_and_open_alarms_survive_only_a_new_title_at_level_2 1 Two 2 False"),
        new("A verdict is recorded at level 1", "src/Replicated/Alarms/AlarmCases.cs",
            Find: "action.Verdict is not null && !_hasCodes",
            Replace: "action.Verdict is not null && _change < 0",
            Replicas: 4, KilledBy: "TriageTests.Level_1_has_no_verdicts"),
        new("An alarm that fires again keeps its verdict", "src/Replicated/Alarms/AlarmCases.cs",
            Find: "State = AlarmState.Open, Verdict = null",
            Replace: "State = AlarmState.Open",
            Replicas: 4, KilledBy: "TriageTests.A_verdict_lasts_until_the_alarm_reopens"),
        new("Alarms have a target at level 1", "src/Replicated/Detection/Correlation.cs",
            Find: "if (_domain.Has(Feature.Triage)) alarm",
            Replace: "alarm",
            Replicas: 4, KilledBy: "TriageTests.From_level_2_on_all_revisions_have_the_target_of_the_first 1"),
        new("Level 2 reads rules with types", "src/Replicated/Rules/RulesHandler.cs",
            Find: "errors, isTyped, limit)", Replace: "errors, true, limit)",
            Replicas: 4, KilledBy: "TypedRuleTests.Level_2_rejects_rules_with_the_released_errors"),
        new("A core's own rules have types at level 2", "src/Replicated/Detection/Correlation.cs",
            Find: "rules.At(domain.Has(Feature.TypedFields))", Replace: "rules.At(true)",
            Replicas: 4, KilledBy: "TypedRuleTests.Rules_get_types_at_the_upgrade"),
        new("Rules stay untyped after an upgrade", "src/Replicated/Detection/Correlation.cs",
            Find: "rules = rules.At(_domain.Has(Feature.TypedFields));", Replace: "",
            Replicas: 4, KilledBy: "TypedRuleTests.Rules_get_types_at_the_upgrade"),
        new("Outputs have types at level 2", "src/Replicated/Feeds/OutputCondition.cs",
            Find: "Feature.TypedFields.IsAt(featureLevel), PatternBudget.Unlimited()", Replace: "true, PatternBudget.Unlimited()",
            Replicas: 4, KilledBy: "TypedRuleTests.Outputs_have_types_from_level_3_on"),
        new("Rules count alarms at level 1", "src/Replicated/Rules/RulesHandler.cs",
            Find: " && RuleFile.CheckLevel(\"rules\", rules, domain, errors)",
            Replace: "",
            Replicas: 4, KilledBy: "ChainedRuleTests.They_need_level_2"),
        new("An analyst changes a rule whose alarms lead to a block", "src/Replicated/Commands/Reactions.cs",
            Find: "after.WithCounted([.. after.Rules.Select(rule => rule.Definition).Where(actsWithoutApproval)])",
            Replace: "after.Rules.Select(rule => rule.Definition).Where(actsWithoutApproval)",
            Replicas: 4,
            KilledBy: "ChainedRuleTests.An_analyst_cannot_change_a_rule_that_leads_to_a_block_without_approval first False True"),
    ];

    public static TheoryData<string> Names => [.. Mutants.Select(mutant => mutant.Name)];

    [Theory]
    [MemberData(nameof(Names))]
    public void The_test_that_a_mutant_names_fails(string name)
    {
        var mutant = Mutants.Single(listed => listed.Name == name);
        var test = mutant.KilledBy.Split('.');
        new NamedTests($"Decisions.{test[0]}", "tests/Mis.Core.Tests/Decisions", "Replicated", testProject: "Mis.Core")
            .Check(mutant with { KilledBy = test[1] });
    }
}

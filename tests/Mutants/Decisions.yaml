# Defects in the decision pipeline.

- name: A console decides for anybody
  patches:
    - file: src/Replicated/Decisions/DecisionDispatcher.cs
      find: 'Level2Rights.BeforeParsing(handler.Row)'
      replace: 'null'
  test: AuthorizationTests.A_role_ends_at_the_position_where_it_is_taken_away

- name: A request needs only the minimum role of its kind
  patches:
    - file: src/Replicated/Decisions/DecisionDispatcher.cs
      find: '_authorizer.Check(decision, parsed.Requires) ?? '
      replace: ''
  test: AuthorizationTests.A_console_creates_the_first_administrator_and_no_second_one
  arguments: [2]

- name: A user who is limited to channels decides
  patches:
    - file: src/Replicated/Decisions/Authorizer.cs
      find: 'user.Channels.Count == 0 ? user.Role : PersonRole.Viewer'
      replace: 'user.Role'
  test: AuthorizationTests.Each_role_decides_what_those_before_it_decide_and_more
  arguments: [2]

- name: An earlier list of users comes back
  patches:
    - file: src/Replicated/Decisions/DecisionHandler.cs
      find: 'if (replaces is null) return CheckNewer(version);'
      replace: 'if (replaces is null) return null;'
  test: ReplayTests.An_earlier_list_does_not_come_back
  arguments: [2]

- name: A change overwrites one that its signer did not see
  patches:
    - file: src/Replicated/Decisions/DecisionHandler.cs
      find: 'return replaces == hash'
      replace: 'return hash.Length > 0'
  test: ReplayTests.Of_two_changes_of_the_same_list_the_first_one_counts
  arguments: [2]

- name: An applied decision leaves no receipt
  patches:
    - file: src/Replicated/Decisions/DecisionDispatcher.cs
      find: '_replays.Record(context, entry, null);'
      replace: ''
  test: ReplayTests.A_decision_is_applied_once_also_after_a_restore_and_when_its_receipt_is_gone

- name: A receipt is dropped while its decision is valid
  patches:
    - file: src/Replicated/Decisions/ReceiptLog.cs
      find: 'Receipt.Validity + TimeSpan.FromMinutes(5)'
      replace: 'Receipt.Validity - TimeSpan.FromMinutes(5)'
  test: ReplayTests.A_decision_is_applied_once_also_after_a_restore_and_when_its_receipt_is_gone

- name: A rejected decision can be applied later
  patches:
    - file: src/Replicated/Decisions/DecisionDispatcher.cs
      find: '_replays.Record(context, null, rejection);'
      replace: ''
  test: ReplayTests.A_rejected_decision_stays_rejected

- name: A dashboard overwrites a change that its signer did not see
  patches:
    - file: src/Replicated/Workspace/WorkspaceHandler.cs
      find: 'request.Replaces != (current?.Version ?? 0)'
      replace: 'request.Replaces < 0'
  test: WorkspaceTests.An_edit_conflicts_only_with_changes_of_its_own_item

- name: A recreated dashboard reuses a version
  patches:
    - file: src/Replicated/Workspace/WorkspaceHandler.cs
      find: 'text, entry.Number,'
      replace: 'text, request.Replaces + 1,'
  test: WorkspaceTests.An_edit_conflicts_only_with_changes_of_its_own_item

- name: The workspace has any number of items
  patches:
    - file: src/Replicated/Workspace/WorkspaceHandler.cs
      find: 'hasItems && '
      replace: ''
  test: WorkspaceTests.A_full_workspace_rejects_only_additions
  arguments: [500, 1]

- name: One user takes the whole workspace
  patches:
    - file: src/Replicated/Workspace/WorkspaceHandler.cs
      find: '? limit / 4 : 0'
      replace: '? 0 : 0'
  test: WorkspaceTests.A_user_who_fills_the_workspace_leaves_others_a_reserve
  arguments: [4, 500, 1, 125]

- name: The workspace has any size
  patches:
    - file: src/Replicated/Workspace/WorkspaceHandler.cs
      find: 'ByteLimit, author'
      replace: '2 * ByteLimit, author'
  test: WorkspaceTests.A_full_workspace_rejects_only_additions
  arguments: [32, 16384]

- name: A restored workspace is missing from the next checkpoint
  patches:
    - file: src/Replicated/Framework/StateJson.cs
      find: '_cache.AddOrUpdate(value, json.ToArray());'
      replace: '_cache.AddOrUpdate(value, []);'
  test: WorkspaceTests.A_restored_replica_has_the_same_items_and_snapshot

- name: A new title resets a rule at level 2
  patches:
    - file: src/Replicated/Detection/Correlation.cs
      find: '? Rules : null'
      replace: '? RuleSet.Empty : null'
  test: RewordedRuleTests.Counts_and_open_alarms_survive_only_a_new_title_at_level_2
  arguments: [2, Two, 2, true]

- name: A new title keeps the state of a rule at level 1
  patches:
    - file: src/Replicated/Detection/Correlation.cs
      find: '? Rules : null'
      replace: '? Rules : Rules'
  test: RewordedRuleTests.Counts_and_open_alarms_survive_only_a_new_title_at_level_2
  arguments: [1, Two, 2, false]

- name: A verdict is recorded at level 1
  patches:
    - file: src/Replicated/Alarms/AlarmTriage.cs
      find: 'action.Verdict is not null && !_hasCodes'
      replace: 'action.Verdict is not null && _change < 0'
  test: TriageTests.Level_1_has_no_verdicts

- name: An alarm that fires again keeps its verdict
  patches:
    - file: src/Replicated/Alarms/AlarmTriage.cs
      find: 'State = AlarmState.Open, Verdict = null'
      replace: 'State = AlarmState.Open'
  test: TriageTests.A_verdict_lasts_until_the_alarm_reopens

- name: Alarms have a target at level 1
  patches:
    - file: src/Replicated/Detection/Correlation.cs
      find: 'if (_domain.Has(Feature.Triage)) alarm'
      replace: 'alarm'
  test: TriageTests.From_level_2_on_all_revisions_have_the_target_of_the_first
  arguments: [1]

- name: Level 2 reads rules with types
  patches:
    - file: src/Replicated/Rules/RulesHandler.cs
      find: 'found, dialect, limit)'
      replace: 'found, Dialect.Typed, limit)'
  test: TypedRuleTests.Level_2_rejects_rules_with_the_released_errors

- name: A core's own rules have types at level 2
  patches:
    - file: src/Replicated/Detection/Correlation.cs
      find: "rules.At(Dialect);\n        _engine"
      replace: "rules.At(Query.Dialect.Typed);\n        _engine"
  test: TypedRuleTests.Rules_get_types_at_the_upgrade

- name: Rules stay untyped after an upgrade
  patches:
    - file: src/Replicated/Detection/Correlation.cs
      find: "rules = rules.At(Dialect);\n        _eventsBefore"
      replace: '_eventsBefore'
  test: TypedRuleTests.Rules_get_types_at_the_upgrade

- name: Outputs have types at level 2
  patches:
    - file: src/Replicated/Feeds/OutputCondition.cs
      find: 'DownFrom(Dialects.At(featureLevel))'
      replace: 'DownFrom(Dialect.Typed)'
  test: TypedRuleTests.Outputs_have_types_from_level_3_on

- name: Rules count alarms at level 1
  patches:
    - file: src/Replicated/Rules/RulesHandler.cs
      find: ' && RuleFile.CheckLevel("rules", rules, domain, errors)'
      replace: ''
  test: ChainedRuleTests.They_need_level_2

- name: An analyst changes a rule whose alarms lead to a block
  patches:
    - file: src/Replicated/Commands/Reactions.cs
      find: 'after.WithSources(actsWithoutApproval)'
      replace: 'after.Rules.Select(rule => rule.Definition).Where(actsWithoutApproval)'
  test: ChainedRuleTests.An_analyst_cannot_change_a_rule_that_leads_to_a_block_without_approval
  arguments: [first, false, true]

- name: Feature level 4 orders a decision with notes
  patches:
    - file: src/Domain/Changes/SignedText.cs
      find: '!Notes.IsEmpty && !domain.Has(Feature.DecisionNotes)'
      replace: 'Notes.Count < 0'
  test: PreciseSignatureTests.Notes_are_signed_and_need_their_feature_level

# Defects in the replicated indicator lists.

- name: New rules lose the lists
  patches:
    - file: src/Replicated/Detection/Correlation.cs
      find: 'Lists = _lists.Choose(Rules),'
      replace: 'Lists = [],'
  test: IntelTests.A_list_counts_from_its_decision_to_its_removal_and_survives_restarts_and_rule_changes

- name: A snapshot lacks the lists
  patches:
    - file: src/Replicated/Intel/AgreedIntel.cs
      find: 'Table.Version == 0'
      replace: 'Table.Version >= 0'
  test: IntelTests.A_list_counts_from_its_decision_to_its_removal_and_survives_restarts_and_rule_changes

- name: Early matches outlive a list
  patches:
    - file: src/Replicated/Preparation/PreparedBatches.cs
      find: 'ReferenceEquals(used, Setup)'
      replace: 'used.Rules == Setup.Rules && !used.Lists.IsEmpty'
  test: IntelTests.A_waiting_batch_is_matched_with_the_lists_at_its_release

- name: A member decides what is listed
  patches:
    - file: src/Replicated/Preparation/PreparedBatches.cs
      find: 'Matcher.Complete(matches, batch.Bytes.Span, batch.UnpackedLength)'
      replace: 'matches'
  test: IntelTests.Members_without_the_lists_lead_to_the_same_alarms_in_the_same_order

- name: Level 2 names lists
  patches:
    - file: src/Replicated/Detection/Correlation.cs
      find: 'Feature.AlarmLists'
      replace: 'Feature.Intel'
  test: IntelTests.An_alarm_names_the_lists_that_matched_from_level_3
  arguments: [2, '[]', '[]']

- name: A revision forgets its lists
  patches:
    - file: src/Replicated/Detection/Correlation.cs
      find: 'alarm = alarm.WithLists(Store.ListsOf(alarm.Id));'
      replace: ''
  test: IntelTests.An_alarm_names_the_lists_that_matched_from_level_3
  arguments: [3, '[a,b]', '[a,b,c]']

- name: A list never expires
  patches:
    - file: src/Replicated/Intel/IntelHandler.cs
      find: '!edit.More, edit.Expires'
      replace: '!edit.More'
  test: IntelTests.Entries_and_lists_expire

- name: Two updates of a list mix
  patches:
    - file: src/Replicated/Intel/IntelHandler.cs
      find: 'edit.Replaces != (before?.Revision ?? "")'
      replace: 'edit.Replaces is null'
  test: IntelTests.Concurrent_and_malformed_edits_are_rejected

- name: Lists are unbounded
  patches:
    - file: src/Replicated/Intel/IntelHandler.cs
      find: 'intel.Table.Summary.CheckRoom(edit.Name, after.Bytes)'
      replace: 'null'
  test: IntelTests.The_number_and_size_of_lists_are_limited

- name: A rule loses its list
  patches:
    - file: src/Replicated/Intel/IntelHandler.cs
      find: 'ListsOf(rule).Contains(edit.Name)'
      replace: 'false'
  test: IntelTests.A_rule_names_only_lists_that_exist

- name: A rule names a missing list
  patches:
    - file: src/Replicated/Rules/RulesHandler.cs
      find: 'request.Decided.Lists.Remove(IndicatorList.Any)'
      replace: '[]'
  test: IntelTests.A_rule_names_only_lists_that_exist

- name: An analyst blocks through a list
  patches:
    - file: src/Replicated/Intel/IntelHandler.cs
      find: 'automatic.Contains(rule.Definition)'
      replace: 'false'
  test: IntelTests.An_analyst_cannot_block_through_a_list

- name: Feed updates displace the history
  patches:
    - file: src/Replicated/Decisions/DecisionHistory.cs
      find: ' || counts.Sum() > 2 * ManyMost'
      replace: ''
  test: IntelTests.Routine_decisions_of_several_kinds_do_not_displace_a_rule_change_from_the_history

- name: Level 1 accepts listed_in
  patches:
    - file: src/RuleFiles/RuleFile.cs
      find: '"where.listed_in"'
      replace: 'null'
  test: IntelTests.Level_1_rejects_everything_about_lists

- name: Level 1 accepts indicators in examples
  patches:
    - file: src/RuleFiles/RuleFile.cs
      find: 'example.Indicators.Count > 0'
      replace: 'false'
  test: IntelTests.Level_1_rejects_everything_about_lists

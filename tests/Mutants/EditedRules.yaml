- name: An edit keeps state below level 4
  patches:
    - file: src/Replicated/Detection/Correlation.cs
      find: '_domain.Has(Feature.EditsKeepState) ?'
      replace: '_domain.Has(Feature.TypedFields) ?'
  test: RewordedRuleTests.An_edit_keeps_counts_if_the_key_is_unchanged

- name: An open alarm outlives a new severity
  patches:
    - file: src/Cep/Engine/EditedRules.cs
      find: ' && old.Definition.Severity == rule.Definition.Severity'
      replace: ''
  test: RewordedRuleTests.An_edit_keeps_counts_if_the_key_is_unchanged

- name: A moved step keeps its events
  patches:
    - file: src/Cep/Engine/EditedRules.cs
      find: '|| !known.Contains(step.Item)'
      replace: '|| known.Count > 0'
  test: RewordedRuleTests.A_step_can_be_edited_but_not_moved

- name: An edit leaves the end of learning where it was
  patches:
    - file: src/Cep/Engine/EngineSnapshot.cs
      find: 'learnsUntil += learnsLonger;'
      replace: 'learnsUntil += 0 * learnsLonger;'
  test: RewordedRuleTests.An_edit_keeps_learned_values_and_moves_the_end_of_learning

- name: A change of rules drops the pending revisions of open alarms
  patches:
    - file: src/Replicated/Detection/Correlation.cs
      find: '&& ChangedAlarms > 0)'
      replace: '&& ChangedAlarms < 0)'
  test: RewordedRuleTests.An_alarm_gets_its_pending_events_before_its_rule_is_replaced

# Defects in disabled rules and in exceptions with a condition.

- name: A condition suppresses all alarms
  patches:
    - file: src/Replicated/Alarms/AlarmTriage.cs
      find: ' && exception.Where is null'
      replace: ''
  test: TuningTests.Excepted_events_are_counted_and_hide_no_others

- name: Batches are counted instead of events
  patches:
    - file: src/Replicated/Alarms/AlarmTriage.cs
      find: 'Held + events'
      replace: 'Held + 1'
  test: TuningTests.Excepted_events_are_counted_and_hide_no_others

- name: An expired exception stays cached
  patches:
    - file: src/Replicated/Detection/ActiveTuning.cs
      find: ' && !(now >= _valid.Until)'
      replace: ''
  test: TuningTests.It_ends_by_time_or_by_decision
  arguments: [true, true]

- name: Members match disabled rules
  patches:
    - file: src/Replicated/Detection/ActiveTuning.cs
      find: 'off.ContainsKey'
      replace: '_ => false'
  test: TuningTests.It_ends_by_time_or_by_decision
  arguments: [false, false]

- name: Early matches outlast a switch
  patches:
    - file: src/Replicated/Preparation/PreparedBatches.cs
      find: ' || !used.IsPlain'
      replace: ''
  test: TuningTests.A_waiting_batch_is_matched_again_for_an_enabled_rule

- name: A disabled rule reports an absence
  patches:
    - file: src/Replicated/Detection/Correlation.cs
      find: 'IsDisabled(alarm.RuleId) && '
      replace: 'false && '
  test: TuningTests.A_wait_that_ends_while_its_rule_is_disabled_raises_nothing

- name: A disabled rule feeds a chain
  patches:
    - file: src/Replicated/Detection/Correlation.cs
      find: 'IsDisabled(alarm.RuleId) || '
      replace: ''
  test: TuningTests.A_wait_that_ends_while_its_rule_is_disabled_raises_nothing

- name: A switch outlasts its rule
  patches:
    - file: src/Replicated/Rules/RulesHandler.cs
      find: 'correlation.Switches.ForgetRemoved(correlation.Rules);'
      replace: ''
  test: TuningTests.A_switch_outlasts_a_new_version_but_not_a_removal

- name: A condition outlasts its rule
  patches:
    - file: src/Replicated/Rules/RulesHandler.cs
      find: '!kept.Contains(one.Rule)'
      replace: 'false'
  test: TuningTests.A_switch_outlasts_a_new_version_but_not_a_removal

- name: One rule has any number of conditions
  patches:
    - file: src/Replicated/Rules/TuningHandler.cs
      find: 'used + edit'
      replace: 'edit'
  test: TuningTests.Their_number_is_bounded

- name: A wrong time prolongs a switch
  patches:
    - file: src/Replicated/Detection/RuleSwitches.cs
      find: 'reset.Move(until)'
      replace: 'until'
  test: TuningTests.A_reset_of_time_moves_a_switch_back

- name: An analyst enables a block by an expiry
  patches:
    - file: src/Replicated/Rules/TuningHandler.cs
      find: ' || correlation.IsDisabled(rule.Id)'
      replace: ''
  test: TuningTests.It_needs_the_rights_for_editing_the_rule

- name: An analyst disables what a block counts
  patches:
    - file: src/Replicated/Rules/TuningHandler.cs
      find: 'rule.CountedRules()'
      replace: 'rule.CountedRules().Take(0)'
  test: TuningTests.It_needs_the_rights_for_editing_the_rule

- name: An exception ends under another rule
  patches:
    - file: src/Replicated/Rules/TuningHandler.cs
      find: ' && one.Rule == edit.Rules[0]'
      replace: ''
  test: TuningTests.It_needs_the_rights_for_editing_the_rule

- name: Triage ends a condition
  patches:
    - file: src/Replicated/Alarms/AlarmTriage.cs
      find: 'one => one.Number == action.Exception'
      replace: 'one => false'
  test: TuningTests.It_needs_the_rights_for_editing_the_rule

- name: Conditions exceed their limit
  patches:
    - file: src/Replicated/Rules/TuningHandler.cs
      find: 'triage.LimitError()'
      replace: 'null'
  test: TuningTests.Their_number_is_bounded

- name: Switches exceed their limit
  patches:
    - file: src/Replicated/Rules/TuningHandler.cs
      find: 'after.Count > most || '
      replace: ''
  test: TuningTests.Their_number_is_bounded

- name: Level 2 rejects an ordered expression
  patches:
    - file: src/Replicated/Rules/RulesHandler.cs
      find: 'context.ChecksAll'
      replace: 'context.IsStrict'
  test: TuningTests.Level_2_rejects_a_costly_expression_only_at_admission_and_a_deployed_one_stays

- name: A fixed end can lie in the past or far ahead
  patches:
    - file: src/Replicated/Rules/TuningHandler.cs
      find: '(span <= TimeSpan.Zero || span > AlarmAction.ExceptionMax)'
      replace: 'span == TimeSpan.MaxValue'
  test: TuningTests.A_fixed_end_does_not_depend_on_when_the_decision_is_applied

- name: Feature level 4 takes a fixed end
  patches:
    - file: src/Replicated/Rules/TuningHandler.cs
      find: 'edit is null || hasEndTimes ||'
      replace: 'edit is null || hasEndTimes || text.Length > 0 ||'
  test: TuningTests.A_fixed_end_does_not_depend_on_when_the_decision_is_applied

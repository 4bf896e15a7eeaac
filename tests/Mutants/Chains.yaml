# Defects in rules that count the alarms of other rules.

- name: A revision counts as an alarm
  patches:
    - file: src/Cep/Engine/AlarmPublisher.cs
      find: 'output.OnAlarm(AlarmMaker.Revise(alarm, State.Streams));'
      replace: 'Publish(AlarmMaker.Revise(alarm, State.Streams), alarm.Table.Rule, [alarm.Latest], output);'
  test: AlarmChainTests.Each_alarm_counts_once_and_its_events_are_the_evidence

- name: An alarm counts at the time of its first event
  patches:
    - file: src/Cep/Engine/AlarmPublisher.cs
      find: 'rule.Kind == RuleKind.Absence ? 0 : ^1'
      replace: '0'
  test: AlarmChainTests.Each_alarm_counts_once_and_its_events_are_the_evidence

- name: A suppressed alarm counts
  patches:
    - file: src/Cep/Engine/AlarmPublisher.cs
      find: ' || output.IsSuppressed(alarm)'
      replace: ''
  test: AlarmChainTests.A_suppressed_alarm_does_not_count

- name: Alarms count before all rules have seen the event
  patches:
    - file: src/Cep/Engine/CorrelationEngine.cs
      find: ' && match.Index != index'
      replace: ''
  test: AlarmChainTests.Alarms_count_after_all_rules_have_seen_the_event_and_before_the_next_one

- name: Alarms count only at the end of the batch
  patches:
    - file: src/Cep/Engine/CorrelationEngine.cs
      find: 'if (_publisher.Uncounted.Count > 0 && match.Index != index) CountAlarms(output);'
      replace: ''
  test: AlarmChainTests.Alarms_count_after_all_rules_have_seen_the_event_and_before_the_next_one

- name: The alarms of the last event wait for the next batch
  patches:
    - file: src/Cep/Engine/CorrelationEngine.cs
      find: "PublishFindings(output);\n        CountAlarms(output);"
      replace: 'PublishFindings(output);'
  test: AlarmChainTests.Alarms_count_after_all_rules_have_seen_the_event_and_before_the_next_one

- name: An alarm of unless counts at the time of its event
  patches:
    - file: src/Cep/Engine/AlarmPublisher.cs
      find: 'trigger.Time + WaitOf(rule)'
      replace: 'trigger.Time + (0 * WaitOf(rule))'
  test: AlarmChainTests.An_alarm_of_unless_counts_at_the_end_of_its_window_and_answers_a_rule_that_is_also_due

- name: Rules with unless become due in the order of the file
  patches:
    - file: src/Cep/Engine/CorrelationEngine.cs
      find: 'in _rules.ChainOrder'
      replace: 'in Enumerable.Range(0, tables.Length)'
  test: AlarmChainTests.An_alarm_of_unless_counts_at_the_end_of_its_window_and_answers_a_rule_that_is_also_due

- name: The alarms of unless wait for the next batch
  patches:
    - file: src/Cep/Engine/CorrelationEngine.cs
      find: "now, output);\n            CountAlarms(output);"
      replace: 'now, output);'
  test: AlarmChainTests.An_alarm_of_unless_counts_at_the_end_of_its_window_and_answers_a_rule_that_is_also_due

- name: Replayed alarms count with live ones
  patches:
    - file: src/Cep/Engine/CorrelationEngine.cs
      find: 'State.TableOf(rule, replaying)'
      replace: 'State.TableOf(rule, null)'
  test: AlarmChainTests.At_level_4_replayed_and_live_alarms_are_counted_separately

- name: A count of alarms ignores its condition
  patches:
    - file: src/Cep/AlarmPartCompiler.cs
      find: 'where(alarm) ? ValueOf(alarm, field, isNumber) : null'
      replace: 'ValueOf(alarm, field, isNumber)'
  test: AlarmChainTests.The_condition_of_a_rule_applies_except_to_steps_with_their_own_alarms_of

- name: A step ignores the condition of its rule
  patches:
    - file: src/Cep/AlarmPartCompiler.cs
      find: 'common!(alarm) && '
      replace: ''
  test: AlarmChainTests.The_condition_of_a_rule_applies_except_to_steps_with_their_own_alarms_of

- name: The condition of a rule applies to a step with its own alarms_of
  patches:
    - file: src/Cep/AlarmPartCompiler.cs
      find: 'step.AlarmsOf.Count > 0 ? pattern'
      replace: 'common is null ? pattern'
  test: AlarmChainTests.The_condition_of_a_rule_applies_except_to_steps_with_their_own_alarms_of

- name: A step takes the alarms of other steps
  patches:
    - file: src/Cep/AlarmPartCompiler.cs
      find: 'one.Rules.Contains(alarm.RuleId) && '
      replace: ''
  test: AlarmChainTests.A_step_takes_only_the_alarms_of_its_rules

- name: An alarm counts without a required key field
  patches:
    - file: src/Cep/AlarmPart.cs
      find: 'if (value.IsEmpty && !isOptional) return -1;'
      replace: ''
  test: AlarmChainTests.An_alarm_without_a_required_key_field_does_not_count

- name: The evidence is the earliest events
  patches:
    - file: src/Cep/AlarmEvidence.cs
      find: 'alarm.Events[earlier..]'
      replace: 'alarm.Events[..^earlier]'
  test: AlarmChainTests.The_evidence_has_the_latest_events_once_and_the_edges_of_all

- name: An event of two alarms is listed twice
  patches:
    - file: src/Cep/Alarms/AlarmMaker.cs
      find: 'events = [.. events.Distinct()];'
      replace: ''
  test: AlarmChainTests.The_evidence_has_the_latest_events_once_and_the_edges_of_all

- name: An alarm has only the edge of its last event
  patches:
    - file: src/Cep/Alarms/AlarmMaker.cs
      find: 'names.UnionWith(namesOfAlarm(evidence));'
      replace: 'names.Add(name(streams[item.Stream]));'
  test: AlarmChainTests.The_evidence_has_the_latest_events_once_and_the_edges_of_all

- name: The first event of a counted alarm is forgotten
  patches:
    - file: src/Cep/Alarms/AlarmMaker.cs
      find: 'First = FirstOf(window, streams),'
      replace: 'First = window[0].Time,'
  test: AlarmChainTests.Each_alarm_counts_once_and_its_events_are_the_evidence

- name: A snapshot merges the alarms of one stream
  patches:
    - file: src/Cep/Engine/EngineSnapshot.cs
      find: 'Alarm: state.Streams.EvidenceOf(entry.Number)?.Id)'
      replace: 'Alarm: state.Streams.EvidenceOf(entry.Number)?.Id * 0)'
  test: AlarmChainTests.Restored_engines_have_the_same_alarms_and_state

- name: A reused number keeps its evidence
  patches:
    - file: src/Cep/StreamTable.cs
      find: '_evidence.Keys.Where(number => !used[number])'
      replace: '_evidence.Keys.Take(0)'
  test: AlarmChainTests.Restored_engines_have_the_same_alarms_and_state

- name: Rules without alarms_of write the snapshot version of level 2
  patches:
    - file: src/Cep/Engine/EngineSnapshot.cs
      find: 'rules.HaveChains ? WithEvidence : Version'
      replace: 'WithEvidence'
  test: AlarmChainTests.Only_rules_that_count_alarms_change_the_snapshot_version

- name: The digest of a rule omits alarms_of
  patches:
    - file: src/Cep/Rule.cs
      find: 'WriteTexts(bytes, definition.AlarmsOf);'
      replace: ''
  test: AlarmChainTests.A_rule_that_counts_other_alarms_starts_without_state

- name: A rule counts a rule that does not exist
  patches:
    - file: src/Cep/Compiling/RuleSetCompiler.cs
      find: 'if (!isPartial) chains.CheckIds(found);'
      replace: ''
  test: AlarmChainTests.A_wrong_chain_is_rejected
  arguments: ['a:gone', "'a' counts the alarms of 'gone', which is not in the rule set"]

- name: A rule counts its own alarms
  patches:
    - file: src/Cep/RuleChains.cs
      find: "        CheckCycles(errors);\n"
      replace: ''
  test: AlarmChainTests.A_wrong_chain_is_rejected
  arguments: ['a:a', "'a' cannot count its own alarms"]

- name: A chain is one rule too deep
  patches:
    - file: src/Cep/RuleChains.cs
      find: 'RuleDefinition.ChainDepthMax + 1'
      replace: 'RuleDefinition.ChainDepthMax + 2'
  test: AlarmChainTests.The_depth_is_limited

- name: An alarm reaches one rule too many
  patches:
    - file: src/Cep/RuleChains.cs
      find: 'work[rule] <= Most'
      replace: 'work[rule] <= Most + 1'
  test: AlarmChainTests.The_work_per_alarm_is_limited

- name: Unless does not start a sequence over
  patches:
    - file: src/Cep/Definitions/WindowTest.cs
      find: 'IsOfStep(counts.Length)'
      replace: 'IsOfStep(counts.Length + 1)'
  test: RuleKindTests.Unless_starts_a_sequence_over

# It shows only if a core restores a snapshot with a counted alarm, and so proves that the scenario does that.
- name: A restored core forgets the evidence of counted alarms
  patches:
    - file: src/Cep/Engine/EngineSnapshot.cs
      find: 'foreach (var (number, one) in evidence) state.Streams.SetEvidence(number, one);'
      replace: ''
  scenario: Chains
  replicas: 4
  violates: [EqualAlarms, EqualState]
  seed: 29

- name: A step ignores its own window
  patches:
    - file: src/Cep/Definitions/WithOwnWindows.cs
      find: ' && items[first].Time > items[i].Time - (step.WindowSeconds * Second)'
      replace: ''
  test: CorrelationTests.A_nested_count_has_its_own_timespan_and_groups

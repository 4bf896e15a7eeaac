# Defects in the eviction of triage state.

- name: A closed alarm outlasts its case
  patches:
    - file: src/Replicated/Alarms/AlarmTriage.cs
      find: '(isClosed || isWithdrawn) &&'
      replace: 'isWithdrawn &&'
  test: AlarmTriageTests.A_closed_alarm_is_evicted_with_its_case_and_returns_only_if_the_attack_continues

- name: A late revision brings back an evicted alarm
  patches:
    - file: src/Replicated/Alarms/AlarmTriage.cs
      find: 'alarm.Revision > 1 && TimeOf'
      replace: 'alarm.Revision < 0 && TimeOf'
  test: AlarmTriageTests.A_closed_alarm_is_evicted_with_its_case_and_returns_only_if_the_attack_continues

- name: An alarm that must stay closed is evicted first
  patches:
    - file: src/Replicated/Alarms/AlarmTriage.cs
      find: 'one.Value.ClosedUntil > _now'
      replace: 'one.Value.ClosedUntil < _now'
  test: AlarmTriageTests.A_closed_alarm_is_evicted_with_its_case_and_returns_only_if_the_attack_continues

- name: Level 4 evicts closed alarms
  patches:
    - file: src/Replicated/Alarms/AlarmTriage.cs
      find: 'domain?.Has(Feature.LastingTriage)'
      replace: 'domain?.Has(Feature.TimeReset)'
  test: AlarmTriageTests.Level_4_evicts_only_the_case_of_a_closed_alarm

- name: A backdated line closes an alarm that was on time
  patches:
    - file: src/Replicated/Alarms/WithdrawnAlarms.cs
      find: 'LateSeconds = lateSeconds'
      replace: 'LateSeconds = lateSeconds + 1'
  test: LateAlarmTests.A_refutation_closes_only_an_alarm_that_was_late

- name: A withdrawal needs no stored alarm
  patches:
    - file: src/Replicated/Detection/Correlation.cs
      find: 'if (Store.Has(alarm.Id)) WithdrawnAlarms'
      replace: 'WithdrawnAlarms'
  test: LateAlarmTests.The_withdrawal_of_an_alarm_that_is_not_stored_is_dropped

- name: An attack that is over causes a block
  patches:
    - file: src/Replicated/Commands/Reactions.cs
      find: '!alarm.CanReact || '
      replace: ''
  test: LateAlarmTests.An_attack_that_is_over_blocks_nothing_until_it_goes_on

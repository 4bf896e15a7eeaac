# Defects in the runs of scheduled searches (J1 to J5).

- name: One core confirms a run
  patches:
    - file: src/Replicated/Schedules/AgreedSchedules.cs
      find: '== part) >= _domain.Quorums.OneCorrect'
      replace: '== part) >= _domain.Quorums.Faults'
  scenario: Schedules
  replicas: 4
  violates: [EventsOnce]
  seed: 6

- name: A core votes twice on a run
  patches:
    - file: src/Replicated/Schedules/AgreedSchedules.cs
      find: 'if (votes.Exists(earlier => earlier.Core == core)) return rule;'
      replace: ''
  test: ScheduleVotingTests.A_faulty_core_beside_one_with_a_gap_can_neither_forge_nor_suppress_a_result

- name: A warden votes on a run
  patches:
    - file: src/Replicated/Schedules/AgreedSchedules.cs
      find: 'post.IsFromWarden || '
      replace: ''
  test: ScheduleVotingTests.A_faulty_core_beside_one_with_a_gap_can_neither_forge_nor_suppress_a_result

- name: A part is confirmed by the hash that it claims
  patches:
    - file: src/Replicated/Schedules/ScheduleVote.cs
      find: ':{HashOf(Part)}'
      replace: ''
  test: ScheduleVotingTests.A_part_counts_only_with_the_same_bytes

- name: Votes of two epochs add up
  patches:
    - file: src/Replicated/Schedules/AgreedSchedules.cs
      find: 'vote.Epoch == _domain.Epoch'
      replace: 'vote.Epoch <= _domain.Epoch'
  test: ScheduleVotingTests.Votes_of_an_earlier_epoch_do_not_count_and_the_run_continues

- name: A run fails while it can still be confirmed
  patches:
    - file: src/Replicated/Schedules/ScheduleState.cs
      find: 'Votes.Count) >= quorums.OneCorrect'
      replace: 'Votes.Count) > quorums.OneCorrect'
  test: ScheduleVotingTests.A_faulty_core_beside_one_with_a_gap_can_neither_forge_nor_suppress_a_result

- name: One core names the cause of a failure
  patches:
    - file: src/Replicated/Schedules/ScheduleState.cs
      find: 'same.Value >= quorums.OneCorrect'
      replace: 'same.Value >= quorums.Faults'
  test: ScheduleVotingTests.A_run_fails_when_no_result_can_be_confirmed_and_names_a_cause_that_two_cores_state

- name: A run waits for ever
  patches:
    - file: src/Replicated/Schedules/AgreedSchedules.cs
      find: 'Intervals = run.Intervals - 1'
      replace: 'Intervals = run.Intervals'
  test: ScheduleVotingTests.An_outage_does_not_fail_a_run_but_silence_does

- name: Each missed period gets a run
  patches:
    - file: src/Replicated/Schedules/AgreedSchedules.cs
      find: '((1 + ((now - rule.Due) / period)) * period)'
      replace: 'period'
  test: ScheduledAlarmTests.A_run_covers_its_range_and_all_that_has_arrived_since_the_last_one

- name: A run misses late events
  patches:
    - file: src/Mis.Core/Schedules/ArchiveSearcher.cs
      find: 'archive.Scan(arrived with { '
      replace: 'archive.Scan(arrived with { Since = run.Since, '
  test: ScheduledAlarmTests.A_run_covers_its_range_and_all_that_has_arrived_since_the_last_one

- name: A rule waits for the wrong time after a reset
  patches:
    - file: src/Replicated/Schedules/AgreedSchedules.cs
      find: 'Due = reset.To, '
      replace: ''
  test: ScheduleVotingTests.After_a_reset_of_time_the_rule_runs_at_once

- name: A core with a gap votes
  patches:
    - file: src/Mis.Core/Schedules/ArchiveSearcher.cs
      find: 'gap.Events != 0'
      replace: 'gap.Events == 0'
  test: ScheduleVotingTests.Only_a_gap_in_the_range_makes_a_core_abstain

- name: A restored core searches with other versions
  patches:
    - file: src/Replicated/Schedules/AgreedSchedules.cs
      find: 'run.Time) == run.Versions'
      replace: 'run.Time).Length == run.Versions.Length'
  test: ScheduleVotingTests.A_run_keeps_its_inputs_and_begins_anew_if_the_cores_have_lost_them

- name: Overlapping runs count an event again
  patches:
    - file: src/Cep/Schedules/ScheduledAlarms.cs
      find: 'one.Place <= counted'
      replace: 'one.Place < counted'
  test: ScheduledAlarmTests.Overlapping_runs_revise_one_alarm_and_count_each_event_once

- name: A row lacks the channels of its group
  patches:
    - file: src/Query/Stages/Parsing/OriginTrace.cs
      find: 'own.WithChannelsOf(group)'
      replace: 'own'
  test: ScheduledAlarmTests.An_alarm_has_the_channels_of_all_events_that_had_an_effect_on_its_row

- name: An analyst blocks through the list of a scheduled rule
  patches:
    - file: src/Replicated/Intel/IntelHandler.cs
      find: 'search.Lists.Concat(search.Lookups)'
      replace: 'search.Lists.Concat(search.Lists)'
  test: ScheduledBlockTests.Only_an_operator_edits_a_list_that_leads_to_blocks_and_nobody_removes_it

- name: An analyst removes the rule whose table leads to blocks
  patches:
    - file: src/Replicated/Commands/Reactions.cs
      find: '.Concat(changes.Removed)'
      replace: ''
  test: ScheduledBlockTests.Only_an_operator_changes_the_rule_whose_table_leads_to_blocks

- name: An analyst disables the rule whose table leads to blocks
  patches:
    - file: src/Replicated/Rules/TuningHandler.cs
      find: 'rule.Schedule?.Into is not null'
      replace: 'rule.Schedule?.Into is ""'
  test: ScheduledBlockTests.Only_an_operator_tunes_the_rule_whose_table_leads_to_blocks

- name: A search over old logs raises a live alarm
  patches:
    - file: src/Cep/Schedules/ScheduledAlarms.cs
      find: 'Replayed = key.IsReplayed,'
      replace: ''
  test: ScheduledBlockTests.Replayed_events_raise_a_replayed_alarm_which_hides_no_live_one

- name: A row without events causes a block
  patches:
    - file: src/Replicated/Schedules/RunEffects.cs
      find: '!LeadsToBlocks(rule.Id)'
      replace: '!LeadsToBlocks("")'
  test: ScheduledBlockTests.A_row_without_events_causes_no_block

- name: The policy acts on a row without events
  patches:
    - file: src/Replicated/Detection/AlarmEffects.cs
      find: 'alarm.Replayed || isUntraced'
      replace: 'alarm.Replayed && isUntraced'
  test: ScheduledBlockTests.The_policy_only_simulates_for_a_row_without_events

- name: A run that has waited loses its range
  patches:
    - file: src/Replicated/Schedules/RunEffects.cs
      find: 'Cursor = rule.Cursor, '
      replace: ''
  test: ScheduleRangeTests.The_next_run_makes_up_for_a_failure_that_the_search_has_not_caused

- name: The range of failed runs grows without limit
  patches:
    - file: src/Replicated/Schedules/RunEffects.cs
      find: 'rule.MissedRuns + 1'
      replace: 'rule.MissedRuns'
  test: ScheduleRangeTests.The_range_of_failed_runs_does_not_grow_without_limit

- name: A core votes although new events are deleted
  patches:
    - file: src/Mis.Core/Schedules/ArchiveSearcher.cs
      find: 'new SearchQuestion(newAfter + 1, '
      replace: 'new SearchQuestion(Math.Max(newAfter + 1, range.First), '
  test: ScheduleRangeTests.A_core_has_no_result_if_its_archive_begins_after_the_previous_run

- name: A run searches events that are about to expire
  patches:
    - file: src/Mis.Core/Schedules/ArchiveSearcher.cs
      find: '(days * 24L) - 1'
      replace: 'days * 24L'
  test: ScheduleRangeTests.A_run_ignores_the_events_that_another_core_may_have_deleted

- name: A missing table waits for the period of its rule
  patches:
    - file: src/Replicated/Schedules/AgreedSchedules.cs
      find: 'is null && !hasFailed'
      replace: 'is null && hasFailed'
  test: ScheduleRangeTests.A_removed_table_is_filled_at_once_and_its_reader_misses_nothing

- name: A rule waits silently for a disabled one
  patches:
    - file: src/Replicated/Schedules/AgreedSchedules.cs
      find: 'IsDisabled(next.Definition.Id)'
      replace: 'IsDisabled("")'
  test: ScheduleRangeTests.A_run_fails_if_the_rule_that_must_fill_its_table_is_disabled

- name: A new severity continues a scheduled alarm
  patches:
    - file: src/Replicated/Schedules/AgreedSchedules.cs
      find: '{(int)search.Definition.Severity} '
      replace: ''
  test: ScheduledAlarmTests.A_new_version_or_severity_starts_new_alarms

- name: A restricted reader sees the values of a table
  patches:
    - file: src/Cep/Schedules/ScheduledAlarms.cs
      find: 'own.Concat(run.Channels)'
      replace: 'own'
  test: ScheduledAlarmTests.An_alarm_has_all_channels_if_its_search_has_a_lookup

- name: An alarm from old logs hides live events from other rules
  patches:
    - file: src/Cep/Schedules/ScheduledAlarms.cs
      find: 'BecameLive = before.IsReplayed && !isReplayed'
      replace: 'BecameLive = false'
  test: ScheduledBlockTests.Replayed_events_raise_a_replayed_alarm_which_hides_no_live_one

- name: A late period ends at the run
  patches:
    - file: src/Cep/Schedules/ScheduledSearch.cs
      find: 'age == 0 ? long.MaxValue : end'
      replace: 'long.MaxValue'
  test: LatePeriodTests.Events_that_are_hours_apart_do_not_add_up_because_they_arrive_together

- name: A late attack joins a later alarm of its key
  patches:
    - file: src/Cep/Schedules/ScheduledAlarms.cs
      find: '(row.LastAge == 0 || known'
      replace: '(row.LastAge >= 0 || known'
  test: LatePeriodTests.Each_attack_of_a_backlog_has_one_alarm_in_any_order_of_delivery

- name: A run with too many keys does not report the rest
  patches:
    - file: src/Replicated/Schedules/RunEffects.cs
      find: 'if (result.KeysLeftOut > 0) rule'
      replace: 'if (result.KeysLeftOut < 0) rule'
  test: ScheduledAlarmTests.Too_many_keys_raise_the_first_alarms_and_one_whose_revisions_become_rare

- name: A run with too many keys raises alarms at feature level 4
  patches:
    - file: src/Cep/Schedules/ScheduledSearch.cs
      find: ' || !inputs.Context.IsByEventTime'
      replace: ''
  test: ScheduledAlarmTests.Too_many_keys_raise_the_first_alarms_and_one_whose_revisions_become_rare

# Rules count events at their own times, in any order of arrival.
- name: Rules count at arrival
  patches:
    - file: src/Cep/Engine/CorrelationEngine.cs
      find: '_limits.CountsByArrival ? match.Arrival : match.Time'
      replace: 'match.Arrival'
  test: LateEventTests.Mistakes_on_twelve_days_that_arrive_together_raise_nothing
- name: Level 4 counts at event time
  patches:
    - file: src/Cep/Engine/CorrelationEngine.cs
      find: '_limits.CountsByArrival ? match.Arrival : match.Time'
      replace: 'match.Time'
  test: LateEventTests.Feature_level_4_counts_at_arrival
- name: A late event completes no later window
  patches:
    - file: src/Cep/Engine/TimeCounting.cs
      find: ' || _scan.HasWindowWith(rule, history.Items, place)'
      replace: ''
  test: DeliveryOrderTests.Every_delivery_raises_the_alarms_of_the_ordered_log
- name: An event that extends an attack reaches no later alarm
  patches:
    - file: src/Cep/Engine/TimeCounting.cs
      find: 'next.Trigger.Time <= reach'
      replace: 'next.Trigger.Time > reach'
  test: LateEventTests.An_event_between_two_attacks_merges_them_after_their_events_were_evicted
- name: A broken sequence keeps its alarm
  patches:
    - file: src/Cep/Engine/AlarmRevision.cs
      find: 'rule.KeepsAllEvents && mayRefute'
      replace: 'rule.KeepsAllEvents && !mayRefute'
  test: LateEventTests.A_late_event_that_breaks_a_sequence_withdraws_its_alarm
- name: An event that is too late withdraws an alarm
  patches:
    - file: src/Cep/Engine/TimeCounting.cs
      find: '_revision.End(history, !entry.IsTooLate, output)'
      replace: '_revision.End(history, true, output)'
  test: LateEventTests.An_event_that_is_too_late_is_counted_and_withdraws_nothing
- name: Eviction withdraws an alarm
  patches:
    - file: src/Cep/Engine/AlarmRevision.cs
      find: '!derived.Contains((alarm.Trigger.Time, alarm.Latest.Time))'
      replace: 'derived.Count < 0'
  test: LateEventTests.An_alarm_whose_events_were_evicted_is_not_withdrawn
- name: Eviction follows timestamps
  patches:
    - file: src/Cep/Engine/CorrelationEngine.cs
      find: 'item.ArrivedAt(Math.Min(arrival, LatestTime))'
      replace: 'item.ArrivedAt(Math.Min(arrival, item.Time))'
  test: LateEventTests.Current_timestamps_do_not_evict_an_attack_that_arrived_after_them
- name: A full key drops the backlog first
  patches:
    - file: src/Cep/Timeline/KeyHistory.cs
      find: ' && (old.Time <= time - window || old.Time >= time + window)'
      replace: ' && time > 0'
  test: LateEventTests.A_full_key_keeps_the_window_of_a_backlog
- name: A late event does not wait for its answer
  patches:
    - file: src/Cep/KeyTable.cs
      find: 'Math.Max(waiting.Time, waiting.Arrival - '
      replace: 'Math.Min(waiting.Time, waiting.Arrival - '
  test: LateEventTests.A_late_event_gives_its_answer_time_to_arrive
- name: An answer ends a wait of its second that reached an edge after it
  patches:
    - file: src/Cep/KeyWindow.cs
      find: 'item.WinsAnswerTieWith(_items[place])'
      replace: 'item.Time < _items[place].Time'
  test: AnswerOrderTests.An_answer_ends_only_the_waits_that_reached_an_edge_before_it
- name: A waiting event forgets when it reached its edge
  patches:
    - file: src/Cep/Engine/TimeCounting.cs
      find: 'item.WaitingFrom(alarms.Now)'
      replace: 'item.ArrivedAt(alarms.Now)'
  test: AnswerOrderTests.An_answer_ends_only_the_waits_that_reached_an_edge_before_it
- name: A counted alarm waits or answers in the order of delivery
  patches:
    - file: src/Cep/Engine/CorrelationEngine.cs
      find: 'last.Delay > 0'
      replace: 'last.Delay < 0'
  test: AnswerOrderTests.A_counted_alarm_has_the_place_of_its_event
- name: An alarm that is raised again has the same ID
  patches:
    - file: src/Cep/Engine/AlarmRevision.cs
      find: '++alarms.State.Serial'
      replace: 'alarms.State.Serial'
  test: DeliveryOrderTests.Every_delivery_raises_the_alarms_of_the_ordered_log
- name: A moved alarm counts at its former time
  patches:
    - file: src/Cep/Engine/AlarmPublisher.cs
      find: 'if (output.IsSuppressed(moved)) return;'
      replace: 'if (!output.IsSuppressed(moved)) return;'
  test: DeliveryOrderTests.Every_delivery_raises_the_alarms_of_the_ordered_log
- name: A revision keeps the lateness of the one before
  patches:
    - file: src/Cep/Engine/AlarmPublisher.cs
      find: 'alarm.Timing = TimingOf(alarm.Table.Rule, alarm.Latest);'
      replace: ''
  test: LateEventTests.An_alarm_says_how_late_it_is_until_the_attack_goes_on
- name: A live event leaves an alarm silent
  patches:
    - file: src/Cep/OpenAlarm.cs
      find: 'IsReplayed &= item.IsReplayed || Table.Edge is not null;'
      replace: ''
  test: LateEventTests.An_import_counts_with_live_events_and_is_silent_only_alone
- name: Late events miss the alarms near them
  patches:
    - file: src/Cep/Engine/TimeCounting.cs
      find: 'IsNearAlarm(entry.Newest, item.Time) || '
      replace: '!IsNearAlarm(entry.Newest, item.Time) && '
  scenario: Late
  replicas: 4
  violates: [DeliveryOrder]
  seed: 0
- name: The wait for a scheduled run makes the alarms that count it late
  patches:
    - file: src/Cep/Engine/AlarmPublisher.cs
      find: 'Now - ScheduleDelay'
      replace: 'Now'
  test: ScheduledBlockTests.The_wait_for_a_run_does_not_end_an_attack
- name: A closed alarm absorbs an open one
  patches:
    - file: src/Cep/Engine/AlarmRevision.cs
      find: '(output.IsClosed(owner.Id), '
      replace: '('
  test: LateEventTests.A_closed_alarm_does_not_absorb_an_open_one
- name: A full key drops an event that waits
  patches:
    - file: src/Cep/Timeline/KeyHistory.cs
      find: '!(waits && old.IsWaiting)'
      replace: '!(waits && old.IsOverdue)'
  test: LateEventTests.The_answers_of_a_backlog_do_not_displace_an_event_that_waits
- name: An import from the future ends the deadlines of a live case
  patches:
    - file: src/Cep/Engine/CorrelationEngine.cs
      find: 'if (!_limits.CountsByArrival) time = Math.Min(time, LatestTime);'
      replace: ''
  test: LateProcessTests.An_import_in_the_wrong_zone_does_not_end_the_deadline_of_a_live_case
- name: Missed runs keep all their late periods
  patches:
    - file: src/Cep/Schedules/LatePeriods.cs
      find: 'missedRuns - 1, 0, 16'
      replace: 'missedRuns - 1, 0, 0'
  test: LatePeriodTests.Runs_that_keep_missing_their_time_limit_give_up_late_periods
- name: The correction of a clock splits an attack
  patches:
    - file: src/Cep/Engine/CorrelationEngine.cs
      find: 'match.CorrectedSeconds > 0'
      replace: 'match.CorrectedSeconds < 0'
  test: LateEventTests.The_correction_of_a_clock_does_not_split_an_attack
- name: A probe takes late events in the order of arrival
  patches:
    - file: src/Cep/Probes/ProbeBacklog.cs
      find: '_held.OrderBy(entry => entry.Time)'
      replace: '_held'
  test: ProbeTableTests.A_shuffled_backlog_raises_the_alerts_of_the_live_log

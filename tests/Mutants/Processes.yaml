# Defects in processes.

- name: A met precedence is violated
  patches:
    - file: src/Cep/Processes/GoalTable.cs
      find: ' && state == Clear'
      replace: ''
  test: ProcessPropertyTests.Findings_equal_those_of_the_reference

- name: A deadlock is an end
  patches:
    - file: src/Cep/Processes/NetAutomaton.cs
      find: '(isFinal, hasEnded)'
      replace: '(isFinal || hasEnded, hasEnded)'
  test: ProcessTests.A_deadlock_is_not_an_end

- name: A case can end without its response
  patches:
    - file: src/Cep/Processes/GoalTable.cs
      find: 'endsInstance && IsWaiting(next) ? Over : next'
      replace: 'next'
  test: ProcessPropertyTests.Findings_equal_those_of_the_reference

- name: A limit is one too low
  patches:
    - file: src/Cep/Processes/GoalTable.cs
      find: 'state == Goal.Count'
      replace: 'state == Goal.Count - 1'
  test: ProcessPropertyTests.Findings_equal_those_of_the_reference

- name: A prohibition is never lifted
  patches:
    - file: src/Cep/Processes/GoalTable.cs
      find: '_until => Clear'
      replace: '_until => state'
  test: ProcessPropertyTests.Findings_equal_those_of_the_reference

- name: People are compared in one order only
  patches:
    - file: src/Cep/Instances/InstanceMonitor.cs
      find: '? rules.Activity : -1'
      replace: '? -1 : -1'
  test: ProcessPropertyTests.Findings_equal_those_of_the_reference

- name: Everything is inevitable in an endless net
  patches:
    - file: src/Cep/Processes/GoalTable.cs
      find: ' && net.ReachesEnd(pair / States)'
      replace: ''
  test: ProcessPropertyTests.Findings_equal_those_of_the_reference

- name: The horizon is one too short
  patches:
    - file: src/Cep/Instances/InstanceMonitor.cs
      find: 'steps <= one'
      replace: 'steps < one'
  test: ProcessPropertyTests.Findings_equal_those_of_the_reference

- name: Silent transitions never fire
  patches:
    - file: src/Cep/Processes/NetAutomaton.cs
      find: 'activity == MarkingGraph.Silent &&'
      replace: 'false &&'
  test: ProcessPropertyTests.Findings_equal_those_of_the_reference

- name: A deviating case stays where it is
  patches:
    - file: src/Cep/Processes/NetAutomaton.cs
      find: '(short)~target'
      replace: '(short)~state'
  test: ProcessPropertyTests.Findings_equal_those_of_the_reference

- name: Every deviation raises an alarm
  patches:
    - file: src/Cep/Instances/InstanceMonitor.cs
      find: 'InstanceMarks.Deviated | '
      replace: ''
  test: ProcessPropertyTests.Findings_equal_those_of_the_reference

- name: A prediction that comes true is withdrawn
  patches:
    - file: src/Cep/Instances/InstanceMonitor.cs
      find: 'isViolated: true'
      replace: 'isViolated: false'
  test: ProcessPropertyTests.Findings_equal_those_of_the_reference

- name: A repeatable activity proves the start
  patches:
    - file: src/Cep/Processes/NetAutomaton.cs
      find: ' && !isAllowedLater'
      replace: ''
  test: ProcessPropertyTests.Joining_midway_invents_no_deviation_or_violation

- name: A repeated activity postpones the deadline
  patches:
    - file: src/Cep/Instances/InstanceMonitor.cs
      find: ' && !rules.IsWaiting(before.Goals[goal])'
      replace: ''
  test: ProcessTests.A_deadline_counts_from_the_first_unanswered_activity

- name: Timers ignore held events
  patches:
    - file: src/Cep/Instances/ProcessEngine.cs
      find: 'one.Held is null && '
      replace: ''
  test: ProcessTests.A_held_response_meets_its_deadline

- name: Replayed events join live cases
  patches:
    - file: src/Cep/Instances/ProcessEngine.cs
      find: 'isReplayed ? process.TableOf(edge) : '
      replace: ''
  test: ProcessTests.At_level_4_replayed_cases_follow_the_lines_of_their_edge

- name: Expiry leaves predictions open
  patches:
    - file: src/Cep/Instances/InstanceMonitor.cs
      find: 'WithdrawAll(Expiry);'
      replace: ''
  test: ProcessTests.Expiry_withdraws_predictions

- name: Eviction leaves predictions open
  patches:
    - file: src/Cep/Instances/ProcessEngine.cs
      find: 'monitor.WithdrawAll(one.Last);'
      replace: ''
  test: ProcessTests.A_flood_evicts_only_cases_of_its_edge_and_finished_ones_first

- name: Edges have no share of their own
  patches:
    - file: src/Cep/Instances/InstanceEviction.cs
      find: 'one => one.Owner'
      replace: 'one => 0'
  test: ProcessTests.A_flood_evicts_only_cases_of_its_edge_and_finished_ones_first

- name: Grace swaps the events of one edge
  patches:
    - file: src/Cep/Instances/GraceOrder.cs
      find: 'IsSameStream(held[i], held[at]) || '
      replace: ''
  test: ProcessTests.Grace_is_limited

- name: Grace swaps nothing
  patches:
    - file: src/Cep/Instances/GraceOrder.cs
      find: '= hasChoice ?'
      replace: '= false ?'
  test: ProcessTests.Grace_is_limited

- name: Old cases misread the new activities
  patches:
    - file: src/Cep/Instances/ProcessMigration.cs
      find: 'version.MapFrom(next.Model);'
      replace: ''
  test: ProcessPropertyTests.A_restore_at_any_point_changes_nothing_and_every_prediction_is_settled_once

- name: A restore forgets when to release events
  patches:
    - file: src/Cep/Instances/ProcessSnapshot.cs
      find: 'Hold(one, one.Release)'
      replace: 'Hold(one, 0)'
  test: ProcessPropertyTests.A_restore_at_any_point_changes_nothing_and_every_prediction_is_settled_once

- name: Other rules count predictions
  patches:
    - file: src/Cep/Engine/CorrelationEngine.cs
      find: 'found.Process!.IsPrediction || '
      replace: ''
  test: ProcessTests.Other_rules_count_no_predictions

- name: Level 1 accepts processes
  patches:
    - file: src/RuleFiles/RuleFile.cs
      find: '{ Definition.Process: not null } => "process",'
      replace: ''
  test: ProcessRuleTests.Processes_need_level_2

- name: Predictions run reactions
  patches:
    - file: src/Replicated/Commands/Reactions.cs
      find: 'Kind: not ProcessFindingKind.Violated'
      replace: 'IsWithdrawn: true'
  test: ProcessRuleTests.Only_a_violation_runs_the_reaction

- name: A withdrawn prediction stays open
  patches:
    - file: src/Replicated/Detection/Correlation.cs
      find: 'isStored && isWithdrawn'
      replace: 'false'
  test: ProcessRuleTests.Removing_the_rule_closes_its_predictions_and_their_incidents

- name: Withdrawals displace the work of people
  patches:
    - file: src/Replicated/Alarms/AlarmTriage.cs
      find: '_withdrawn.Count > 0'
      replace: 'false'
  test: ProcessRuleTests.A_flood_of_withdrawals_reopens_nothing

- name: A backlog misses its deadlines
  patches:
    - file: src/Cep/Instances/InstanceRevision.cs
      find: 'one.Lag = lag;'
      replace: 'one.Lag = 0;'
  test: LateProcessTests.A_backlog_has_as_long_for_its_response_as_a_live_log

- name: An old event postpones deadlines
  patches:
    - file: src/Cep/Instances/InstanceRevision.cs
      find: 'item.Time >= one.Last) one.Lag'
      replace: 'item.Count > 0) one.Lag'
  test: LateProcessTests.An_older_event_postpones_no_deadline

- name: Late events do not wait
  patches:
    - file: src/Cep/Instances/ProcessEngine.cs
      find: 'item.Arrived + LateWait'
      replace: 'item.Arrived + (0 * LateWait)'
  test: LateProcessTests.A_shuffled_batch_raises_nothing

- name: A late response meets no deadline
  patches:
    - file: src/Cep/Instances/InstanceRevision.cs
      find: 'item.Time < history.Passed || '
      replace: ''
  test: LateProcessTests.A_late_response_withdraws_the_violation_also_from_rules_that_count_it

- name: Cases follow the order of arrival
  patches:
    - file: src/Cep/Instances/GraceOrder.cs
      find: 'events[i].Time > item.Time || '
      replace: ''
  test: ProcessPropertyTests.Every_delivery_leaves_the_findings_of_the_live_log

- name: A revised case forgets the timers that have fired
  patches:
    - file: src/Cep/Instances/InstanceRevision.cs
      find: 'monitor.PassTime(history.Passed);'
      replace: ''
  test: LateProcessTests.A_late_event_that_is_no_response_leaves_the_violation

- name: A revised case counts twice
  patches:
    - file: src/Cep/Instances/InstanceRevision.cs
      find: 'history.Ended.Append(one.Marks)'
      replace: 'history.Ended'
  test: ProcessPropertyTests.Every_delivery_leaves_the_findings_of_the_live_log

- name: A backdated event withdraws any finding
  patches:
    - file: src/Cep/Instances/InstanceRevision.cs
      find: 'past.Raised > CorrelationLimits.LatenessMax'
      replace: 'past.Raised < 0'
  test: LateProcessTests.A_backdated_event_does_not_withdraw_an_old_alarm

- name: An expired case is forgotten at once
  patches:
    - file: src/Cep/Instances/InstanceMonitor.cs
      find: 'Expiry + CorrelationLimits.LatenessMax'
      replace: 'Expiry'
  test: LateProcessTests.A_late_event_continues_an_expired_case

- name: A history grows without limit
  patches:
    - file: src/Cep/Instances/InstanceRevision.cs
      find: 'if (one.History is { IsTooLong: true }) one.History = null;'
      replace: ''
  test: LateProcessTests.A_long_case_counts_late_events_as_they_arrive_and_the_next_case_is_exact_again

- name: Timestamps choose the cases to evict
  patches:
    - file: src/Cep/Instances/InstanceEviction.cs
      find: 'one.Last + one.Lag'
      replace: 'one.Last'
  test: LateProcessTests.Eviction_follows_arrival

- name: A live event leaves a case silent
  patches:
    - file: src/Cep/Instances/InstanceMonitor.cs
      find: 'item.IsReplayed && (one.Count == 0 ||'
      replace: '(item.IsReplayed ||'
  test: LateProcessTests.Replayed_and_live_events_form_one_case

- name: An upgrade ends replayed cases
  patches:
    - file: src/Cep/Instances/ProcessEngine.cs
      find: 'one.Lag = LagOf(one.Last, Raised.Now);'
      replace: ''
  test: LateProcessTests.An_upgrade_keeps_replayed_cases_and_their_clocks

# It shows only if a core restores a snapshot with cases, and so proves that the scenario does that.
- name: A restored core forgets its cases
  patches:
    - file: src/Cep/Instances/ProcessSnapshot.cs
      find: 'processes.Add(process);'
      replace: ''
  scenario: Processes
  replicas: 4
  violates: [EqualFeed, EqualState]
  seed: 2

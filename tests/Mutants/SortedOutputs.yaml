# Defects in outputs that sort by time.

- name: A sorted output does not wait (F12)
  patches:
    - file: src/Outputs/Gateway/TimeSorter.cs
      find: 'new SortKey(agreed - _wait!.Value)'
      replace: 'new SortKey(agreed)'
  test: TimeSorterTests.Events_leave_by_time_once_agreed_time_has_passed_them_by_the_wait

- name: A late event has no mark (F12)
  patches:
    - file: src/Outputs/Gateway/TimeSorter.cs
      find: 'number, EventPlacement.Late'
      replace: 'number, EventPlacement.InOrder'
  test: TimeSorterTests.A_wrong_clock_marks_only_its_own_events_and_holds_nothing_back

- name: An event from a clock that is far ahead waits for its time (F12)
  patches:
    - file: src/Outputs/Gateway/TimeSorter.cs
      find: 'key.Time > batch.Head.Time + SortCursor.LeadNanoseconds'
      replace: 'key.Time == long.MaxValue'
  test: TimeSorterTests.A_wrong_clock_marks_only_its_own_events_and_holds_nothing_back

- name: A full buffer moves the frontier to the time that an edge claims (F12)
  patches:
    - file: src/Outputs/Gateway/TimeSorter.cs
      find: 'ReleaseBefore(oldest.Head.Time + 1,'
      replace: 'ReleaseBefore(long.MaxValue,'
  test: TimeSorterTests.A_full_buffer_shortens_the_wait_but_not_to_the_time_that_a_flooding_edge_claims

- name: Any number of bytes waits (F12)
  patches:
    - file: src/Outputs/Gateway/TimeSorter.cs
      find: ' || _bytes > _maxBytes || '
      replace: ' || '
  test: TimeSorterTests.A_full_buffer_shortens_the_wait_but_not_to_the_time_that_a_flooding_edge_claims

- name: Any number of positions waits (F12)
  patches:
    - file: src/Outputs/Gateway/TimeSorter.cs
      find: ' || _consumed - oldest.Value.Position >= SortCursor.MaxSpan'
      replace: ' || oldest is null'
  test: TimeSorterTests.No_event_waits_for_more_positions_than_a_core_visits_after_an_erasure

- name: Events wait across a gap (F12)
  patches:
    - file: src/Outputs/Gateway/TimeSorter.cs
      find: '(item.GapFrom > 0 || item.Head?.Time'
      replace: '(item.Head?.Time'
  test: TimeSorterTests.What_waits_is_written_before_a_gap

- name: The frontier stays ahead after a reset of time (F12)
  patches:
    - file: src/Outputs/Gateway/TimeSorter.cs
      find: 'wasReset || '
      replace: ''
  test: TimeSorterTests.After_a_reset_of_time_nothing_stalls_and_new_events_are_not_late

- name: A position counts as written while its events wait (F13)
  patches:
    - file: src/Outputs/Gateway/TimeSorter.cs
      find: '? oldest.Value.Position - 1 : _consumed'
      replace: '? _consumed : _consumed'
  test: TimeSorterTests.A_sorter_that_begins_after_any_step_takes_the_same_further_steps

- name: A restart writes again what was before the cursor (F13)
  patches:
    - file: src/Outputs/Gateway/TimeSorter.cs
      find: 'if (isReplayed) leaving.Clear();'
      replace: ''
  test: TimeSorterTests.A_sorter_that_begins_after_any_step_takes_the_same_further_steps

- name: A new gateway takes its frontier from before a reset of time (F13)
  patches:
    - file: src/Reb.Protocol/Forwarding/SortCursor.cs
      find: '.Where(one => one.Through >= through)'
      replace: ''
  test: TimeSorterTests.A_liar_cannot_move_the_cursor_of_a_new_gateway_beyond_that_of_a_correct_core

- name: A rollback leaves the cursor after positions that are used again (F13)
  patches:
    - file: src/Outputs/Gateway/ProgressLog.cs
      find: 'Progress.Through > position'
      replace: 'Progress.Position > position'
  test: GatewayRollbackTests.A_sorted_output_reads_anew_what_it_had_sorted_after_the_rollback

- name: Frontier entries end before the last event has left (F12)
  patches:
    - file: src/Replicated/Feeds/FrontierTimer.cs
      find: 'time + SortCursor.LeadNanoseconds + Wait'
      replace: 'time + Wait'
  test: SortedOutputTests.An_idle_feed_gets_frontier_entries_until_no_event_can_wait_also_across_a_restart

- name: The next frontier entry stays in the future after a reset of time (F12)
  patches:
    - file: src/Replicated/Feeds/FrontierTimer.cs
      find: 'Math.Min(Due ?? long.MaxValue, NextAfter(time))'
      replace: 'Due ?? NextAfter(time)'
  test: SortedOutputTests.A_reset_of_time_does_not_leave_the_next_frontier_in_the_future

- name: A core deletes what waits at the gateway (F13)
  patches:
    - file: src/Mis.Core/Feeds/OutputSession.cs
      find: '_sorted?.Written ?? Sender.Acked'
      replace: 'Sender.Acked'
  test: SortedOutputTests.A_core_keeps_what_waits_at_the_gateway_and_tells_a_new_gateway_the_cursor

- name: An erased event that waits at the gateway is written (F11)
  patches:
    - file: src/Mis.Core/Feeds/OutputSession.cs
      find: 'Sender.Acked - waiting + 1'
      replace: 'Sender.Acked + 1'
  test: SortedOutputTests.The_gateway_must_read_again_when_an_event_that_waits_there_is_erased

- name: A purge empties frontier entries (F11)
  patches:
    - file: src/Mis.Core/Feeds/BacklogCopy.cs
      find: 'if (head.Kind == OutputItemKind.Frontier) return found;'
      replace: ''
  test: BacklogTests.A_sorted_output_keeps_the_frontier_entries_from_before_an_erasure

- name: An idle domain makes no cut for events that wait (F12)
  patches:
    - file: src/Replicated/Feeds/AgreedFeed.cs
      find: 'FrontierOf(head.Tenant)?.Start(_state.Time);'
      replace: ''
  test: SortedOutputTests.An_idle_feed_gets_frontier_entries_until_no_event_can_wait_also_across_a_restart

- name: A gateway does not store its cursor (F13)
  patches:
    - file: src/Outputs/Gateway/ProgressLog.cs
      find: 'progress with { Sorted = SortCursor.Read(bytes[^SortCursor.Length..]) }'
      replace: 'progress'
  scenario: SortedOutputs
  replicas: 4
  violates: [ExactlyOnce, MarkedRightly, SameOnAllGateways, Sorted]
  seed: 0

- name: A gateway without its state ignores the cursor that the cores remember (F13)
  patches:
    - file: src/Outputs/Gateway/GatewayOutput.cs
      find: 'cursor.Next == default ? null : cursor'
      replace: 'null'
  scenario: SortedOutputs
  replicas: 4
  violates: [ExactlyOnce, MarkedRightly, SameOnAllGateways, Sorted]
  seed: 46

- name: Cores accept a sorted output below its feature level
  patches:
    - file: src/Replicated/Feeds/OutputsHandler.cs
      find: 'errors, domain.FeatureLevel);'
      replace: 'errors);'
  test: SortedOutputTests.Cores_accept_it_from_feature_level_4

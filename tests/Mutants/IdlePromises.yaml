# Defects in the promises of idle edges.

- name: 'H6: one core decides the watermark'
  patches:
    - file: src/Mis.Edge/Quiet/QuietFollower.cs
      find: 'ElementAt(quorums.Faults)'
      replace: 'ElementAt(0)'
  test: QuietFollowerTests.One_core_neither_raises_nor_hides_the_watermark_for_promises

- name: 'H6: promises go on after the watermark'
  patches:
    - file: src/Mis.Edge/Quiet/PromiseTimer.cs
      find: 'promised >= _watermark'
      replace: 'promised >= long.MaxValue'
  test: IdleEdgeTests.Promises_are_few_and_end_with_the_request

- name: 'H6: a wrong clock promises for ever'
  patches:
    - file: src/Mis.Edge/Quiet/PromiseTimer.cs
      find: 'RequestMilliseconds = 1_200'
      replace: 'RequestMilliseconds = 3_600_000'
  test: IdleEdgeTests.Promises_are_few_and_end_with_the_request

- name: 'H7: a promise overtakes the open batch'
  patches:
    - file: src/Mis.Edge/Streams/EdgeStreams.cs
      find: 'Bulk.IsIdle && '
      replace: ''
  test: IdleEdgeTests.An_edge_promises_only_after_closing_its_batch

- name: 'H7: a promise overtakes an urgent batch'
  patches:
    - file: src/Mis.Edge/Streams/EdgeStreams.cs
      find: ' && Urgent?.OldestPending is null'
      replace: ''
  test: IdleEdgeTests.A_promise_does_not_overtake_an_urgent_batch

- name: 'H8: a promise overtakes a closed batch'
  patches:
    - file: src/Reb.Protocol/Order/PromiseBook.cs
      find: ' && entry.LastSeq <= orderedOf(entry.Stream)'
      replace: ''
  test: IdleEdgeTests.A_promise_does_not_overtake_a_closed_batch

- name: 'H8: one machine promises for a pair'
  patches:
    - file: src/Reb.Protocol/Order/PromiseBook.cs
      find: 'isPaired ? MachinesOfPair : 1'
      replace: 'isPaired ? 1 : 0'
  test: PromiseTests.A_pair_promises_the_earlier_time_of_its_two_machines

- name: 'H8: the promise of a clock that was ahead stays'
  patches:
    - file: src/Reb.Protocol/Order/PromiseBook.cs
      find: 'now.PlusMilliseconds(LifetimeMilliseconds)'
      replace: 'now.PlusMilliseconds(int.MaxValue)'
  test: IdleEdgeTests.Lines_keep_their_order_after_a_clock_was_ahead

- name: 'H8: an edge fills the book'
  patches:
    - file: src/Reb.Protocol/Order/PromiseBook.cs
      find: '>= MachinesOfPair'
      replace: '>= int.MaxValue'
  test: PromiseTests.An_edge_cannot_fill_the_book

- name: 'H9: one replica forges a promise'
  patches:
    - file: src/Reb.Protocol/Order/IdlePromise.cs
      find: 'Skip(quorums.Faults)'
      replace: 'Skip(0)'
  test: PromiseTests.A_cut_confirms_the_latest_time_that_enough_replicas_reach

- name: 'H9: a replica counts twice'
  patches:
    - file: src/Reb.Protocol/Order/IdlePromise.cs
      find: '.DistinctBy(promise => promise.Edge)'
      replace: ''
  test: PromiseTests.A_replica_counts_once_for_an_edge

- name: 'H9: a promise is later than its cut'
  patches:
    - file: src/Replicated/Detection/TimeOrder.cs
      find: 'Math.Min(promise.Time, Agreed)'
      replace: 'promise.Time'
  test: PromisedWatermarkTests.A_promise_is_never_later_than_its_cut

- name: 'H9: promises count at level 3'
  patches:
    - file: src/Replicated/Detection/TimeOrder.cs
      find: 'domain.Has(Feature.IdlePromises)'
      replace: 'domain.Has(Feature.QuietEdges)'
  test: PromisedWatermarkTests.A_promise_changes_no_state_below_level_4

- name: 'H10: a late promise waits for the frontier'
  patches:
    - file: src/Reb.Protocol/Order/TotalOrder.Statements.cs
      find: '_statements.Want(Agreed.Height + 1);'
      replace: '_statements.Want(0);'
  test: IdleEdgeTests.A_late_promise_gets_a_cut_of_its_own

- name: 'H10: every promise causes a cut'
  patches:
    - file: src/Replicated/Detection/TimeOrder.cs
      find: 'if (_held.Count == 0) return false;'
      replace: 'if (_held.Count == 0) return promises.Any();'
  test: IdleEdgeTests.Idle_edges_delay_no_alarm_and_cause_no_further_cut

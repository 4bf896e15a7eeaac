# Defects in how edges pace their batches, and in what a round costs.

- name: 'H1: each edge has its own rounds'
  patches:
    - file: src/Reb.Protocol/Rounds.cs
      find: 'period - (wallNanoseconds % period)'
      replace: 'period'
  test: PacedRoundTests.A_trickle_makes_one_cut_in_a_period_with_any_number_of_edges

- name: 'H1: an occasional event waits'
  patches:
    - file: src/Mis.Edge/Quiet/BatchPace.cs
      find: '!(now.Now < _paidUntil)'
      replace: '_paidUntil is null'
  test: PacedRoundTests.The_last_lines_leave_with_their_round_and_occasional_ones_at_once

- name: 'H1: a report waits'
  patches:
    - file: src/Mis.Edge/Streams/EdgeStream.cs
      find: 'parser == EventParser.Internal || '
      replace: ''
  test: PacedRoundTests.An_event_of_the_edge_itself_does_not_wait

- name: 'H1: a burst waits'
  patches:
    - file: src/Mis.Edge/Streams/EdgeStream.cs
      find: ' || BatchPace.IsLarge(_batch.Count, _batch.Bytes)'
      replace: ''
  test: PacedRoundTests.A_burst_in_a_trickle_does_not_wait

- name: 'H2: a part has an event without its mark'
  patches:
    - file: src/Mis.Edge/Streams/EdgeStream.cs
      find: ' && !isReread)'
      replace: ')'
  test: PacedSenderTests.A_marked_message_is_durable_only_with_its_batch_and_delays_no_other_acknowledgment

- name: 'H2: a part acknowledges a marked event'
  patches:
    - file: src/Mis.Edge/Streams/DurabilityRequests.cs
      find: 'hasMarks ? null : '
      replace: ''
  test: PacedSenderTests.A_waiting_sender_with_marks_closes_the_batch

- name: 'H2: an agent with a full window waits'
  patches:
    - file: src/Mis.Edge.Inputs/Intake/SenderConnections.cs
      find: 'PatientMessages = 256'
      replace: 'PatientMessages = 2_048'
  test: PacedSenderTests.An_agent_waits_for_the_round_unless_its_window_fills

- name: 'H3: the batches of a round have different times'
  patches:
    - file: src/Mis.Edge/Quiet/BatchPace.cs
      find: 'Math.Min(Time, now.WallNanoseconds)'
      replace: '0'
  test: PacedRoundTests.A_trickle_makes_one_cut_in_a_period_with_any_number_of_edges

- name: 'H3: a sequence depends on the order of the batches of a round'
  patches:
    - file: src/Cep/Primitives/Occurrence.cs
      find: 'Delay < other.Delay'
      replace: 'Delay < 0'
  test: LateEventTests.Events_of_one_second_count_in_the_order_in_which_they_reached_their_edges

- name: 'H7: a batch that waits for its round prevents promises'
  patches:
    - file: src/Mis.Edge/Streams/EdgeStream.cs
      find: '(_round is null ? LastBatch : LastClosedBatch)'
      replace: 'LastBatch'
  test: PacedRoundTests.An_edge_that_waits_for_its_round_delays_no_alarm_of_another

- name: 'R16: marks have syncs of their own'
  patches:
    - file: src/Reb/Protocols/Order/OrderProtocol.Effects.cs
      find: 'EndsRound = true'
      replace: 'EndsRound = false'
  test: PacedRoundTests.A_trickle_makes_one_cut_in_a_period_with_any_number_of_edges

- name: 'H11: the cores trust an edge to keep the pace'
  patches:
    - file: src/Reb.Protocol/Broadcast/BatchGatherer.cs
      find: 'return paid > now.Nanoseconds;'
      replace: 'return paid == long.MaxValue;'
  test: UnpacedEdgeTests.It_causes_as_many_cuts_and_syncs_as_an_edge_in_rounds_and_loses_nothing

- name: 'H11: the debt of an edge has no limit'
  patches:
    - file: src/Reb.Protocol/Broadcast/BatchGatherer.cs
      find: 'now.Nanoseconds + (2 * Price)'
      replace: 'long.MaxValue'
  test: UnpacedEdgeTests.It_is_served_at_once_again_soon_after_it_has_slowed_down

- name: 'H11: the gathered batches have no limit'
  patches:
    - file: src/Reb.Protocol/Broadcast/BatchGatherer.cs
      find: 'var wait = isFull || '
      replace: 'var wait = (isFull && bytes < 0) || '
  test: BatchGathererTests.More_bytes_wait_less_and_a_full_gatherer_does_not_wait

- name: 'H11: urgent batches are gathered'
  patches:
    - file: src/Reb/Protocols/Broadcast/BroadcastProtocol.cs
      find: 'stream.Class != StreamClass.Bulk || '
      replace: ''
  test: UnpacedEdgeTests.Its_urgent_batches_do_not_wait

- name: 'H12: an edge rests although a line can be urgent'
  patches:
    - file: src/Mis.Edge/EdgeHost.cs
      find: 'WaitsUntil => HasUrgentEvents || '
      replace: 'WaitsUntil => '
  test: PacedRoundTests.An_edge_whose_lines_can_be_urgent_never_rests

- name: 'A new journal file begins before the feed is written'
  patches:
    - file: src/Mis.Core/Feeds/OutputProtocol.cs
      find: 'BeforeSnapshot() => _feed.Log.Flush();'
      replace: 'BeforeSnapshot() => _ = _feed.Log;'
    - file: src/Mis.Core/Feeds/Feed.cs
      find: 'Log.Flush();'
      replace: ''
  test: PacedRoundTests.A_trickle_writes_the_feed_seldom_but_before_every_snapshot

- name: 'H11: another batch overtakes the gathered ones'
  patches:
    - file: src/Reb.Protocol/Broadcast/BatchGatherer.cs
      find: 'if (Due is not null) Due = now;'
      replace: ''
  test: BatchGathererTests.Another_batch_takes_the_gathered_ones_along_and_an_urgent_one_also_the_next

# Defects in the interval between cuts (T1), in agreed time (T9) and in the time order (T10).

- name: Load does not lower the cut rate (T1)
  patches:
    - file: src/Reb.Protocol/Order/TotalOrder.Reports.cs
      find: 'IsUnderLoad ? _options.BetweenBulkCutsMs : _options.BetweenCutsMs'
      replace: '_options.BetweenCutsMs'
  test: CutTimingTests.Heavy_load_halves_the_cut_rate_unless_something_urgent_waits
  arguments: [true, false, false, 20]

- name: Load delays urgent batches (T1)
  patches:
    - file: src/Reb.Protocol/Order/TotalOrder.Reports.cs
      find: 'open.Stream.Class == StreamClass.Urgent'
      replace: 'false'
  test: CutTimingTests.Heavy_load_halves_the_cut_rate_unless_something_urgent_waits
  arguments: [true, true, false, 40]

- name: An urgent cut waits for the interval (T1)
  patches:
    - file: src/Reb.Protocol/Order/TotalOrder.Reports.cs
      find: 'if (WantsUrgentCut) return _firstReport;'
      replace: ''
  test: CutTimingTests.Under_load_urgent_batches_get_cuts_at_once_and_bulk_batches_every_fourth

- name: An urgent cut has bulk batches (T1)
  patches:
    - file: src/Reb.Protocol/Order/TotalOrder.Reports.cs
      find: 'chosen = _open.Where(IsUrgent);'
      replace: 'chosen = _open;'
  test: CutTimingTests.Under_load_urgent_batches_get_cuts_at_once_and_bulk_batches_every_fourth

- name: Urgent batches starve bulk batches (T1)
  patches:
    - file: src/Reb.Protocol/Order/TotalOrder.Reports.cs
      find: ' && Position.Height % FullCutInterval != 0'
      replace: ''
  test: CutTimingTests.Under_load_urgent_batches_get_cuts_at_once_and_bulk_batches_every_fourth

- name: Urgent cuts ignore the feature level (T1)
  patches:
    - file: src/Reb.Protocol/Order/TotalOrder.Reports.cs
      find: '_options.HasUrgentCuts && '
      replace: ''
  test: CutTimingTests.Heavy_load_halves_the_cut_rate_unless_something_urgent_waits
  arguments: [true, true, false, 40]

- name: Cuts for a deadline never back off (T1)
  patches:
    - file: src/Reb.Protocol/Order/TotalOrder.Reports.cs
      find: '_backoff.IntervalFor(due.Value, Agreed.Time, _options.BetweenCutsMs)'
      replace: '_options.BetweenCutsMs'
  test: CutTimingTests.Clocks_that_are_ahead_cause_few_cuts_and_the_deadline_is_still_met

- name: A deadline that is far from agreed time gets prompt attempts (T1)
  patches:
    - file: src/Reb.Protocol/Order/DeadlineBackoff.cs
      find: 'Math.Max(interval, shortfall)'
      replace: 'interval'
  test: CutTimingTests.Clocks_that_are_ahead_cause_few_cuts_and_the_deadline_is_still_met

- name: Load delays deadlines (T1)
  patches:
    - file: src/Reb.Protocol/Order/TotalOrder.Reports.cs
      find: 'return left > 0 ?'
      replace: 'return left > 0 && _open.Count == 0 ?'
  test: CutTimingTests.A_deadline_is_met_under_load_while_bulk_batches_wait

- name: Agreed time never catches up with unsynchronized clocks (T9)
  patches:
    - file: src/Reb.Protocol/Order/TotalOrder.Reports.cs
      find: 'return lead > 0 &&'
      replace: 'return lead == 0 &&'
  test: CutTimingTests.Agreed_time_catches_up_with_unsynchronized_clocks_after_a_slow_cut

- name: Time is derived from a cut that precedes an outage (T9)
  patches:
    - file: src/Reb.Protocol/Order/TotalOrder.cs
      find: 'if (isOld) return;'
      replace: ''
  test: CutTimingTests.Agreed_time_includes_an_outage_of_all_replicas_that_interrupted_a_cut

- name: An unsynchronized clock counts when it is behind (T9)
  patches:
    - file: src/Reb.Protocol/Order/TotalOrder.Reports.cs
      find: 'return lead > 0 &&'
      replace: 'return'
  test: CutTimingTests.Agreed_time_ignores_unsynchronized_clocks_that_step_back_or_far_ahead
  arguments: [-1000]

- name: An unsynchronized clock counts when it is far ahead (T9)
  patches:
    - file: src/Reb.Protocol/Order/TotalOrder.Reports.cs
      find: ' && lead <= _options.ClockLeadMaxMs * 1_000_000L'
      replace: ''
  test: CutTimingTests.Agreed_time_ignores_unsynchronized_clocks_that_step_back_or_far_ahead
  arguments: [6000]

- name: An urgent batch is a watermark (T10)
  patches:
    - file: src/Replicated/Detection/WatermarkPolicy.cs
      find: 'if (isBulk) ofEdges'
      replace: 'ofEdges'
  test: TimeOrderTests.An_urgent_batch_is_no_watermark

- name: An urgent batch waits for its own edge (T10)
  patches:
    - file: src/Replicated/Detection/WatermarkPolicy.cs
      find: 'if (stream.Class == StreamClass.Urgent) ofEdges[stream.Source] = long.MaxValue;'
      replace: ''
  test: TimeOrderTests.The_streams_of_one_edge_do_not_wait_for_each_other

- name: One machine is the watermark of a paired edge (T10)
  patches:
    - file: src/Replicated/Detection/WatermarkPolicy.cs
      find: 'Math.Min(time, ofEdges.GetValueOrDefault(edge, long.MaxValue))'
      replace: 'Math.Max(time, ofEdges.GetValueOrDefault(edge))'
  test: TimeOrderTests.Both_machines_of_a_paired_edge_count_until_one_is_silent_for_a_minute

- name: An incarnation is forgotten at the frontier (T10)
  patches:
    - file: src/Replicated/Detection/TimeOrder.cs
      find: '_frontier - _policy.MemoryNanoseconds'
      replace: '_frontier'
  test: TimeOrderTests.Both_machines_of_a_paired_edge_count_until_one_is_silent_for_a_minute

- name: An incarnation is never forgotten (T10)
  patches:
    - file: src/Replicated/Detection/TimeOrder.cs
      find: '_frontier - _policy.MemoryNanoseconds'
      replace: 'long.MinValue'
  test: TimeOrderTests.Both_machines_of_a_paired_edge_count_until_one_is_silent_for_a_minute

- name: An edge without a batch is not waited for (T10)
  patches:
    - file: src/Replicated/Detection/WatermarkPolicy.cs
      find: 'edge.Index.Value, long.MinValue'
      replace: 'edge.Index.Value, long.MaxValue'
  test: TimeOrderTests.A_batch_waits_until_every_other_edge_has_a_later_one

- name: A batch can be later than its cut (T10)
  patches:
    - file: src/Replicated/Detection/WatermarkPolicy.cs
      find: 'LeadNanoseconds => 0'
      replace: 'LeadNanoseconds => TimeOrder.DelayNanoseconds'
  test: TimeOrderTests.An_edge_whose_clock_is_ahead_waits_at_most_150_ms_and_releases_nothing_of_others

- name: A flood evicts the batches of other edges (T10)
  patches:
    - file: src/Replicated/Detection/WatermarkPolicy.cs
      find: 'bytes.MaxBy(edge => (edge.Value, edge.Key)).Key'
      replace: 'null'
  test: TimeOrderTests.An_edge_that_floods_the_queue_loses_only_its_own_place

- name: A full queue evicts past overdue batches (T10)
  patches:
    - file: src/Replicated/Detection/TimeOrder.cs
      find: '_held.Min.Time > Agreed - DelayNanoseconds && '
      replace: ''
  test: TimeOrderTests.A_full_queue_releases_overdue_batches_in_time_order

- name: Watermarks count at level 1 (T10)
  patches:
    - file: src/Replicated/Detection/TimeOrder.cs
      find: 'domain.Has(Feature.Watermarks)'
      replace: 'domain.FeatureLevel > 0'
  test: TimeOrderTests.Batches_that_wait_at_level_1_are_released_after_the_upgrade

- name: The watermark of one edge releases a batch (T10)
  patches:
    - file: src/Replicated/Detection/WatermarkPolicy.cs
      find: 'foreach (var edge in domain.SourceEdges)'
      replace: 'foreach (var edge in domain.SourceEdges.Take(1))'
  scenario: Timely
  replicas: 4
  violates: [TimeOrder]
  seed: 67

- name: Every batch waits for the frontier (T10)
  patches:
    - file: src/Replicated/Detection/WatermarkPolicy.cs
      find: 'return watermark;'
      replace: 'return long.MinValue;'
  scenario: Timely
  replicas: 4
  violates: [Latency]
  seed: 1

# Defects in the HTTP poller that would leak its secret, stall it, or lose or hide records.

- name: A link to another host gets the credentials
  patches:
    - file: src/Mis.Edge.Collectors/Http/ServiceClient.cs
      find: 'origin == service && '
      replace: ''
  test: OktaTests.Another_host_gets_no_request

- name: A page may repeat a hundred times
  patches:
    - file: src/Mis.Edge.Collectors/Http/PageLoopGuard.cs
      find: 'RepeatsMax = 3;'
      replace: 'RepeatsMax = 100;'
  test: OktaTests.A_page_that_repeats_forever_is_named_and_stored_once

- name: A response without a length is cut instead of rejected
  patches:
    - file: src/Mis.Edge.Collectors/Http/Transport/ServiceTransport.cs
      find: 'if (length > bytesMax) return null;'
      replace: 'if (length > bytesMax) break;'
  test: OktaTests.A_bad_page_is_named_and_does_not_move_the_cursor

- name: An HTML page counts as an empty page
  patches:
    - file: src/Mis.Edge.Collectors/Http/Transport/ServiceResponse.cs
      find: 'if (JsonSlices.IsValid(Body)) return Body;'
      replace: 'if (JsonSlices.IsValid(Body)) return Body; else if (Body.Span.StartsWith("<"u8)) return "[]"u8.ToArray();'
  test: OktaTests.A_bad_page_is_named_and_does_not_move_the_cursor

- name: The cursor is saved before its records are durable
  patches:
    - file: src/Mis.Edge.Collectors/Running/CollectorSink.cs
      find: 'if (_pending > 0) await'
      replace: 'if (_pending > 0 && position is null) await'
  test: OktaTests.The_cursor_waits_until_the_records_are_durable

- name: No pass looks back fully
  patches:
    - file: src/Mis.Edge.Collectors/Http/FeedPlanner.cs
      find: 'position.CheckedUntil, now) - _lookBack'
      replace: 'position.CheckedUntil, now) - (_lookBack / 2)'
  test: EntraTests.Every_record_within_the_look_back_arrives_once_whatever_the_edges_clock_says

- name: The position passes records that are held for sorting
  patches:
    - file: src/Mis.Edge.Collectors/Http/FeedReader.cs
      find: 'if (!_records.AwaitOlder) await SaveAsync(sink, cancel);'
      replace: 'await _positions.SaveAsync(sink, cancel);'
  test: GoogleTests.Records_that_wait_for_older_ones_survive_a_failed_page_and_a_crash

- name: The look-back uses the quota that new records need
  patches:
    - file: src/Mis.Edge.Collectors/Http/LookBackBudget.cs
      find: 'Math.Min(_spare, quota.Remaining / 2)'
      replace: 'Math.Max(_spare, quota.Remaining / 2)'
  test: LookBackTests.New_records_are_never_throttled_for_the_look_back_and_late_ones_arrive_once

- name: A look-back repeats the records whose IDs were displaced
  patches:
    - file: src/Mis.Edge.Collectors/Http/FeedReader.cs
      find: 'pass.Since >= complete ||'
      replace: 'pass.Since >= 0 ||'
  test: LookBackTests.Ids_that_are_displaced_during_a_look_back_cause_a_gap_and_no_repeats

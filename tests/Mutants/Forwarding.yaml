# Defects in the forwarding of outputs.

- name: f attestations are enough (F4)
  patches:
    - file: src/Reb.Protocol/Forwarding/ForwardingReceiver.cs
      find: 'private int OneCorrect => _quorums.OneCorrect;'
      replace: 'private int OneCorrect => _quorums.Faults;'
  test: ForwardingTests.Faults_delay_an_output_and_never_change_it
  arguments: [4, 1000]

- name: A digest that a replica names twice counts twice (F4)
  patches:
    - file: src/Reb.Protocol/Forwarding/ForwardingSlot.cs
      find: 'ref var said = ref _said[from.Index];'
      replace: 'ref var said = ref _said[_said[from.Index] is null ? from.Index : (from.Index + 1) % _said.Length];'
  test: ForwardingTests.Faults_delay_an_output_and_never_change_it
  arguments: [4, 1000]

- name: Items far ahead are kept (F3)
  patches:
    - file: src/Reb.Protocol/Forwarding/ForwardingReceiver.cs
      find: 'if (position > Written + (ulong)_options.Payloads) return Verdict.Early;'
      replace: ''
  test: ForwardingTests.A_liar_cannot_fill_the_memory

- name: An earlier life of the gateway is served (F5)
  patches:
    - file: src/Reb.Protocol/Forwarding/ForwardingSender.cs
      find: 'if (life < Life) return false;'
      replace: ''
  test: ForwardingTests.An_earlier_life_of_the_gateway_is_refused

- name: A new life of the gateway cannot go back (F5)
  patches:
    - file: src/Reb.Protocol/Forwarding/ForwardingSender.cs
      find: 'if (life > Life || !IsKnown)'
      replace: 'if (!IsKnown)'
  test: ForwardingTests.An_earlier_life_of_the_gateway_is_refused

- name: Only the first replica is asked (F6)
  patches:
    - file: src/Reb.Protocol/Forwarding/ForwardingReceiver.Watch.cs
      find: 'foreach (var replica in _ranks)'
      replace: 'foreach (var replica in _ranks[..1])'
  test: ForwardingTests.Faults_delay_an_output_and_never_change_it
  arguments: [4, 1000]

- name: A forwarder that stands still is asked again (F6)
  patches:
    - file: src/Reb.Protocol/Forwarding/ForwardingReceiver.Watch.cs
      find: 'if (_server is { } late) Suspect(late, now);'
      replace: '_server = null;'
  test: ForwardingTests.Frozen_forwarders_cost_one_time_out_each
  arguments: [7]

- name: A liar is asked again at once (F6)
  patches:
    - file: src/Reb.Protocol/Forwarding/ForwardingReceiver.Watch.cs
      find: 'orSuspect: _itemDue is null);'
      replace: 'orSuspect: true);'
  test: ForwardingTests.A_liar_is_not_asked_at_once_again

- name: One item in a time-out is enough (F6)
  patches:
    - file: src/Reb.Protocol/Forwarding/ForwardingReceiver.Watch.cs
      find: 'var last = isSuspect ? next :'
      replace: 'var last = !isSuspect || isSuspect ? next :'
  test: ForwardingTests.A_forwarder_that_is_slow_on_purpose_is_passed_over
  arguments: [90000, 300]

- name: Replicas must send what the destination holds back (F3, F6)
  patches:
    - file: src/Reb.Protocol/Forwarding/ForwardingReceiver.Watch.cs
      find: 'next > Written + (ulong)_options.Payloads || '
      replace: ''
  test: ForwardingTests.A_slow_destination_brings_no_replica_under_suspicion

- name: A replica goes on forwarding what another one forwards (F6)
  patches:
    - file: src/Reb.Protocol/Forwarding/ForwardingSender.cs
      find: '(_asked, _stopped) = (null, _forwarded);'
      replace: ''
  test: ForwardingTests.A_slow_line_carries_most_items_once
  arguments: [7]

- name: What f + 1 replicas have deleted is left out at once (F7)
  patches:
    - file: src/Reb.Protocol/Forwarding/ForwardingReceiver.Gap.cs
      find: 'if (!_allAsked && HasNobodyToAsk(next))'
      replace: 'if (!_allAsked && (HasNobodyToAsk(next) || next > 0))'
  test: ForwardingTests.A_replica_that_stands_still_for_a_while_may_have_what_others_have_deleted

- name: The time until a gap goes on running although items come (F7)
  patches:
    - file: src/Reb.Protocol/Forwarding/ForwardingReceiver.Watch.cs
      find: "            ForgetGap();\n"
      replace: ''
  test: ForwardingTests.What_one_replica_still_has_may_take_a_while

- name: A gap is as long as any replica says (F7)
  patches:
    - file: src/Reb.Protocol/Forwarding/ForwardingReceiver.Gap.cs
      find: '_low[i] < _low[other.Index]'
      replace: '_low[i] > _low[other.Index]'
  test: ForwardingTests.Faults_delay_an_output_and_never_change_it
  arguments: [4, 1000]

- name: Only the lowest position of each replica is tried behind a gap (F7)
  patches:
    - file: src/Reb.Protocol/Forwarding/ForwardingReceiver.Gap.cs
      find: 'if (above is { } owner && ('
      replace: 'if (above is { } owner && next == 0 && ('
  test: ForwardingTests.Behind_a_gap_the_gateway_finds_a_position_that_is_the_lowest_of_no_replica

- name: An interrupted probe uses up the turn of its replica (F7)
  patches:
    - file: src/Reb.Protocol/Forwarding/ForwardingReceiver.Gap.cs
      find: 'if (_probesLowest) _tried = _tried.Without(_probed);'
      replace: ''
  test: ForwardingTests.A_replica_whose_probe_is_interrupted_is_probed_again

- name: An old report is not checked before the gap ends (F7)
  patches:
    - file: src/Reb.Protocol/Forwarding/ForwardingReceiver.Gap.cs
      find: 'if (_probesLowest) effects.SendFind(_probed, next);'
      replace: ''
  test: ForwardingTests.A_gap_ends_at_what_a_fetching_replica_has_and_not_at_what_it_reported_earlier

- name: A gap includes what a replica has fetched since its report (F7)
  patches:
    - file: src/Reb.Protocol/Forwarding/ForwardingReceiver.Gap.cs
      find: ' || (_probesLowest && low < _probeAt)'
      replace: ''
  test: ForwardingTests.A_gap_ends_at_what_a_fetching_replica_has_and_not_at_what_it_reported_earlier

- name: A gap ends without having asked everybody (F7)
  patches:
    - file: src/Reb.Protocol/Forwarding/ForwardingReceiver.Gap.cs
      find: "            AskAll(next, effects);\n"
      replace: "            if (next == 0) AskAll(next, effects);\n"
  test: ForwardingTests.Faults_delay_an_output_and_never_change_it
  arguments: [7, 500]

- name: The wait begins anew at each gap (F7)
  patches:
    - file: src/Reb.Protocol/Forwarding/ForwardingReceiver.Gap.cs
      find: '_wait.OnGap(now);'
      replace: ''
  test: GapSeriesTests.A_silent_replica_is_waited_for_once_and_then_only_asked
  arguments: [false, 1900]

- name: A response just in time uses none of the wait (F7)
  patches:
    - file: src/Reb.Protocol/Forwarding/GapWait.cs
      find: '_silentMs[i] <= options.TimeOutMaxMs && !_silent'
      replace: '!_silent'
  test: GapSeriesTests.A_replica_that_responds_just_in_time_uses_up_its_wait_too

- name: One silent replica uses up the wait of all (F7)
  patches:
    - file: src/Reb.Protocol/Forwarding/GapWait.cs
      find: 'options.GapMs - _usedMs[replica.Index]'
      replace: 'options.GapMs - _usedMs.Max()'
  test: GapSeriesTests.A_liar_does_not_use_up_the_wait_for_a_correct_replica

- name: A wait that is used up is never renewed (F7)
  patches:
    - file: src/Reb.Protocol/Forwarding/GapWait.cs
      find: 'if (now >= _renewedAt[i])'
      replace: 'if (now == _renewedAt[i])'
  test: GapSeriesTests.A_replica_gets_the_whole_wait_again_after_half_a_minute

- name: Forwarded items earn back none of the wait (F7)
  patches:
    - file: src/Reb.Protocol/Forwarding/GapWait.cs
      find: '_usedMs[replica.Index] - options.TimeOutMs'
      replace: '_usedMs[replica.Index]'
  test: GapSeriesTests.A_replica_earns_back_its_wait_with_the_items_that_it_forwards

- name: An attested item gets no time to arrive (F7)
  patches:
    - file: src/Reb.Protocol/Forwarding/ForwardingReceiver.Gap.cs
      find: 'isAttested ? _options.TimeOutMaxMs : _options.TimeOutMs'
      replace: '_options.TimeOutMs'
  test: GapSeriesTests.A_replica_that_has_used_up_its_wait_has_two_time_outs_to_send_what_it_alone_has

- name: A replica that has named its digest is still waited for (F7)
  patches:
    - file: src/Reb.Protocol/Forwarding/ForwardingReceiver.Gap.cs
      find: '(isAttested || !slot.IsNamedBy(replica))'
      replace: '(isAttested || !slot.IsNamedBy(replica) || next > 0)'
  test: GapSeriesTests.A_replica_that_alone_can_attest_is_not_waited_for

- name: A replica that stays down costs time-outs at each gap (F7)
  patches:
    - file: src/Reb.Protocol/Forwarding/ForwardingReceiver.Gap.cs
      find: '_wait.IsUsedUp(replica))'
      replace: 'next == 0)'
  test: GapSeriesTests.A_replica_that_is_down_is_waited_for_once

- name: A replica that is down is not waited for (F7)
  patches:
    - file: src/Reb.Protocol/Forwarding/ForwardingReceiver.Gap.cs
      find: ' && _wait.IsUsedUp(replica))'
      replace: ')'
  test: GapSeriesTests.A_replica_that_restarts_may_have_what_others_have_deleted

- name: The questions about a gap are not repeated (F7)
  patches:
    - file: src/Reb.Protocol/Forwarding/ForwardingReceiver.Gap.cs
      find: '_repeatDue = now.PlusMilliseconds(_options.TimeOutMaxMs / 2);'
      replace: ''
  test: GapSeriesTests.A_question_that_a_replica_ignores_does_not_lengthen_a_gap

- name: A gap ends without having asked for digests (F7)
  patches:
    - file: src/Reb.Protocol/Forwarding/ForwardingReceiver.Gap.cs
      find: 'effects.SendQuestion(next);'
      replace: ''
  test: GapSeriesTests.The_gateway_asks_for_the_digests_before_it_leaves_out_a_position

- name: Only the probed replica can correct its report (F7)
  patches:
    - file: src/Reb.Protocol/Forwarding/ForwardingReceiver.Gap.cs
      find: 'hasChanged : hasFetchedMore)'
      replace: 'hasChanged : hasFetchedMore && low == 0)'
  test: ForwardingTests.A_gap_ends_at_what_a_replica_has_fetched_while_another_is_probed

# Defects that the simulation has found. A seed proves that it still reaches its defect; those that it reaches too rarely have a test.

- name: A core whose epoch has ended takes one turn after another while its disk is slow
  patches:
    - file: src/Reb/Protocols/Order/EpochBoundary.cs
      find: "        EndDeadline = null;\n        if (Next is not null"
      replace: '        if (Next is not null'
    - file: src/Reb/Protocols/Order/EpochBoundary.cs
      find: 'var again = HasEnd ? _sayEnd : null;'
      replace: 'var again = _sayEnd;'
  scenario: SlowDisks
  replicas: 4
  violates: [Progress]
  seed: 2

- name: A channel with its own files is copied by way of the shared blocks
  patches:
    - file: src/Archive/ArchiveView.cs
      find: ' && !IsSharedWithout(block, span.Channels));'
      replace: ');'
  test: SeparateChannelTests.The_channel_is_copied_without_the_lost_object

- name: A hole in the shared files hides a channel with its own
  patches:
    - file: src/Archive/ArchiveView.cs
      find: 'shared = Range.Channels.ContainsKey(only) ? 0 : Math.Min(shared, Math.Max(Range.First, apart));'
      replace: 'shared = Range.Channels.ContainsKey(only) ? 0 : shared;'
  test: SeparateChannelTests.A_core_with_a_hole_in_place_of_the_object_passes_the_channel_on

- name: A core deletes the cut that ended its epoch, and cannot start again
  patches:
    - file: src/Reb/Protocols/Order/OrderProtocol.Journal.cs
      find: 'if (Core.Agreed.HasEnded && _decisions.TryGetValue('
      replace: 'if (Core.Agreed.Height == 0 && _decisions.TryGetValue('
  test: RegressionTests.A_core_starts_again_after_its_journal_has_turned_over_since_the_end_of_its_epoch

- name: A start writes the index of a journal before another log has cut its torn end
  patches:
    - file: src/Reb/Protocols/Epochs/PastEpochs.cs
      find: "        _opened = _epochs.Count;\n"
      replace: "        _opened = 0;\n        foreach (var epoch in _epochs) epoch.Journal.Close();\n"
  test: RegressionTests.A_start_cuts_the_torn_ends_of_all_logs_before_it_writes_the_index_of_a_past_journal

- name: A paused output acknowledges what is not durable yet
  patches:
    - file: src/Outputs/Gateway/GatewayOutput.cs
      find: 'if (_receiver is not null && !_isStored) return;'
      replace: 'if (_receiver is not null && !_isStored && !Definition.Paused) return;'
    - file: src/Outputs/Gateway/GatewayOutput.cs
      find: 'SendAck(_receiver.Written); // The progress'
      replace: 'SendAck(Progress.Position); // The progress'
  scenario: SlowDisks
  replicas: 4
  violates: [AckedIsWritten]
  seed: 22

- name: An output leaves out what f + 1 cores have behind something that only one has
  patches:
    - file: src/Reb.Protocol/Forwarding/ForwardingReceiver.Gap.cs
      find: 'if (above is { } owner && ('
      replace: 'if (above is { } owner && next == 0 && ('
  test: ForwardingTests.Behind_a_gap_the_gateway_finds_a_position_that_is_the_lowest_of_no_replica

- name: A delayed takeover of a session undoes an acknowledged subscription
  patches:
    - file: src/Broker/Sessions/SessionTable.cs
      find: "        if (session.HasChangedFilters)\n"
      replace: "        if (session.HasChangedFilters && lifetime == 0)\n"
    - file: src/Broker/Sessions/SessionTable.cs
      find: 'isResumed ? 0 : (ulong)_context.Wall);'
      replace: '(ulong)_context.Wall);'
  test: SessionTests.A_delayed_takeover_does_not_undo_an_acknowledged_subscription

- name: Cuts without batches keep the peers of a new core from making a checkpoint
  patches:
    - file: src/Reb/Protocols/Order/OrderCheckpoints.cs
      find: 'if (!state.HasEnded && _demand?.OnCut(time) == true)'
      replace: 'if (!state.HasEnded && _demand?.OnCut(time) == true && time == 0)'
  test: OrderProtocolTests.Where_the_order_never_rests_a_peer_that_keeps_asking_is_offered_one_checkpoint_by_all

- name: After a restart of all cores, an edge never gets the texts of the manifest that it has
  patches:
    - file: src/Mis.Core/Fleet/FleetProtocol.cs
      find: 'var newest = OfferOf(edge, current);'
      replace: 'if (_offers.GetValueOrDefault(edge.Tenant) is not [.., var newest]) return null;'
  scenario: Fleet
  replicas: 4
  violates: [Progress]
  seed: 72686464

- name: A lost beginning of the history counts as expired in the last tenth of the retention
  patches:
    - file: src/Archive/ArchiveLosses.cs
      find: 'Retention.TimeOf(times.After) <= cutoff;'
      replace: 'Retention.TimeOf(times.After) > 0;'
  scenario: ColdStore
  replicas: 4
  violates: [LossReported]
  seed: 10019

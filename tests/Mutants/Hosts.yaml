# Defects that only the hosts around the protocol cores can have. Tests kill those that the simulation shows too seldom. What the
# adversary has to do: STATUS in the name of others for the MAC of envelopes, two batches that differ only in the header for the
# digest, old batches again for the votes, false answers for FETCH, and power cuts between a frame and a sync for the payload.

- name: The MAC entry of an INITIAL is not checked (R1, R12)
  patches:
    - file: src/Reb/Protocols/Broadcast/InitialIntake.cs
      find: 'HasMyMac(envelope.Source, message, digest));'
      replace: 'HasMyMac(envelope.Source, message, digest) || true);'
  replicas: 4
  violates: [Authenticity]
  seed: 3

- name: The MAC of an envelope is not checked (R1)
  patches:
    - file: src/Reb/Overlay/EnvelopeReceiver.cs
      find: 'if (!envelope.IsAuthentic(_keys, _self)) return'
      replace: 'if (!envelope.IsAuthentic(_keys, _self) && _self.Value > 65_000) return'
  replicas: 4
  violates: [NoLoss, NoDuplicate]
  seed: 134

- name: The digest is that of the payload, without the header (R2)
  patches:
    - file: src/Reb/Protocols/Broadcast/InitialIntake.cs
      find: 'var digest = Digest.Of(message.HeaderBytes);'
      replace: 'var digest = message.Header.PayloadHash;'
    - file: src/Reb/Wire/InitialMessage.cs
      find: 'var digest = Digest.Of(bytes.AsSpan(0, BatchHeader.Length));'
      replace: 'var digest = header.PayloadHash;'
    - file: src/Reb/Protocols/Broadcast/BroadcastProtocol.cs
      find: 'Digest.Of(headerBytes.Span) : default'
      replace: 'header.PayloadHash : default'
    - file: src/Reb/Protocols/Broadcast/PayloadStore.cs
      find: 'AddStored(header.Instance, Digest.Of(body[..BatchHeader.Length]),'
      replace: 'AddStored(header.Instance, header.PayloadHash,'
    - file: src/Reb/Protocols/Broadcast/BroadcastProtocol.Journal.cs
      find: 'RestorePayload(header.Instance, Digest.Of(body[..BatchHeader.Length]),'
      replace: 'RestorePayload(header.Instance, header.PayloadHash,'
  replicas: 4
  violates: [Agreement]
  seed: 25

- name: INITIAL before the spool's sync (R0)
  patches:
    - file: src/Reb/Source/SourceHost.cs
      find: "        _batches.Add();\n        return seq;"
      replace: "        Core.OnBatchDurable(seq, now.Now, _effects);\n        CarryOut();\n        return seq;"
  replicas: 4
  violates: [SyncedBeforeSent]
  seed: 1

- name: Trusted time waits for a clock that was set back an hour
  patches:
    - file: src/Events/TrustedClock.cs
      find: 'if (ahead is <= 0 or > LongestStopNanoseconds)'
      replace: 'if (ahead <= 0)'
  scenario: Lines
  replicas: 4
  violates: [TimeFollowsClock]
  seed: 23

- name: The payload is not synced with its ECHO (R3)
  patches:
    - file: src/Reb/Kernel/Outbox.cs
      find: 'if (gate == 0) _links.TrySend(to, frame);'
      replace: 'if (gate >= 0) _links.TrySend(to, frame);'
  replicas: 4
  violates: [HoldsWhatItSays]
  seed: 19

- name: Votes are not in the journal (R13)
  patches:
    - file: src/Reb/Protocols/Broadcast/BroadcastProtocol.Effects.cs
      find: 'BroadcastRecords.Vote(vote));'
      replace: 'BroadcastRecords.Vote(vote with { Instance = vote.Instance with { Epoch = 0 } }));'
  replicas: 4
  violates: [VoteOnce]
  seed: 13

- name: The payload in the answer to FETCH is not hashed (R7)
  patches:
    - file: src/Reb/Protocols/Broadcast/BroadcastProtocol.cs
      find: 'var digest = Digest.Of(payload.Span) == header.PayloadHash ? Digest.Of(headerBytes.Span) : default;'
      replace: 'var digest = Digest.Of(headerBytes.Span);'
  replicas: 4
  violates: [Agreement]
  seed: 202

- name: Deliveries that are not durable are not in the snapshot (R11)
  patches:
    - file: src/Reb/Protocols/Broadcast/BroadcastProtocol.Journal.cs
      find: "        foreach (var delivered in _notDurable) writer.Append((byte)BroadcastRecord.Delivered, delivered.Body);\n"
      replace: ''
  scenario: Lines
  replicas: 4
  violates: [Invariant]
  seed: 33

- name: A page of deliveries is read before it is durable (R11)
  patches:
    - file: src/Reb/Protocols/Broadcast/DeliveredPages.cs
      find: "        page.Unsynced = batches;\n"
      replace: ''
  replicas: 4
  violates: [Invariant]
  seed: 14

- name: The older part of a window is not told (R9, R11)
  patches:
    - file: src/Reb/Protocols/Broadcast/BroadcastProtocol.Effects.cs
      find: "                _packer.AddVote(ReplicaSet.Of(to), new(VoteKind.Done, instance, digest));\n"
      replace: "                continue;\n"
  replicas: 4
  violates: [Progress]
  seed: 29

- name: The proofs of a start are forgotten (R13)
  patches:
    - file: src/Reb/Protocols/Start/StartProtocol.cs
      find: 'mark.Counter <= proofs[1].Mark.Counter) return;'
      replace: 'mark.Counter < proofs[1].Mark.Counter) return;'
  test: ReplicaRestartTests.A_replica_wiped_again_and_again_still_gets_proofs_of_its_first_start

- name: A page of deliveries is written before its payloads are durable where they stand (R11)
  patches:
    - file: src/Reb/Protocols/Broadcast/PayloadStore.cs
      find: '            if (IsDurable(entries, last)) bytes'
      replace: '            if (IsDurable(entries, last) || last > 0) bytes'
  test: DeliveredPagesTests.A_page_waits_for_a_batch_that_a_snapshot_has_moved

- name: A page of deliveries names what retention has dropped (R11)
  patches:
    - file: src/Reb/Protocols/Broadcast/DeliveredPages.cs
      find: 'batch.Address.FileIndex != 0 && batch.Address.FileIndex >= journal.OldestFile;'
      replace: 'batch.Address.FileIndex != 0;'
  test: DeliveredPagesTests.Of_a_page_whose_batches_stand_in_several_files_only_those_go_whose_file_goes

- name: A changed shard is used (O7)
  patches:
    - file: src/Reb/Kernel/ReplicaKernel.cs
      find: "        if (Digest.Of(envelope.Body) != envelope.BodyHash) return false;\n"
      replace: ''
  test: ShardIntakeTests.A_shard_that_was_changed_on_its_path_is_dropped_and_the_others_rebuild_the_batch

- name: The last cut of an epoch goes with its old file
  patches:
    - file: src/Reb/Protocols/Order/OrderProtocol.Journal.cs
      find: 'if (Core.Agreed.HasEnded && '
      replace: 'if (Core.Agreed.HasEnded && Core.Agreed.Height == 0 && '
  test: EpochEndTests.The_cut_that_ends_an_epoch_outlasts_the_retention_of_the_journal

- name: Checkpoints ignore the size of the state (T11)
  patches:
    - file: src/Reb/Protocols/Order/OrderCheckpoints.cs
      find: ' && state.CheckpointDebt == 0'
      replace: ''
  test: LargeStateTests.Checkpoints_follow_the_bytes_and_are_equal_also_after_a_restart

- name: A state refers to a file that retention deletes
  patches:
    - file: src/Reb/Kernel/Journal.cs
      find: 'address.FileIndex > _movedUpTo && '
      replace: ''
  test: LargeStateTests.Shared_state_outlasts_retention

- name: A snapshot calls for the next
  patches:
    - file: src/Reb/Kernel/Journal.cs
      find: '(!_log.NeedsRoll || _bytesSinceSnapshot < FileBytes / 2)'
      replace: '(!_log.NeedsRoll || _bytesSinceSnapshot == 0)'
  test: ReplicaSnapshotTests.A_snapshot_that_fills_a_segment_does_not_call_for_the_next

- name: A replica whose disk fails tells it only when the disk works
  patches:
    - file: src/Reb/Kernel/ReplicaKernel.cs
      find: '=> Parts.Links.TrySend(_domain.NodeOf(to), frame);'
      replace: '=> _outbox.Add(_domain.NodeOf(to), frame);'
  test: VoterProtocolTests.A_replica_whose_disk_no_longer_writes_can_still_say_so

- name: A start is answered without the mark (R16)
  patches:
    - file: src/Reb/Protocols/Start/StartProtocol.cs
      find: '_marks?.Respond(to);'
      replace: ''
  test: JournalMarkTests.A_reverted_replica_knows_before_its_start_is_settled_and_after_further_starts

- name: A new link brings no mark (R16)
  patches:
    - file: src/Reb/Protocols/Start/StartProtocol.cs
      find: '_marks?.Respond(peer);'
      replace: ''
  test: JournalMarkTests.A_replica_that_resumes_with_its_memory_is_stopped_when_a_link_comes_up

- name: A forged mark counts (R16)
  patches:
    - file: src/Reb/Protocols/Start/MarkExchange.cs
      find: 'isOwn ? Verdict.Accepted : Verdict.BadSignature'
      replace: 'Verdict.Accepted'
  test: JournalMarkTests.A_forged_or_foreign_mark_is_rejected_and_counted

- name: A mark is sent before it is durable (R16)
  patches:
    - file: src/Reb/Protocols/Start/MarkExchange.cs
      find: '_kernel.Send(peer, frame);'
      replace: '_kernel.SendAtOnce(peer, frame);'
  test: JournalMarkTests.A_power_cut_that_tears_an_unsynced_mark_is_no_loss

- name: A mark advances before it was returned (R17)
  patches:
    - file: src/Reb/Protocols/Start/RollbackProtocol.cs
      find: 'keeper.HasMark && !keeper.HasReturned'
      replace: 'keeper.HasMark && !keeper.HasReturned && _head <= keeper.Mark.Position'
  test: RollbackTests.A_late_proof_stops_them_although_they_have_got_further_than_before

- name: A mark that an edge forged counts (R17)
  patches:
    - file: src/Reb/Protocols/Start/RollbackProtocol.cs
      find: 'return Verdict.BadSignature;'
      replace: '_verdicts.Count(Verdict.BadSignature);'
  test: RollbackTests.An_edge_cannot_forge_a_mark

- name: A mark of another journal counts (R17)
  patches:
    - file: src/Reb/Protocols/Start/RollbackProtocol.cs
      find: '!mark.IsAfter(keeper.Mark)'
      replace: 'mark.Position <= keeper.Mark.Position'
  test: RollbackTests.Marks_of_another_journal_prove_nothing

- name: The backlog of an unknown incarnation gets no STATUS (R9)
  patches:
    - file: src/Reb/Protocols/Broadcast/BroadcastProtocol.cs
      find: '!Core.Knows(incarnation)'
      replace: 'newest == 0'
  test: RollbackTests.A_stream_continues_although_the_replicas_have_forgotten_all_of_it

- name: A repair ignores a checkpoint of the same cut (T21)
  patches:
    - file: src/Reb/Protocols/Order/CheckpointTransfer.cs
      find: 'agreed.Height >= _repairFrom'
      replace: 'agreed.Height > _repairFrom + 1_000'
  test: DivergenceTests.In_an_idle_domain_it_raises_one_alarm_and_stays_repaired_after_a_restart

- name: A busy domain compares no states (T20)
  patches:
    - file: src/Reb/Protocols/Order/DivergenceProtocol.cs
      find: '_order.CutApplied += OnCut;'
      replace: '_order.CutApplied -= OnCut;'
  test: DivergenceTests.In_a_domain_that_never_rests_it_is_repaired_too

- name: A state that f cores have is attested (T20)
  patches:
    - file: src/Reb.Protocol/Order/StateComparison.cs
      find: 'if (sizes[0] < quorums.OneCorrect) return false;'
      replace: ''
  test: DivergenceTests.One_liar_neither_starts_a_repair_nor_accuses_a_correct_core

- name: An absent core ends a split (T21)
  patches:
    - file: src/Reb.Protocol/Order/StateComparison.cs
      find: ' || (IsSplit && !_isConclusive)'
      replace: ''
  test: DivergenceTests.Two_attested_states_wait_for_an_operator_also_while_a_core_is_stopped

- name: A repair does not wait for a second state (T21)
  patches:
    - file: src/Reb.Protocol/Order/StateComparison.cs
      find: '_isConclusive ? since : since.PlusMilliseconds(GraceMs)'
      replace: 'since'
  test: DivergenceTests.Two_attested_states_wait_for_an_operator_also_while_a_core_is_stopped

- name: A withdrawal is forgotten at a restart (T21)
  patches:
    - file: src/Reb/Protocols/Transfer/CheckpointStore.cs
      find: 'journal.Append((byte)TransferRecord.Withdrawn, TransferRecords.Withdrawn(incarnation));'
      replace: ''
  test: DivergenceTests.A_checkpoint_of_the_wrong_state_stays_withdrawn_after_a_restart

- name: Every comparison raises an alarm (T20)
  patches:
    - file: src/Reb/Protocols/Order/DivergenceProtocol.cs
      find: 'if (!isRecent) _statements'
      replace: '_statements'
  test: DivergenceTests.A_second_repair_and_a_second_alarm_wait

- name: A replica that lost its votes counts as a voter (R13, T12)
  patches:
    - file: src/Reb/Protocols/Voters/VoterProtocol.cs
      find: "        if (_start.EchoForbidden) return VoterState.VotesLost;\n"
      replace: ''
  test: VoterProtocolTests.One_lost_disk_is_a_warning_and_two_end_the_agreement

- name: The replicas do not tell an edge that they cannot agree
  patches:
    - file: src/Reb/Protocols/Voters/VoterProtocol.cs
      find: '_broadcast.TellSources(_health.Error is null);'
      replace: ''
  test: VoterProtocolTests.An_edge_without_new_events_says_within_five_seconds_that_nothing_can_be_agreed_on

- name: What an epoch delivered and did not order is read as the batch (T13)
  patches:
    - file: src/Reb/Protocols/Epochs/PastEpochs.cs
      find: 'seq <= OrderedIn(i)?.GetValueOrDefault(incarnation) && '
      replace: ''
  test: PastEpochsTests.What_an_epoch_delivered_and_did_not_order_is_not_read

- name: A payload that an equivocating source showed counts as the decided one (R4)
  patches:
    - file: src/Reb/Protocols/Broadcast/PayloadStore.cs
      find: 'First(incarnation, seq)?.IsDelivered != false'
      replace: 'seq > 0'
  test: InitialIntakeTests.A_payload_that_is_held_and_not_delivered_is_not_read_as_the_batch

- name: A replica keeps asking for a checkpoint that its source has replaced (T11)
  patches:
    - file: src/Reb.Protocol/Order/OrderTransfer.cs
      find: '.Contains(from)) _timeOuts = TimeOutsPerPart;'
      replace: '.Contains(from)) _timeOuts = 0;'
  test: OrderTransferTests.Only_a_source_that_has_replaced_the_checkpoint_is_left_at_once

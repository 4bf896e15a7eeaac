# Violations of the broker's rules.

- name: Any edge passes on messages (B1)
  patches:
    - file: src/Replicated/Topics/AgreedTopics.cs
      find: 'topic.Edges.Contains(edge)'
      replace: 'true'
  scenario: Broker
  replicas: 4
  violates: [OnlyPublished]
  seed: 0

- name: A message inherits the right of the previous client (B1)
  patches:
    - file: src/Replicated/Topics/AgreedTopics.cs
      find: ' || !message.Client.SequenceEqual(last.Client)'
      replace: ''
  test: AgreedTopicsTests.Each_message_of_a_batch_needs_the_right_to_its_topic

- name: A broker gets all of a mixed batch (B1)
  patches:
    - file: src/Mis.Core/Feeds/ItemMaker.cs
      find: '== entry.Events'
      replace: '> 0'
  test: BrokerItemTests.A_mixed_batch_leaks_no_other_event

- name: A revocation has no grace period (B2)
  patches:
    - file: src/Replicated/Topics/AgreedTopics.cs
      find: 'time + GraceNanoseconds'
      replace: 'time'
  test: AgreedTopicsTests.A_revoked_right_lasts_ten_seconds
  arguments: [false]

- name: A restored grace period never ends (B2)
  patches:
    - file: src/Replicated/Topics/AgreedTopics.cs
      find: '{one.Value}'
      replace: '{long.MaxValue}'
  test: AgreedTopicsTests.A_revoked_right_lasts_ten_seconds
  arguments: [true]

- name: The table of one replica is adopted (B3)
  patches:
    - file: src/Broker/Cores/TableVote.cs
      find: 'Quorums.OneCorrect'
      replace: 'Quorums.Faults'
  scenario: Broker
  replicas: 4
  violates: [OnlyPublished, Revocation]
  seed: 0

- name: Messages pass a table that the broker lacks (B4)
  patches:
    - file: src/Broker/Cores/FeedIntake.cs
      find: ' && next.Version <= _context.Table.Version'
      replace: ''
  test: SubscribeTests.Messages_wait_for_the_table_that_was_decided_before_them

- name: A position is acknowledged before the sync (B4)
  patches:
    - file: src/Broker/Cores/FeedIntake.cs
      find: 'if (!_isUnsynced && _syncing.Count == 0) '
      replace: ''
  test: SubscribeTests.A_position_is_acknowledged_only_when_it_is_durable

- name: The right to subscribe is not checked at delivery (B5)
  patches:
    - file: src/Broker/Sessions/SubscriptionSet.cs
      find: 'Subscription.MayGet(context.Table, topic, client)'
      replace: 'true'
  scenario: Broker
  replicas: 4
  violates: [Revocation]
  seed: 0

- name: A broker trusts the replica's check of the publisher (B6)
  patches:
    - file: src/Broker/Cores/DirectIntake.cs
      find: 'if (IsAllowed(message))'
      replace: 'if (true)'
  scenario: Broker
  replicas: 4
  violates: [OnlyPublished]
  seed: 0

- name: A replica relays messages of any class (B6)
  patches:
    - file: src/Mis.Core/Topics/TopicProtocol.cs
      find: 'is { Tolerate: TopicTolerance.Crash }'
      replace: 'is not null'
  test: TopicProtocolTests.A_frame_with_one_forbidden_message_is_not_relayed
  arguments: [local, alice]

- name: The subscriber's gateway does not verify hashes (B7)
  patches:
    - file: src/Broker/Queues/MessageBlock.cs
      find: 'if (error is not null) properties = null;'
      replace: ''
  scenario: Broker
  replicas: 4
  violates: [OnlyPublished]
  seed: 0

- name: Files are deleted before sessions count their losses (B8)
  patches:
    - file: src/Broker/Sessions/Retention.cs
      find: 'if (!Discard(lane, end, ref budget)) return true;'
      replace: ''
  test: LossTests.Messages_in_deleted_files_are_counted_exactly

- name: A register's cursor passes unacknowledged messages (B9)
  patches:
    - file: src/Broker/Sessions/Session.cs
      find: 'place = sent.Before;'
      replace: 'break;'
  scenario: Broker
  replicas: 4
  violates: [SameSequence]
  seed: 1

- name: PUBACK does not wait for the edge (B10)
  patches:
    - file: src/Broker/Clients/Publisher.cs
      find: ' && next.Bundle <= outbox.Durable'
      replace: ''
  scenario: Broker
  replicas: 4
  violates: [Progress]
  seed: 1

- name: Every urgent message overtakes (B11)
  patches:
    - file: src/Broker/Sessions/SessionReader.cs
      find: '!= TopicOrder.Total'
      replace: '!= TopicOrder.None'
  scenario: Broker
  replicas: 4
  violates: [SameSequence]
  seed: 0

- name: An urgent reply overtakes its cause (B11)
  patches:
    - file: src/Broker/Sessions/SessionReader.cs
      find: 'overtakes || isUrgentFirst'
      replace: 'urgent.Block is not null'
  scenario: Causal
  replicas: 4
  violates: [Causal]
  seed: 1

- name: A forbidden message is retained (B12)
  patches:
    - file: src/Replicated/Topics/AgreedTopics.cs
      find: 'isAdmitted && message.Retain'
      replace: 'message.Retain'
  test: AgreedRetainedTests.The_last_admitted_message_of_each_name_survives_a_restart

- name: Retained messages outlive their topic (B12)
  patches:
    - file: src/Replicated/Topics/AgreedTopics.cs
      find: 'Retained?.OnTable(next);'
      replace: ''
  test: AgreedRetainedTests.Messages_go_with_their_topic_or_publisher

- name: A refused update leaves the old message (B13)
  patches:
    - file: src/Replicated/Topics/AgreedRetained.cs
      find: 'Messages.Put(Encoding'
      replace: 'if (limit is null) Messages.Put(Encoding'
  test: AgreedRetainedTests.An_update_above_the_limit_deletes_the_old_message

- name: A wrong time deletes retained messages (B13)
  patches:
    - file: src/Replicated/Topics/AgreedRetained.cs
      find: ' && LimitReachedBy(message, table) is not null'
      replace: ''
  test: AgreedRetainedTests.Expired_messages_give_way_only_when_the_room_is_needed

- name: A retained message of one replica is adopted (B14)
  patches:
    - file: src/Broker/Queues/RetainedFetch.cs
      find: 'Quorums.OneCorrect'
      replace: 'Quorums.Faults'
  test: RetainedCopyTests.One_core_can_neither_add_nor_hide_a_message

- name: A fetch ends with f + 1 replicas (B14)
  patches:
    - file: src/Broker/Queues/RetainedFetch.cs
      find: 'Quorums.CorrectMajority'
      replace: 'Quorums.OneCorrect'
  test: RetainedCopyTests.One_core_can_neither_add_nor_hide_a_message

- name: A fetched message overwrites a newer one (B14)
  patches:
    - file: src/Broker/Queues/RetainedFetch.cs
      find: ' && !Changed.Contains(one.Name)'
      replace: ''
  test: RetainedCopyTests.Changes_during_a_fetch_win

- name: A fetch ends ahead of the feed (B14)
  patches:
    - file: src/Broker/Queues/RetainedFetch.cs
      find: ' && core.Position <= position'
      replace: ''
  test: RetainedCopyTests.Changes_during_a_fetch_win

- name: Messages on their way take no room (B15)
  patches:
    - file: src/Broker/Queues/RetainedMessages.cs
      find: 'if (growth != 0) _admitted'
      replace: 'if ((growth = 0) != 0) _admitted'
  test: RetainedCopyTests.The_limit_counts_messages_that_are_not_ordered_yet

- name: A relayed message is not retained until it is ordered (B15)
  patches:
    - file: src/Broker/Cores/DirectIntake.cs
      find: 'if (isInTime)'
      replace: 'if (!isInTime)'
  test: RetainedCopyTests.A_crash_tolerant_message_is_current_once_it_is_relayed

- name: Brokers send no heartbeat (B16)
  patches:
    - file: src/Broker/BrokerHost.cs
      find: '_outbox.SendHeartbeat();'
      replace: ''
  test: CrashLossTests.A_lost_frame_is_reported_once
  arguments: [heartbeat]

- name: Ordered copies reveal no loss (B16)
  patches:
    - file: src/Broker/Cores/FeedIntake.cs
      find: '_losses.OnOrdered(block);'
      replace: ''
  test: CrashLossTests.A_lost_frame_is_reported_once
  arguments: [copy]

- name: A late frame counts as lost (B16)
  patches:
    - file: src/Broker/Cores/DirectLosses.cs
      find: 'TimeoutMs = 2_000'
      replace: 'TimeoutMs = 0'
  test: CrashLossTests.Late_and_repeated_frames_are_no_loss

- name: A restarted broker does not fetch retained messages (B14)
  patches:
    - file: src/Broker/Queues/RetainedFetch.cs
      find: 'messages.Put(one.Name, one)'
      replace: 'messages.Find(one.Name)'
  scenario: Broker
  replicas: 4
  violates: [Progress]
  seed: 0

- name: A part of a payload passes alone
  patches:
    - file: src/Replicated/Topics/AgreedTopics.cs
      find: 'message.Continues && Retained is not null'
      replace: 'message.Continues && Retained is null'
  test: AgreedRetainedTests.A_part_of_a_payload_goes_only_with_the_event_before_it

- name: A QoS 2 resend is stored again
  patches:
    - file: src/Broker/Clients/Publisher.cs
      find: 'packet.Dup || known.Payload'
      replace: 'packet.Dup && known.Payload'
  test: ExactlyOnceTests.A_resend_is_recognized_after_a_restart_but_a_reused_identifier_is_not_taken_for_one

- name: A reused QoS 2 identifier counts as a resend
  patches:
    - file: src/Broker/Clients/Publisher.cs
      find: ' && (packet.Dup || known.Payload == payload)'
      replace: ''
  test: ExactlyOnceTests.A_resend_is_recognized_after_a_restart_but_a_reused_identifier_is_not_taken_for_one

- name: A restored QoS 2 session needs no quorum
  patches:
    - file: src/Broker/Sessions/SessionTable.cs
      find: 'one.Qos == 2'
      replace: 'one.Qos == 3'
  test: ExactlyOnceTests.After_a_restart_the_session_waits_for_its_register

- name: An unsaved message is sent at QoS 2
  patches:
    - file: src/Broker/Clients/ClientWire.cs
      find: '^= 0b110'
      replace: '^= 0'
  test: ExactlyOnceTests.Without_a_quorum_the_client_holds_no_identifier_that_the_register_lacks

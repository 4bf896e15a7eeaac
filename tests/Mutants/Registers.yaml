# Defects in quorum registers (Q1 to Q11).

- name: The signature does not cover the generation (Q1)
  patches:
    - file: src/Reb.Protocol/Registers/SignedRegister.cs
      find: 'content, value.Stamp.Generation'
      replace: 'content, 0'
  test: RegisterTests.Histories_are_linearizable
  arguments: [4, 200]

- name: A replica stores unsigned values (Q1)
  patches:
    - file: src/Reb.Protocol/Registers/RegisterReplica.cs
      find: ' || !effects.Verify(value)'
      replace: ''
  test: RegisterTests.A_replica_stores_only_what_the_sender_signed

- name: A lower value replaces a higher one (Q2)
  patches:
    - file: src/Reb.Protocol/Registers/RegisterReplica.cs
      find: 'if (!value.IsAfter(held))'
      replace: 'if (value == held)'
  test: RegisterTests.Histories_are_linearizable
  arguments: [4, 200]

- name: A replica does not persist (Q2)
  patches:
    - file: src/Reb.Protocol/Registers/RegisterReplica.cs
      find: 'effects.Persist(store.Put(value, wall));'
      replace: 'store.Put(value, wall);'
  test: RegisterTests.Histories_are_linearizable
  arguments: [4, 200]

- name: f + 1 acknowledgments complete a write (Q3)
  patches:
    - file: src/Reb.Protocol/Registers/RegisterOperations.cs
      find: 'acknowledged >= quorums.Intersecting'
      replace: 'acknowledged >= quorums.OneCorrect'
  test: RegisterTests.Histories_are_linearizable
  arguments: [4, 200]

- name: A repeated response counts twice (Q3)
  patches:
    - file: src/Reb.Protocol/Registers/RegisterResponses.cs
      find: 'if (From.Contains(from)) return false;'
      replace: ''
  test: RegisterTests.Histories_are_linearizable
  arguments: [4, 200]

- name: A reader believes any value (Q4)
  patches:
    - file: src/Reb.Protocol/Registers/RegisterResponses.cs
      find: 'var isValid = effects.Verify(value);'
      replace: 'var isValid = true;'
  test: RegisterTests.Histories_are_linearizable
  arguments: [4, 200]

- name: A reader accepts the value of another register (Q4)
  patches:
    - file: src/Reb.Protocol/Registers/RegisterOperations.cs
      find: 'value.Key != operation.Key'
      replace: 'false'
  test: RegisterTests.Histories_are_linearizable
  arguments: [4, 200]

- name: A reader does not write back (Q5)
  patches:
    - file: src/Reb.Protocol/Registers/RegisterOperations.cs
      find: 'responses.Holding(highest) >= quorums.Intersecting'
      replace: 'true'
  test: RegisterTests.Histories_are_linearizable
  arguments: [4, 200]

- name: A higher value acknowledges a write-back (Q5)
  patches:
    - file: src/Reb.Protocol/Registers/RegisterOperations.cs
      find: 'if (responses.HighestAbove(value)'
      replace: 'if (!operation.IsRead && responses.HighestAbove(value)'
    - file: src/Reb.Protocol/Registers/RegisterOperations.cs
      find: ' && responses.From.Count == quorums.Replicas'
      replace: ''
  test: RegisterTests.Histories_are_linearizable
  arguments: [4, 200]

- name: A fenced write succeeds (Q6)
  patches:
    - file: src/Reb.Protocol/Registers/RegisterOperations.cs
      find: 'RegisterOutcome.Superseded'
      replace: 'RegisterOutcome.Done'
  test: RegisterTests.Histories_are_linearizable
  arguments: [4, 200]

- name: A write is superseded without proof (Q6)
  patches:
    - file: src/Reb.Protocol/Registers/RegisterResponses.cs
      find: '&& IsAuthentic(value)'
      replace: '&& (floor is not null || IsAuthentic(value))'
  test: RegisterTests.Histories_are_linearizable
  arguments: [4, 200]

- name: f identical responses are authentic (Q7)
  patches:
    - file: src/Reb.Protocol/Registers/RegisterResponses.cs
      find: '>= quorums.OneCorrect'
      replace: '>= quorums.Faults'
  test: RegisterTests.Histories_are_linearizable
  arguments: [7, 60]

- name: A reader passes over a value that it cannot verify (Q7)
  patches:
    - file: src/Reb.Protocol/Registers/RegisterOperations.cs
      find: 'responses.NotAbove(highest) < quorums.Intersecting'
      replace: 'false'
  test: RegisterTests.A_value_of_a_former_gateway_is_read_although_a_liar_hides_it

- name: Requests are sent once (Q8)
  patches:
    - file: src/Reb.Protocol/Registers/RegisterOperations.cs
      find: ' || _now >= operation.Retransmit'
      replace: ''
  test: RegisterTests.Operations_are_bounded_retransmitted_and_time_out

- name: Operations never time out (Q8)
  patches:
    - file: src/Reb.Protocol/Registers/RegisterOperations.cs
      find: ' || now >= operation.Timeout'
      replace: ''
  test: RegisterTests.Operations_are_bounded_retransmitted_and_time_out

- name: A new replica responds before it has copied (Q9)
  patches:
    - file: src/Reb.Protocol/Registers/RegisterReplica.cs
      find: 'if (!IsReady) return Drop(RegisterError.NotReady);'
      replace: ''
  test: RegisterTests.Histories_are_linearizable
  arguments: [4, 200]

- name: A new replica copies forged values (Q9)
  patches:
    - file: src/Reb.Protocol/Registers/RegisterCopy.cs
      find: ' && _effects.Verify(value)'
      replace: ''
  test: RegisterTests.Histories_are_linearizable
  arguments: [4, 200]

- name: Replicas that are copying count toward a quorum (Q9)
  patches:
    - file: src/Reb.Protocol/Registers/RegisterCopy.cs
      find: 'if (source.IsReady) '
      replace: ''
  test: RegisterTests.A_copy_needs_a_quorum_of_ready_replicas_or_all

- name: A value is deleted before those it replaced (Q10)
  patches:
    - file: src/Reb.Protocol/Registers/RegisterStore.cs
      find: 'Math.Min(expires,'
      replace: 'Math.Min(value.Value.Expires,'
  test: RegisterTests.A_value_is_kept_as_long_as_those_it_replaced_and_at_most_32_days

- name: A gateway can fill the whole store (Q11)
  patches:
    - file: src/Reb.Protocol/Registers/RegisterReplica.cs
      find: 'store.Capacity / gateways'
      replace: 'store.Capacity'
  test: RegisterTests.A_gateway_fills_only_its_share

- name: Signature checks are free (Q11)
  patches:
    - file: src/Reb.Protocol/Registers/RegisterReplica.cs
      find: 'SignaturesPerSecond, 1, now'
      replace: 'SignaturesPerSecond, 0, now'
  test: RegisterTests.A_flooding_gateway_causes_a_bounded_number_of_signature_checks

- name: A response does not wait for the disk (Q2)
  patches:
    - file: src/Reb/Registers/RegisterProtocol.cs
      find: '_kernel.SendLowPriority(from,'
      replace: '_kernel.Parts.Links.TrySend(from,'
  test: RegisterAdapterTests.Only_durable_values_are_acknowledged_or_read

- name: Compaction drops live values (Q2)
  patches:
    - file: src/Reb/Registers/RegisterLog.cs
      find: 'entry.File < file'
      replace: 'false'
  test: RegisterAdapterTests.The_log_is_compacted_and_expired_values_leave_it

- name: A replaced core does not copy (Q9)
  patches:
    - file: src/Reb/Registers/RegisterProtocol.cs
      find: '_membership.Since == 1 ?'
      replace: 'true ?'
  test: RegisterAdapterTests.Values_survive_the_replacement_of_every_node

- name: A core that lost its disk does not copy (Q9)
  patches:
    - file: src/Reb/Registers/RegisterProtocol.cs
      find: '_log.Append(default(RegisterMembership));'
      replace: ''
  test: RegisterAdapterTests.A_core_with_a_lost_or_damaged_disk_copies_again
  arguments: [true]

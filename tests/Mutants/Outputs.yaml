# Defects in the feed of the cores and in the gateway. Forwarding.yaml has those of the forwarding between them.

- name: A list of outputs that one replica sends is believed
  patches:
    - file: src/Outputs/Gateway/GatewayHost.cs
      find: 'count < _domain.Quorums.OneCorrect'
      replace: 'count < 1'
  scenario: Outputs
  replicas: 4
  violates: [AckedIsWritten, OnlyAgreed, Progress]
  seed: 22

- name: The gateway acknowledges before its disk has synced (F5)
  patches:
    - file: src/Outputs/Gateway/GatewayHost.cs
      find: "        _unsynced.Enqueue((_ticket + 1, report.Output, report.Run, output.Progress));\n"
      replace: "        output.OnStored(output.Progress);\n"
  scenario: Outputs
  replicas: 4
  violates: [AckedIsWritten]
  seed: 55

- name: The payload of an item is not hashed (F4)
  patches:
    - file: src/Outputs/Gateway/GatewayOutput.cs
      find: "        if (Digest.Of(payload.Span) != head.PayloadHash) return Verdict.NotEntitled;\n"
      replace: ''
  scenario: Outputs
  replicas: 4
  violates: [OnlyAgreed]
  seed: 137

- name: Forged items are handed on with the true one (F4)
  patches:
    - file: src/Outputs/Gateway/GatewayOutput.cs
      find: 'if (item.Digest == digest) _writers'
      replace: '_writers'
  scenario: Outputs
  replicas: 4
  violates: [OnlyAgreed, InOrder]
  seed: 22

- name: A gateway without its state begins where one replica says (F5)
  patches:
    - file: src/Outputs/Gateway/GatewayOutput.cs
      find: 'last.Select(one => one.Position).OrderDescending().ElementAt(_domain.Quorums.Faults)'
      replace: 'last.Select(one => one.Position).Max()'
  scenario: Outputs
  replicas: 4
  violates: [AckedIsWritten, BeginsWhereDecided]
  seed: 7

- name: A gateway goes on where it first was
  patches:
    - file: src/Outputs/Gateway/ProgressLog.cs
      find: '_outputs[BinaryPrimitives.ReadUInt32LittleEndian(body)] = Read(body);'
      replace: '_outputs.TryAdd(BinaryPrimitives.ReadUInt32LittleEndian(body), Read(body));'
  scenario: Outputs
  replicas: 4
  violates: [AckedIsWritten]
  seed: 14

- name: The mark of a destination is not stored
  patches:
    - file: src/Outputs/Gateway/ProgressLog.cs
      find: "        progress.Mark.Span.CopyTo(bytes.AsSpan(HeadBytes));\n"
      replace: ''
  scenario: Outputs
  replicas: 4
  violates: [ExactlyOnce]
  seed: 17

- name: Gateways do not hear of new outputs
  patches:
    - file: src/Mis.Core/Feeds/OutputProtocol.cs
      find: "            foreach (var gateway in _up) SendList(gateway, agreed.Tenant, frame);\n"
      replace: ''
  scenario: Outputs
  replicas: 4
  violates: [Progress]
  seed: 2

- name: A paused output keeps its replica busy
  patches:
    - file: src/Mis.Core/Feeds/OutputProtocol.cs
      find: 'if (session.MaySend) next ='
      replace: 'next ='
  scenario: Outputs
  replicas: 4
  violates: [Progress]
  seed: 10

- name: What a replica has deleted is nothing for the output (F7)
  patches:
    - file: src/Mis.Core/Feeds/OutputSession.cs
      find: 'out var item) is false) break;'
      replace: 'out var item) is false) item = null;'
  test: OutputSessionTests.Digests_end_before_a_deleted_batch

- name: Of what a replica has deleted only the border is looked for (F7)
  patches:
    - file: src/Mis.Core/Feeds/OutputSession.cs
      find: "            if (Has(below)) here = below;\n"
      replace: "            if (Has(below)) break;\n"
  test: OutputSessionTests.The_lowest_position_is_found_below_a_hole

- name: An output begins before the cut of its definition
  patches:
    - file: src/Replicated/Feeds/AgreedFeed.cs
      find: '? Position : 0'
      replace: '? Head : 0'
  scenario: Outputs
  replicas: 4
  violates: [BeginsWhereDecided]
  seed: 1

- name: The number of a removed output is used again
  patches:
    - file: src/Replicated/Feeds/AgreedFeed.cs
      find: '_state.NumberNext++'
      replace: '(uint)named.Count + 1'
  test: AgreedFeedTests.A_new_output_does_not_get_the_number_of_a_removed_one

- name: A snapshot leaves out the cut under way
  patches:
    - file: src/Replicated/Feeds/AgreedFeed.cs
      find: '_state.Cut = _cut.Count > 0 ?'
      replace: '_state.Cut = _cut.Count < 0 ?'
  test: AgreedFeedTests.A_snapshot_within_a_cut_keeps_the_entries_of_that_cut

- name: The events of a selection lose their places in the batch
  patches:
    - file: src/Replicated/Preparation/EventSelector.cs
      find: 'chosen.Add((ushort)(index | flag))'
      replace: 'chosen.Add((ushort)chosen.Count)'
  scenario: Outputs
  replicas: 4
  violates: [OnlyAgreed]
  seed: 3

- name: A batch is selected whole if one of its events is
  patches:
    - file: src/Replicated/Preparation/EventSelector.cs
      find: 'if (chosen.Count == index && refused.IsEmpty && missing.IsEmpty) return'
      replace: 'if (chosen.Count > 0) return'
  scenario: Outputs
  replicas: 4
  violates: [OnlyAgreed]
  seed: 3

- name: Cores accept Teams on a shared gateway below its feature level
  patches:
    - file: src/Contracts/Feeds/SharedGatewayRules.cs
      find: 'Feature.PagingOutputs.IsAt(featureLevel) ||'
      replace: 'featureLevel > 0 ||'
  test: SharedGatewayTests.Below_their_feature_level_the_paging_kinds_are_refused_as_by_older_cores

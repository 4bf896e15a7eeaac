# Defects in the choice of paths, in coding and in encryption (O1 to O10).

- name: Batches get no receipt (O1)
  patches:
    - file: src/Reb/Kernel/ReplicaKernel.cs
      find: 'is EnvelopeContent.Initial or EnvelopeContent.Shard or EnvelopeContent.PathProbe)'
      replace: 'is EnvelopeContent.PathProbe)'
  scenario: Paths
  replicas: 4
  violates: [NoFalseBlame]
  seed: 0

- name: Only probes are measured (O1)
  patches:
    - file: src/Reb/Source/PathSender.cs
      find: 'if (_chooser is null || seq is null) return;'
      replace: 'if (_chooser is null || seq != 0) return;'
  scenario: Paths
  replicas: 4
  violates: [FaultIsReported, Deadline]
  seed: 24

- name: An edge has only t paths (O2)
  patches:
    - file: src/Reb/Overlay/OverlayPaths.cs
      find: 'Math.Min(needed, ReplayGuard.MaxPaths)'
      replace: 'domain.PathFaults'
  scenario: Paths
  replicas: 4
  violates: [UplinkBytes, Deadline]
  seed: 5

- name: The direct path counts as one frame (O3)
  patches:
    - file: src/Reb.Protocol/Paths/PathChooser.cs
      find: '(_network.IsRelayed(path) ? 1 : _quorums.Replicas)'
      replace: '1'
  scenario: Paths
  replicas: 4
  violates: [UplinkBytes]
  seed: 1

- name: Neither an overdue receipt nor a repetition takes other paths (O4)
  patches:
    - file: src/Reb.Protocol/Paths/PathChooser.cs
      find: '((destination.UsesAllPaths || attempt > 1) && isWorthIt)'
      replace: '(destination.Path is null && isWorthIt)'
  scenario: Paths
  replicas: 4
  violates: [Deadline]
  seed: 4

- name: An edge is calm again at once (O5)
  patches:
    - file: src/Reb.Protocol/Paths/Destination.cs
      find: '(null, null, Plus(now, _hold));'
      replace: '(null, null, now);'
  scenario: Paths
  replicas: 4
  violates: [StaysParanoid]
  seed: 1

- name: A coded channel sends copies (O7)
  patches:
    - file: src/Reb/Source/PathSender.cs
      find: 'new(effect.To.Bits & ~coded.Bits)'
      replace: 'effect.To'
  scenario: Paths
  replicas: 4
  violates: [UplinkBytes]
  seed: 5

- name: Envelopes are not encrypted (O9)
  patches:
    - file: src/Reb/Overlay/EnvelopeSender.cs
      find: '_paths.AreEncrypted && !route.IsEmpty'
      replace: '_paths.AreEncrypted && route.Length > 1'
  scenario: Paths
  replicas: 4
  violates: [Confidentiality]
  seed: 0

- name: Receipts are not encrypted (O9)
  patches:
    - file: src/Reb/Overlay/ReceiptSender.cs
      find: 'SealedEnvelope.Build'
      replace: 'Envelope.Build'
  scenario: Paths
  replicas: 4
  violates: [Confidentiality]
  seed: 1

- name: A path is usable whatever the deadline (O3)
  patches:
    - file: src/Reb.Protocol/Paths/Destination.cs
      find: ' && (!Paths[path].IsMeasured || Paths[path].Floor < TimeFor(path));'
      replace: ';'
  test: PathChooserTests.A_deadline_without_time_for_a_retry_keeps_all_paths_in_use

- name: The slowest path limits the others (O3)
  patches:
    - file: src/Reb.Protocol/Paths/Destination.cs
      find: 'Math.Min(count, Paths.Length / 2)'
      replace: 'count'
  test: PathChooserTests.A_slow_relay_that_is_not_in_use_changes_no_mode

- name: An overdue batch is not sent again (O4)
  patches:
    - file: src/Reb.Protocol/Paths/PathChooser.cs
      find: 'else _network.Resend(seq, path, to);'
      replace: ''
  test: PathChooserTests.A_relay_that_drops_batches_delays_none_by_500_ms_and_is_replaced
  arguments: [true]

- name: A pause of all paths makes the edge paranoid (O4)
  patches:
    - file: src/Reb.Protocol/Paths/Destination.cs
      find: 'Plus(suspicion.Since, SilentAfter)'
      replace: 'Plus(suspicion.Since, Lead)'
  test: PathChooserTests.A_pause_of_all_paths_changes_no_mode

- name: A relapse does not double the time (O5)
  patches:
    - file: src/Reb.Protocol/Paths/Destination.cs
      find: 'Math.Min(2 * _hold, HoldMax)'
      replace: '_hold'
  test: PathChooserTests.A_relapse_doubles_the_time_until_calm

- name: Time alone makes an edge calm (O5)
  patches:
    - file: src/Reb.Protocol/Paths/Destination.cs
      find: 'Paths[path].Clean >= CleanNeeded)) return;'
      replace: 'Paths[path].Clean >= 0)) return;'
  test: PathChooserTests.An_edge_stays_paranoid_while_every_path_loses_envelopes

- name: A blamed path is chosen again (O5)
  patches:
    - file: src/Reb.Protocol/Paths/Destination.cs
      find: '!(now < Paths[path].BlamedUntil) && '
      replace: ''
  test: PathChooserTests.A_relay_that_drops_batches_delays_none_by_500_ms_and_is_replaced
  arguments: [true]

- name: f replicas can cause traffic on a metered path (O6)
  patches:
    - file: src/Reb.Protocol/Paths/PathChooser.cs
      find: 'failing > _quorums.Faults'
      replace: 'failing >= _quorums.Faults'
  test: PathChooserTests.Only_more_than_f_silent_replicas_cause_batches_on_a_metered_path
  arguments: [1, false]

- name: A queue causes copies (O10)
  patches:
    - file: src/Reb.Protocol/Paths/Destination.cs
      find: 'used.HasQueue ? silentAt : '
      replace: ''
  test: PathChooserTests.A_backlog_on_a_slow_uplink_drains_without_copies_or_blame

- name: An edge stays on a relay that throttles it (O10)
  patches:
    - file: src/Reb.Protocol/Paths/PathChooser.cs
      find: 'isSlow[path] || '
      replace: ''
  test: PathChooserTests.A_relay_that_throttles_a_busy_edge_is_left_within_the_deadline

- name: Urgent batches wait behind a queue of bulk batches (O10)
  patches:
    - file: src/Reb.Protocol/Paths/PathChooser.cs
      find: ' || _network.IsBusy(path)'
      replace: ''
  test: PathChooserTests.Urgent_batches_take_another_relay_while_bulk_batches_queue
  arguments: [80000, 2]

- name: An edge stays on a relay that is always just in time (O10)
  patches:
    - file: src/Reb.Protocol/Paths/Destination.cs
      find: '_narrowEscapes.Count >= NarrowEscapesMax'
      replace: '_narrowEscapes.Count < 0'
  test: PathChooserTests.A_relay_that_is_always_just_in_time_is_left

- name: A shard counts twice (O7)
  patches:
    - file: src/Reb.Protocol/Coding/ShardAssembler.cs
      find: ' || shards.Exists(known => known.Index == index)'
      replace: ''
  test: CodingTests.Invalid_shards_get_a_verdict_and_do_not_spoil_their_message

- name: The memory for shards has no limit (O7)
  patches:
    - file: src/Reb.Protocol/Coding/ShardAssembler.cs
      find: 'Bytes > bytesMax || '
      replace: 'bytesMax < 0 || '
  test: CodingTests.Incomplete_messages_beyond_the_memory_are_dropped_and_counted

- name: All parity shards are the XOR (O8)
  patches:
    - file: src/Reb.Protocol/Coding/ErasureCoder.cs
      find: 'total == needed + 1'
      replace: 'total > needed'
  test: CodingTests.Any_t_plus_1_of_2t_plus_1_shards_rebuild_the_message
  arguments: [2]

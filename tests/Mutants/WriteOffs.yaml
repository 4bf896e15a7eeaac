# Defects in the decision that writes off lost history.

- name: Future positions are written off
  patches:
    - file: src/Replicated/Losses/WriteOffHandler.cs
      find: ': position();'
      replace: ': ulong.MaxValue - position();'
  test: WriteOffTests.Positions_that_the_domain_has_not_reached_cannot_be_written_off

- name: Future seals are written off
  patches:
    - file: src/Replicated/Losses/WriteOffHandler.cs
      find: '? ledgerSize()'
      replace: '? ulong.MaxValue - ledgerSize()'
  test: WriteOffTests.Positions_that_the_domain_has_not_reached_cannot_be_written_off

- name: Write-offs exceed their limit
  patches:
    - file: src/Replicated/Losses/WriteOffHandler.cs
      find: 'kept.Count + added'
      replace: 'added'
  test: WriteOffTests.Beyond_their_limit_the_oldest_ones_with_positions_make_room

- name: The record of a period makes room first
  patches:
    - file: src/Replicated/Losses/WriteOffHandler.cs
      find: 'one.Loss.Last == 0'
      replace: 'one.Loss.Last != 0'
  test: WriteOffTests.Beyond_their_limit_the_oldest_ones_with_positions_make_room

- name: A loss is written off twice
  patches:
    - file: src/Replicated/Losses/WriteOffHandler.cs
      find: 'Except(kept.Select'
      replace: 'Except(kept.Take(0).Select'
  test: WriteOffTests.A_write_off_is_recorded_once_and_survives_a_restart

- name: A write-off replaces the earlier ones
  patches:
    - file: src/Replicated/Losses/WriteOffHandler.cs
      find: 'MakeRoom(kept,'
      replace: 'MakeRoom([],'
  test: WriteOffTests.A_write_off_is_recorded_once_and_survives_a_restart

- name: A write-off never expires
  patches:
    - file: src/Replicated/Losses/WriteOffHandler.cs
      find: 'now - one.Time <= lifetime'
      replace: 'now - now <= lifetime'
  test: WriteOffTests.A_write_off_expires_after_twice_the_longest_retention

- name: A write-off expires before its objects
  patches:
    - file: src/Replicated/Losses/WriteOffHandler.cs
      find: 'RetentionFactor * days'
      replace: 'days'
  test: WriteOffTests.A_write_off_expires_after_twice_the_longest_retention

- name: A write-off ignores the retention of a channel
  patches:
    - file: src/Domain/DomainArchive.cs
      find: 'Append(Days).Max()'
      replace: 'Append(Days).Min()'
  test: WriteOffTests.A_write_off_expires_after_twice_the_longest_retention

- name: Level 3 accepts write-offs
  patches:
    - file: src/Replicated/Losses/ReplicatedLosses.cs
      find: 'Feature.WriteOffs'
      replace: 'Feature.Tokens'
  test: WriteOffTests.Level_3_has_neither_the_decision_nor_the_state

- name: A write-off outlasts the return of its range
  patches:
    - file: src/Replicated/Losses/AgreedWriteOffs.cs
      find: 'votes.Value >= needed'
      replace: 'votes.Value > needed'
  test: WriteOffTests.A_write_off_ends_when_all_but_f_cores_can_read_its_range_at_the_same_time

- name: The cores that never noticed a loss end its write-off
  patches:
    - file: src/Replicated/Losses/AgreedWriteOffs.cs
      find: 'domain.Quorums.Replicas - domain.Quorums.Faults'
      replace: 'domain.Quorums.OneCorrect'
  test: WriteOffTests.A_write_off_ends_when_all_but_f_cores_can_read_its_range_at_the_same_time

- name: A core reports a readable range twice
  patches:
    - file: src/Replicated/Losses/AgreedWriteOffs.cs
      find: ' && report.Core != post.Node.Id'
      replace: ''
  test: WriteOffTests.A_write_off_ends_when_all_but_f_cores_can_read_its_range_at_the_same_time

- name: A lost object counts as readable
  patches:
    - file: src/Archive/ArchiveLosses.cs
      find: ' && !IsDamaged(view, channel, span)'
      replace: ' && (!IsDamaged(view, channel, span) || span.Last > 0)'
  test: ColdLossTests.A_written_off_object_is_readable_only_when_it_is_back

- name: The end of a gap counts for all of it
  patches:
    - file: src/Archive/ArchiveLosses.cs
      find: 'first == span.First ||'
      replace: 'first >= span.First ||'
  test: ColdLossTests.A_written_off_gap_is_readable_only_when_all_of_it_is_back_or_has_expired

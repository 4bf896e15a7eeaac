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
    - file: src/Replicated/Losses/ReplicatedLosses.cs
      find: 'Append(archive.Days).Max()'
      replace: 'Append(archive.Days).Min()'
  test: WriteOffTests.A_write_off_expires_after_twice_the_longest_retention

- name: Level 3 accepts write-offs
  patches:
    - file: src/Replicated/Losses/ReplicatedLosses.cs
      find: 'Feature.WriteOffs'
      replace: 'Feature.Tokens'
  test: WriteOffTests.Level_3_has_neither_the_decision_nor_the_state

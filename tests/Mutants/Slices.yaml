# Defects in the scheduling of slices.

- name: f cores confirm a slice (L1)
  patches:
    - file: src/Client/Search/SliceSchedule.cs
      find: 'same.Count > faults'
      replace: 'same.Count >= faults'
  test: SliceScheduleTests.Colluding_cores_neither_change_nor_stop_a_search

- name: A core votes twice (L1)
  patches:
    - file: src/Client/Search/SliceSchedule.cs
      find: 'one.Core == core)) continue'
      replace: 'one.Core < 0)) continue'
  test: SliceScheduleTests.Colluding_cores_neither_change_nor_stop_a_search

- name: Too many cores are asked (L2)
  patches:
    - file: src/Client/Search/SliceSchedule.cs
      find: 'faults) <= faults'
      replace: 'faults) <= faults + 1'
  test: SliceScheduleTests.Correct_cores_share_the_work_evenly
  arguments: [7, 1, 100]

- name: A late core is not doubled (L3)
  patches:
    - file: src/Client/Search/SliceSchedule.cs
      find: ' || IsLate(one, slice, now)'
      replace: ''
  test: SliceScheduleTests.A_faulty_core_is_named_and_avoided
  arguments: [trickles]

- name: Any slower core is late (L3)
  patches:
    - file: src/Client/Search/SliceSchedule.cs
      find: 'SlowFactor = 3'
      replace: 'SlowFactor = 1'
  test: SliceScheduleTests.Jitter_causes_no_duplicates

- name: Delays do not add up (L4)
  patches:
    - file: src/Client/Search/SliceSchedule.cs
      find: 'Grace - _lag[attempt.Core]'
      replace: 'Grace'
  test: SliceScheduleTests.A_core_cannot_be_almost_late_every_time

- name: A liar is not named (L5)
  patches:
    - file: src/Client/Search/SliceSchedule.cs
      find: 'attempt.Reply != slice.Agreed &&'
      replace: 'attempt.Core < 0 &&'
  test: SliceScheduleTests.A_faulty_core_is_named_and_avoided
  arguments: [lies]

- name: A slow core is not named (L5)
  patches:
    - file: src/Client/Search/SliceSchedule.cs
      find: 'if (IsLate(attempt, slice, now))'
      replace: 'if (attempt.Core < 0)'
  test: SliceScheduleTests.A_faulty_core_is_named_and_avoided
  arguments: [trickles]

- name: A named core is asked as usual (L6)
  patches:
    - file: src/Client/Search/SliceSchedule.cs
      find: 'busy > faults ?'
      replace: 'busy < 0 ?'
  test: SliceScheduleTests.A_faulty_core_is_named_and_avoided
  arguments: [fails]

- name: A named core is never asked (L6)
  patches:
    - file: src/Client/Search/SliceSchedule.cs
      find: 'busy > faults ?'
      replace: 'busy >= 0 ?'
  test: SliceScheduleTests.Colluding_cores_neither_change_nor_stop_a_search

- name: Any number of slices is open (L7)
  patches:
    - file: src/Client/Search/SliceSchedule.cs
      find: '2 * _running.Length'
      replace: 'int.MaxValue'
  test: SliceScheduleTests.A_faulty_core_is_named_and_avoided
  arguments: [trickles]

- name: A hopeless slice stays open (L8)
  patches:
    - file: src/Client/Search/SliceSchedule.cs
      find: 'slice.Leading + left <= faults'
      replace: 'left < 0'
  test: SliceScheduleTests.Too_many_faults_end_the_search

- name: The last cores have no time limit (L8)
  patches:
    - file: src/Client/Search/SliceSchedule.cs
      find: 'return left <= faults'
      replace: 'return left < 0'
  test: SliceScheduleTests.Too_many_faults_end_the_search

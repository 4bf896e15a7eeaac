# Defects that the simulation has found. Each seed proves that the simulation still reaches its defect.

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
    - file: src/Archive/ArchiveView.cs
      find: 'shared = Range.Channels.ContainsKey(only) ? 0 : Math.Min(shared, Math.Max(Range.First, apart));'
      replace: 'shared = Range.Channels.ContainsKey(only) ? 0 : shared;'
  test: RegressionTests.A_lost_object_of_the_shared_files_hides_nothing_of_a_channel_with_its_own

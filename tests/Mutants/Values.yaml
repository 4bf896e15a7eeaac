# Defects in which values of an event a word or a name finds. Cores must agree on these.

- name: A word finds the level of an event that has none
  patches:
    - file: src/Query/Words/AllValueTests.cs
      find: 'is >= 0 and not Notice and var severity'
      replace: 'is >= 0 and not (Notice + 8) and var severity'
  test: ShipperLevelTests.The_level_is_a_value

- name: A word finds the name of the file that an edge reads
  patches:
    - file: src/Events/EventValues.cs
      find: 'isFirst: _labelsRead++ == 0'
      replace: 'isFirst: _labelsRead++ < 0'
  test: SearchOracleTests.Searches_and_rules_find_what_was_sent
  arguments: ['file, JSON']

- name: The name of a process is compared with its whole path
  patches:
    - file: src/Query/Decoded/WindowsNames.cs
      find: 'Holds(ReadOnlySpan<byte> text) => test.Holds(FileNameOf(text));'
      replace: 'Holds(ReadOnlySpan<byte> text) => test.Holds(text);'
  test: WindowsNameTests.A_started_process_is_found
  arguments: ['process.name: powershell.exe', true]

- name: A backslash in XML is taken for an escape
  patches:
    - file: src/Query/Words/Unescaped.cs
      find: 'onlyEntities: true'
      replace: 'onlyEntities: false'
  test: SearchOracleTests.A_seed_that_has_failed_passes
  arguments: ['file, Windows XML', 1]

# Defects in the backpressure from archives to edges (R15).

- name: One core is enough to slow the edges (R15)
  patches:
    - file: src/Reb.Protocol/Source/ArchiveCredit.cs
      find: 'granting >= _quorums.Available;'
      replace: 'granting >= _quorums.Replicas;'
  scenario: Overload
  replicas: 4
  violates: [FewSlowNobody]
  seed: 1

- name: f + 1 cores are not enough to slow the edges (R15)
  patches:
    - file: src/Reb.Protocol/Source/ArchiveCredit.cs
      find: 'granting >= _quorums.Available;'
      replace: 'granting >= _quorums.Available - 1;'
  scenario: Overload
  replicas: 4
  violates: [EventsSearchable, HoldIsReported]
  seed: 4

- name: Batches use up no credit (R15)
  patches:
    - file: src/Reb.Protocol/Source/ArchiveCredit.cs
      find: 'if (Admitted > released) _end += bytesOf(Admitted) + BatchOverheadBytes;'
      replace: ''
  scenario: Overload
  replicas: 4
  violates: [EventsSearchable]
  seed: 4

- name: Urgent batches are held too (R15)
  patches:
    - file: src/Reb.Protocol/Source/BroadcastSource.cs
      find: ' && incarnation.Stream.Class == StreamClass.Bulk)'
      replace: ')'
  scenario: Overload
  replicas: 4
  violates: [UrgentNotHeld]
  seed: 6

- name: The budget is the whole journal (R15)
  patches:
    - file: src/Reb.Protocol/Source/ArchiveBudget.cs
      find: '(journalLimitBytes / 2) - overshoot'
      replace: 'journalLimitBytes'
  scenario: Overload
  replicas: 4
  violates: [EventsSearchable]
  seed: 0

- name: An edge reports a hold as a stall (R15)
  patches:
    - file: src/Reb/Source/SourceHealth.cs
      find: 'core.WaitsForCredit ? core.Released : newest'
      replace: 'newest'
  scenario: Overload
  replicas: 4
  violates: [NoFalseStall]
  seed: 19

- name: A core reports a hold as a stall (R15)
  patches:
    - file: src/Reb/Protocols/Broadcast/StreamWatch.cs
      find: 'if (isHeld) stream.Since = now;'
      replace: ''
  scenario: Overload
  replicas: 4
  violates: [NoFalseStall]
  seed: 19

- name: A restart resets the lag (R15)
  patches:
    - file: src/Mis.Core/Host/ArchivePacer.cs
      find: 'journal.AppendedBytes - BytesFrom(default);'
      replace: 'journal.AppendedBytes;'
  scenario: Overload
  replicas: 4
  violates: [EventsSearchable]
  seed: 12

# Defects in fetching skipped entries of the feed (F8 to F10), and one that forks the ledger.

- name: Skipped entries are not fetched (F8)
  patches:
    - file: src/Mis.Core/Feeds/RefillProtocol.cs
      find: 'hole.Link.Epoch < since'
      replace: 'since > 0'
  scenario: Handover
  replicas: 4
  violates: [NoGap, Progress]
  seed: 1

- name: A fetched record is not verified (F8)
  patches:
    - file: src/Mis.Core/Feeds/RefillProtocol.cs
      find: 'Digest.Of(bytes.Span) != hole.Link.Digest'
      replace: 'bytes.IsEmpty'
  scenario: Handover
  replicas: 4
  violates: [NoGap, Progress]
  seed: 20

- name: A fetched batch is not verified (F8)
  patches:
    - file: src/Mis.Core/Feeds/RefillProtocol.cs
      find: 'Digest.Of(payload.Span) != hash'
      replace: 'payload.IsEmpty'
  scenario: Handover
  replicas: 4
  violates: [OnlyAgreed]
  seed: 3

- name: A core signs the end before it has what it skipped (F9)
  patches:
    - file: src/Reb/Protocols/Order/EpochBoundary.cs
      find: ' && HasHistory()'
      replace: ''
  scenario: Handover
  replicas: 4
  violates: [NoGap, Progress]
  seed: 23

- name: One peer makes a core give up (F10)
  patches:
    - file: src/Mis.Core/Feeds/RefillProtocol.cs
      find: '_deleted.Count >= _domain.Quorums.OneCorrect'
      replace: '_deleted.Count >= 1'
  scenario: Handover
  replicas: 4
  violates: [NoGap, Progress]
  seed: 155

- name: A core reports as gone what it is fetching (F10)
  patches:
    - file: src/Mis.Core/Feeds/OutputSession.cs
      find: '_feed.Await(position)'
      replace: 'position == 0'
  scenario: Handover
  replicas: 4
  violates: [NoGap]
  seed: 3

- name: A core that is fetching does not say what it has (F10)
  patches:
    - file: src/Mis.Core/Feeds/OutputSession.cs
      find: 'item is null) ReportLow('
      replace: 'item is null) SendGone('
  test: OutputSessionTests.A_fetching_core_says_what_it_has_only_when_it_is_asked_for_that

- name: A restored core forks the ledger
  patches:
    - file: src/Replicated/Ledgers/AgreedLedger.cs
      find: 'read, new(salts));'
      replace: 'read, new(default));'
  scenario: Chains
  replicas: 4
  violates: [NoFork]
  seed: 2

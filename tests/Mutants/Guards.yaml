# Defects in the checks that guard an upload, a restore, a change of the domain or a firewall.

- name: An uploaded body is not checked against its leaf
  patches:
    - file: src/Ledger/Copies/LedgerImport.cs
      find: 'entries.Exists(one => !one.Body.Matches(one.Leaf))'
      replace: 'entries.TrueForAll(one => !one.Body.Matches(one.Leaf))'
  test: ImportTests.A_body_under_another_index_is_refused

- name: The outage begins at the time of an edge whose clock is ahead
  patches:
    - file: src/Backup/Restoring/MissingPeriods.cs
      find: 'Math.Min(entry.LastTime, entry.Ordered)'
      replace: 'entry.LastTime'
  test: MissingPeriodsTests.The_outage_begins_when_the_last_event_arrived_or_was_ordered_whichever_is_earlier

- name: One core ends the search for later epochs
  patches:
    - file: src/Backup/Restoring/ChainSearch.cs
      find: 'responses.Count <= faults'
      replace: 'responses.Count < faults'
  test: ChainSearchTests.The_word_of_one_core_does_not_end_the_search

- name: Any client responds for the warden
  patches:
    - file: src/Mis.Core/Backups/ShareMailbox.cs
      find: 'client == warden && Volatile'
      replace: 'client.Length > 0 && Volatile'
  test: ShareMailboxTests.Another_client_can_neither_read_the_request_nor_respond

- name: An unknown risk to evidence counts as none
  patches:
    - file: src/Admin/Evidence/EvidenceGuard.cs
      find: 'risk is { Records: 0 }'
      replace: 'risk is not { Records: > 0 }'
  test: EvidenceGuardTests.The_word_of_one_core_does_not_permit_the_change

- name: Only the name of a record's backup is checked
  patches:
    - file: src/Admin/Evidence/BackupChecksum.cs
      find: 'hash == HashLine(path)'
      replace: 'hash[64..] == HashLine(path)[64..]'
  test: BackupChecksumTests.A_backup_is_not_intact_if_either_file_has_changed

- name: A link that is down proves an empty spool
  patches:
    - file: src/Admin/Epochs/EdgeBacklog.cs
      find: 'peer.Id == edge && peer.Up'
      replace: 'peer.Id == edge'
  test: EdgeBacklogTests.A_link_that_only_one_core_claims_proves_nothing

- name: A recovery drops what only one core has without asking
  patches:
    - file: src/Admin/Epochs/CoreStates.cs
      find: ' && LeftOut(state).Count == 0'
      replace: ''
  test: CoreStatesTests.If_one_core_has_more_the_operator_chooses_and_the_history_records_the_price

- name: The last fraction of a second blocks forever
  patches:
    - file: src/Mis.Edge.Enforcement/Enforcers/Nftables/NftablesScript.cs
      find: 'Math.Ceiling('
      replace: 'Math.Floor('
  test: NftablesScriptTests.Every_block_has_a_timeout_that_nft_accepts

- name: Silent cores pass for no loss
  patches:
    - file: src/Admin/Losses/LossOperations.cs
      find: 'losses is { IsKnown: false, Open: [] } ? throw'
      replace: 'losses is { IsKnown: false, Open: [], HasMore: true } ? throw'
  test: LossOperationsTests.No_loss_needs_the_responses_of_all_but_one_core

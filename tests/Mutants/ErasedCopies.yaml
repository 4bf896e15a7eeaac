# Defects in how edges and agents delete their copies, and confirm that.

- name: 'R21: a spool confirms while it has undelivered batches'
  patches:
    - file: src/Reb/Source/PurgeSchedule.cs
      find: '_ticket is null && !log.IsPurging)'
      replace: '_ticket is null)'
  test: PurgeTests.An_edge_confirms_once_its_earlier_batches_are_released_and_deleted

- name: 'R21: the response to another core counts'
  patches:
    - file: src/Mis.Core/Erasures/Copies/EdgeErasures.cs
      find: 'response.Core != self.Index || '
      replace: ''
  test: EdgeErasureTests.Only_the_response_to_this_core_about_this_erasure_counts

- name: 'R21: one machine confirms for a pair'
  patches:
    - file: src/Mis.Core/Erasures/Copies/EdgeErasures.cs
      find: ' ?? Describe($"{edge.Id} (machine 2)", second)'
      replace: ''
  test: EdgeErasureTests.A_pair_needs_both_machines_and_an_edge_its_agents

- name: 'R21: an agent confirms with an earlier purge'
  patches:
    - file: src/Mis.Edge/Fleet/AgentInventory.cs
      find: 'GetValueOrDefault(name) <= time'
      replace: 'GetValueOrDefault(name) <= 0'
  test: AgentServerTests.An_agent_is_awaited_until_it_has_purged_after_the_erasure_or_is_retired

- name: A core finishes an erasure that it has not hidden
  patches:
    - file: src/Replicated/Erasures/AgreedErasures.cs
      find: ' && erasure.Record.Redacted <= core.Hidden'
      replace: ''
  test: AgreedErasureTests.It_can_be_done_before_an_earlier_one_once_each_core_has_hidden_and_finished_it

- name: An erasure waits for the edges of another tenant
  patches:
    - file: src/Mis.Core/Erasures/Copies/EdgeErasures.cs
      find: ' && one.Tenant == (onlyTenant ?? one.Tenant)'
      replace: ''
  test: EdgeErasureTests.Only_the_response_to_this_core_about_this_erasure_counts

- name: A core reports the deletion of its own copies in advance
  patches:
    - file: src/Replicated/Erasures/AgreedErasures.cs
      find: ' && (read.DeletedHere ?? 0) <= progress.Hidden'
      replace: ''
  test: WaitingErasureTests.A_core_reports_the_deletion_of_its_own_copies_once_it_has_hidden_them

- name: The alarms of an erasure that is done keep their room
  patches:
    - file: src/Replicated/Erasures/AgreedErasures.cs
      find: ' && !finished.Contains(one.Erasure)'
      replace: ''
  test: WaitingErasureTests.No_changed_alarm_is_left_out_and_a_tenant_has_room_again_when_its_erasure_is_done

- name: A tenant lists any number of changed alarms
  patches:
    - file: src/Replicated/Erasures/AgreedErasures.cs
      find: 'own.Contains(one.Erasure)) < MaxUnlinked;'
      replace: 'own.Contains(one.Erasure)) < MaxUnlinkedInAll;'
  test: WaitingErasureTests.No_changed_alarm_is_left_out_and_a_tenant_has_room_again_when_its_erasure_is_done

- name: A full list drops an erasure that is not done
  patches:
    - file: src/Replicated/Erasures/AgreedErasures.cs
      find: 'AwaitsCopies ? IsDone('
      replace: '!AwaitsCopies ? IsDone('
  test: WaitingErasureTests.A_full_list_drops_only_an_erasure_that_is_done_and_each_tenant_has_its_share

- name: One tenant fills the list of erasures
  patches:
    - file: src/Replicated/Erasures/AgreedErasures.cs
      find: 'own.Count < MaxUnfinishedPerTenant'
      replace: 'own.Count < MaxListed'
  test: WaitingErasureTests.A_full_list_drops_only_an_erasure_that_is_done_and_each_tenant_has_its_share

- name: 'R21: an edge confirms although it has a damaged spool'
  patches:
    - file: src/Mis.Edge/Modules/ErasureModule.cs
      find: 'var isPurged = damaged.Count == 0;'
      replace: 'var isPurged = true;'
  test: PurgeTests.A_damaged_spool_stays_and_is_named_until_a_person_deletes_it

- name: 'R21: one core has the names of sources removed'
  patches:
    - file: src/Mis.Edge/Modules/ErasureModule.cs
      find: 'age, _parts.Domain.Quorums.Faults'
      replace: 'age, 0'
  test: PurgeTests.Two_cores_have_the_names_of_earlier_sources_removed_until_these_speak_again

- name: 'R21: one core makes an edge forget processes and audit records'
  patches:
    - file: src/Mis.Edge/Modules/ErasureModule.cs
      find: 'erasure.Cores.Count <= _parts.Domain.Quorums.Faults'
      replace: 'erasure.Cores.Count <= 0'
  test: PurgeTests.After_the_requests_of_two_cores_a_late_audit_record_does_not_bring_its_event_back

- name: 'R21: an edge confirms before it has saved its sources'
  patches:
    - file: src/Mis.Edge/Sources/NameRemoval.cs
      find: 'Saved == Removals'
      replace: 'Saved <= Removals'
  test: PurgeTests.Two_cores_have_the_names_of_earlier_sources_removed_until_these_speak_again

- name: 'R21: every erasure removes the names of sources'
  patches:
    - file: src/Mis.Edge/Modules/ErasureModule.cs
      find: 'if (request.NamesSource)'
      replace: 'if (request.Entry >= 0)'
  test: PurgeTests.Two_cores_have_the_names_of_earlier_sources_removed_until_these_speak_again

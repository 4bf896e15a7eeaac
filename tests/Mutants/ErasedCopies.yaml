# Defects in how edges and agents delete their copies, and confirm that.

- name: 'R21: a spool confirms while it has undelivered batches'
  patches:
    - file: src/Reb/Source/PurgeSchedule.cs
      find: '_ticket is null && !log.IsPurging)'
      replace: '_ticket is null)'
  test: PurgeTests.An_edge_confirms_once_its_earlier_batches_are_released_and_deleted

- name: 'R21: the response to another core counts'
  patches:
    - file: src/Mis.Core/Erasures/EdgeErasures.cs
      find: 'response.Core != self.Index || '
      replace: ''
  test: EdgeErasureTests.Only_the_response_to_this_core_about_this_erasure_counts

- name: 'R21: one machine confirms for a pair'
  patches:
    - file: src/Mis.Core/Erasures/EdgeErasures.cs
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
    - file: src/Mis.Core/Erasures/EdgeErasures.cs
      find: ' && one.Tenant == (onlyTenant ?? one.Tenant)'
      replace: ''
  test: EdgeErasureTests.Only_the_response_to_this_core_about_this_erasure_counts

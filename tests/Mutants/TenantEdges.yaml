# Defects in the rate quotas of tenants (R18), and in what keeps tenants apart at their edges.

- name: A tenant in debt still gets credit (R18)
  patches:
    - file: src/Mis.Core/Host/TenantRates.cs
      find: 'if (left <= 0) return 0;'
      replace: 'if (left <= 0) return ArchiveCredit.Initial;'
  test: TenantEdgeTests.The_cores_pace_a_correct_edge_by_credit_so_that_it_repeats_nothing

- name: The cores trust an edge to obey its credit (R18)
  patches:
    - file: src/Reb/Protocols/Broadcast/BroadcastProtocol.cs
      find: 'now) == true) return false;'
      replace: 'now) == true && !_runs) return false;'
  test: TenantEdgeTests.The_cores_defer_a_faulty_edge_above_its_rate_and_no_other_tenant

- name: A shared edge pauses no tenant (R18)
  patches:
    - file: src/Mis.Edge/Tenants/TenantPauses.cs
      find: 'quota.Spend(1, now);'
      replace: 'quota.Spend(0, now);'
  test: SharedEdgeTests.A_tenant_above_its_rate_is_paused_and_loses_nothing_while_another_is_not

- name: The batch of a tenant takes the number that the owner's sender waits for
  patches:
    - file: src/Mis.Edge/Streams/EdgeStream.cs
      find: 'if (_isNumbered) Close('
      replace: 'if (_isNumbered && _isPublishing) Close('
  test: SharedEdgeTests.The_batch_of_a_tenant_does_not_acknowledge_an_event_of_the_owner

- name: Every edge gets the commands of the provider
  patches:
    - file: src/Replicated/ReplicatedState.cs
      find: 'Of(Domain.OwnerOf(member.Value))!'
      replace: 'Of(Math.Min(Domain.OwnerOf(member.Value), (ushort)0))!'
  test: TenantEdgeTests.An_edge_gets_the_commands_and_configurations_of_its_owner_only

- name: A shared edge closes small batches while the cores lag
  patches:
    - file: src/Mis.Edge/Streams/ServedBatches.cs
      find: 'if (coresLag && !_wasPrompt)'
      replace: 'if (coresLag && _wasPrompt)'
  test: SharedEdgeTests.While_the_cores_lag_the_batches_of_busy_tenants_grow_unless_a_sender_waits

- name: Costly rules get any credit (R18)
  patches:
    - file: src/Mis.Core/Host/TenantWork.cs
      find: 'var affordable = left <= 0 ? 0 : (left / account.UnitsPerByte) - account.PendingBytes;'
      replace: 'var affordable = Math.Abs(left) + 1e9;'
  test: TenantEdgeTests.The_cores_pace_a_correct_edge_whose_rules_are_costly_and_lose_none_of_its_events

- name: A faulty edge causes any work (R18)
  patches:
    - file: src/Mis.Core/Host/TenantWork.cs
      find: 'DeferredFromSeconds = 2;'
      replace: 'DeferredFromSeconds = 200;'
  test: TenantEdgeTests.A_flood_of_alarms_makes_only_the_edge_of_its_tenant_wait

- name: The cores reject the spool of a draining tenant
  patches:
    - file: src/Domain/TenantViews.cs
      find: ' || edge.Draining.Contains(tenant)'
      replace: ''
  test: TenantCostTests.The_cores_accept_a_lost_tenant_from_an_edge_only_while_it_is_draining

- name: An edge drops what it has read for a draining tenant
  patches:
    - file: src/Mis.Edge/Tenants/TenantPath.cs
      find: ' && !IsDraining'
      replace: ''
  test: SharedEdgeTests.A_draining_tenant_loses_nothing_that_was_read_and_can_return_without_a_restart

- name: Inputs resume behind lost events
  patches:
    - file: src/Mis.Edge/Tenants/EdgeTenants.cs
      find: 'if (tenant.HasLostEvents) return;'
      replace: ''
  test: SharedEdgeTests.A_tenant_that_was_cut_off_without_draining_returns_only_with_a_restart

- name: A tenant that sends in bursts overtakes while the cores lag
  patches:
    - file: src/Mis.Edge/Streams/ServedBatches.cs
      find: '_coresLag ? LaggingBusyMilliseconds : BusyMilliseconds'
      replace: 'BusyMilliseconds'
  test: SharedEdgeTests.While_the_cores_lag_a_tenant_that_sends_in_bursts_does_not_overtake_the_others

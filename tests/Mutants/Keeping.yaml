# Defects of what holds and open cases keep, of the bounds of holds, and of full disks.

- name: A file with a late event of a held period expires
  patches:
    - file: src/Archive/Retention.cs
      find: 'if (found.Count == 0) return'
      replace: 'if (found.Count >= 0) return'
  test: OwnTimeHoldTests.A_file_stays_only_if_an_event_is_dated_in_the_period

- name: A cold object with a late event of a held period expires
  patches:
    - file: src/Archive/ColdHistory.cs
      find: 'where !MayBeDated(entry, own)'
      replace: ''
  test: OwnTimeHoldTests.So_does_a_cold_object_also_on_a_new_core_and_after_a_sweep

- name: An event that is dated in a held period is erased
  patches:
    - file: src/Mis.Core/Erasures/BatchVoter.cs
      find: 'IsHeldAt(one.OwnTime)'
      replace: 'IsHeldAt(one.Arrival)'
  test: AgreedErasureTests.A_hold_refuses_the_events_that_are_dated_in_its_period_and_not_those_that_only_span_it

- name: A tenant chooses any period for its hold
  patches:
    - file: src/Replicated/Holds/HoldHandler.cs
      find: ' ?? CheckBound(hold, context)'
      replace: ''
  test: TenantHoldTests.A_tenant_protects_a_hold_only_for_the_days_that_the_provider_allows

- name: The hold of a tenant without a period is permanent
  patches:
    - file: src/Replicated/Holds/HoldHandler.cs
      find: ', FindBound(context) }.Min()'
      replace: ' }.Min()'
  test: TenantHoldTests.A_tenant_protects_a_hold_only_for_the_days_that_the_provider_allows

- name: The upgrade shortens the holds of the provider
  patches:
    - file: src/Replicated/Holds/AgreedHolds.cs
      find: 'hold.IsImposed is not true && '
      replace: ''
  test: TenantHoldTests.The_upgrade_bounds_the_holds_that_tenants_have_added_before

- name: Held objects move to a store that no core has listed
  patches:
    - file: src/Replicated/Holds/FoundStore.cs
      find: 'store?.Location() == Location'
      replace: 'store is not null'
  test: TenantHoldTests.The_cold_store_moves_under_a_hold_only_to_where_the_core_has_just_found_the_held_objects

- name: A closed case keeps its events
  patches:
    - file: src/Replicated/Casework/AttachedPeriods.cs
      find: '!part.File.Closed && '
      replace: ''
  test: CaseworkTests.The_archive_keeps_the_attached_events_while_their_case_is_open

- name: A core floods the domain with alarms about its disk
  patches:
    - file: src/Replicated/Outages/DiskAlarms.cs
      find: 'one.Core == post.Node.Id'
      replace: 'one.Core == post.Body'
  test: DiskAlarmTests.Each_core_raises_an_alarm_about_itself_at_most_once_an_hour

- name: A failure to pack lists blocks twice
  patches:
    - file: src/Archive/EventArchive.cs
      find: 'if (_files.HasDuplicates) return _view;'
      replace: ''
  test: RetentionTests.After_a_failure_to_pack_each_event_is_found_once_and_expiry_makes_room

# Defects in what bounds the memory and the work of a tenant on the cores.

- name: Own rules have the full fuel
  patches:
    - file: src/Replicated/Framework/RuleLimits.cs
      find: 'FilterStepsPerByte, least: 256'
      replace: 'FilterStepsPerByte, least: 1024'
  test: TenantCostTests.Own_rules_have_the_fuel_of_their_quota_and_cannot_blind_a_shared_rule

- name: A tenant makes any number of decisions
  patches:
    - file: src/Mis.Core/Host/Admission.cs
      find: 'confined is not null && rejection is null'
      replace: 'confined is not null && rejection is not null'
  test: TenantCostTests.A_flood_of_valid_decisions_makes_only_its_tenant_wait

- name: A store ignores the quota
  patches:
    - file: src/Replicated/Casework/CaseFiles.cs
      find: 'least: 256 * 1024'
      replace: 'least: MaxBytes'
  test: TenantStoreTests.Every_bound_is_small_or_shrinks_with_the_quota

- name: Automatic entries displace the decisions of a tenant
  patches:
    - file: src/Replicated/Decisions/DecisionHistory.cs
      find: '_automatic > _decisions.Count / 5'
      replace: '_automatic > _decisions.Count'
  test: TenantStoreTests.The_history_stays_within_its_quota_and_a_flood_of_automatic_entries_spares_decisions

- name: Windows expire while an edge is down
  patches:
    - file: src/Replicated/Detection/IdleWindows.cs
      find: 'if (hasEdgeDown()) _lastBusy'
      replace: 'if (hasEdgeDown() && time < 0) _lastBusy'
  test: IdleTenantTests.The_backlog_of_an_edge_that_was_down_completes_a_window

- name: A window expires before its end
  patches:
    - file: src/Cep/Engine/StateExpiry.cs
      find: 'item.Arrival + table.Rule.WindowNanoseconds'
      replace: 'item.Arrival'
  test: IdleTenantTests.The_windows_of_an_idle_tenant_expire_and_a_longer_window_still_raises_its_alarm

- name: An open alarm expires before its end
  patches:
    - file: src/Cep/Engine/StateExpiry.cs
      find: ' + alarm.Table.Rule.CloseNanoseconds'
      replace: ''
  test: IdleTenantTests.An_open_alarm_goes_on_after_a_pause_that_is_shorter_than_its_rule_allows
